import { parseAmount, type AmountFormat } from "../../../protocol/input/amount";
import { InputError, tryParse } from "../../../protocol/input/inputError";
import { quoted } from "./cells";
import { listError } from "./listError";
import type { Row } from "./rows";

/** Matches the amounts that fit each mark at a glance. */
const PLAIN = { ".": /^\d+\.?\d*$/, ",": /^\d+,?\d*$/ } as const;

/** Throws if one of the valid amounts in the column `at` needs a decimal point, and another needs a decimal comma. */
export function requireOneDecimalMark(rows: Iterable<Row>, at: number, format: AmountFormat): void {
  // Valid amounts all fit a mark that is known.
  if (format.decimalMark !== "unknown") return;
  const amountOf = ({ cells }: Row): string => cells[at] ?? "";
  const firstAgainst = (decimalMark: "." | ","): Row | undefined => {
    const marked = { ...format, decimalMark };
    const isAgainst = (amount: string): boolean =>
      !PLAIN[decimalMark].test(amount) && tryParse(() => parseAmount(amount, marked)) instanceof InputError;
    return Iterator.from(rows).find((row) => isAgainst(amountOf(row)));
  };
  const comma = firstAgainst(".");
  const point = comma && firstAgainst(",");
  if (point === undefined || comma === undefined) return;
  throw listError(
    Math.max(point.line, comma.line),
    `the list mixes decimal marks: ${quoted(amountOf(point))} on line ${point.line} needs a decimal point, and ` +
      `${quoted(amountOf(comma))} on line ${comma.line} needs a decimal comma. Write all amounts in one way. To see ` +
      "which lines differ, add --decimal-mark point or comma.",
  );
}
