import { parseAmount, type AmountFormat } from "../../../protocol/input/amount";
import { InputError, tryParse } from "../../../protocol/input/inputError";
import { quoted } from "./cells";
import { listError } from "./listError";
import type { Row } from "./rows";

/** Throws if one of the valid amounts in the column `at` needs a decimal point, and another needs a decimal comma. */
export function requireOneDecimalMark(rows: readonly Row[], at: number, format: AmountFormat): void {
  const amountOf = ({ cells }: Row): string => cells[at] ?? "";
  const firstAgainst = (decimalMark: "." | ","): Row | undefined =>
    rows.find((row) => tryParse(() => parseAmount(amountOf(row), { ...format, decimalMark })) instanceof InputError);
  const point = firstAgainst(",");
  const comma = firstAgainst(".");
  if (point === undefined || comma === undefined) return;
  throw listError(
    Math.max(point.line, comma.line),
    `the list mixes decimal marks: ${quoted(amountOf(point))} on line ${point.line} needs a decimal point, and ` +
      `${quoted(amountOf(comma))} on line ${comma.line} needs a decimal comma. Write all amounts in one way. To see ` +
      "which lines differ, add --decimal-mark point or comma.",
  );
}
