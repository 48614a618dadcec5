import { formatEther, getAddress } from "ethers";
import { COS_SUPPLY } from "../../../deploy/parameters/token";
import type { AmountFormat } from "../../../protocol/input/amount";
import type { AirdropEntry } from "../../../protocol/token/airdrop";
import { AirdropEntries, MAX_RECIPIENTS } from "../../../runtime/airdrop/airdropEntries";
import type { Keccak256 } from "../../../runtime/airdrop/airdropTree";
import { looksLikeAddress } from "./cells";
import { columnName, columnsOf } from "./columns";
import { requireOneDecimalMark } from "./decimalMarks";
import { entryOf } from "./entry";
import { isHolderExport } from "./holderExport";
import { listError, Problems } from "./listError";
import { rowsOf, type Row } from "./rows";
import { safeListOf } from "./safeList";
import { sampleOf } from "./sample";
import { savedLines, tooManyRecipients } from "./savedLines";
import { separatorOf } from "./separator";
import { SplitAmounts } from "./splitAmounts";
import { tableOf } from "./table";
import { requireUnitInHeadings, requireUnitInRows, UNITS, type Unit } from "./units";

export interface ListOptions {
  readonly unit: Unit;
  /** Without it, an amount such as `25.000` is refused. */
  readonly decimalMark?: "." | "," | undefined;
  /** A heading, or a column's number, starting at 1. */
  readonly accountColumn?: string | undefined;
  readonly amountColumn?: string | undefined;
}

export interface RecipientList {
  /** The entries in the order of the list, with amounts in wei. */
  readonly entries: AirdropEntries;
  /** The line of each entry. */
  readonly lines: readonly number[];
  /** The names of the columns that were used. */
  readonly accountColumn: string;
  readonly amountColumn: string;
  /** The token that the list names by its address, as a list for Safe's airdrop app does. */
  readonly token: string | undefined;
}

/**
 * Parses an airdrop's recipient list, in the forms that docs/guides/deploy/airdrop.md describes.
 * @param chunks The bytes of its file.
 * @throws ListError if anything in it is invalid or has two readings.
 */
export function parseRecipientList(chunks: Iterable<Uint8Array>, options: ListOptions, hash: Keccak256): RecipientList {
  const { table, separator, isExport } = readTable(chunks);
  const safeList = safeListOf(table);
  const splits = new SplitAmounts(table, separator);
  const columns = columnsOf(sampleOf(table, splits), {
    named: { account: options.accountColumn, amount: options.amountColumn },
    ignored: safeList?.tokenColumns ?? [],
    maySplitAmounts: splits.arePossible,
  });
  requireUnitInHeadings(table, columns.amount, options.unit, options.amountColumn !== undefined);
  const decimalMark = options.decimalMark ?? (isExport ? "." : "unknown");
  const format: AmountFormat = { ...UNITS[options.unit], decimalMark };
  const { entries, lines } = entriesOf(table.rows, (row) => {
    const hasAccount = looksLikeAddress(row.cells[columns.account] ?? "");
    const split = hasAccount ? (splits.inRow(row) ?? splits.after(row, columns.amount)) : undefined;
    return split ?? entryOf(row, columns, format, hash);
  });
  const token = safeList === undefined ? requireUnitInRows(table, columns, options.unit) : safeList.token;
  requireOneDecimalMark(table.rows, columns.amount, format);
  requireWithinSupply(entries, lines.at(-1) ?? 1, options);
  return {
    entries,
    lines,
    accountColumn: columnName(table, columns.account),
    amountColumn: columnName(table, columns.amount),
    token,
  };
}

/** The file's bytes are held only during this call. */
function readTable(chunks: Iterable<Uint8Array>) {
  const lines = savedLines(chunks);
  const separator = separatorOf(lines);
  return { table: tableOf(rowsOf(lines, separator), separator), separator, isExport: isHolderExport(lines) };
}

/** @param read Returns a row's entry, or the reason why it is invalid. */
function entriesOf(
  rows: Iterable<Row>,
  read: (row: Row) => AirdropEntry | string,
): Pick<RecipientList, "entries" | "lines"> {
  const entries = new AirdropEntries();
  const lines: number[] = [];
  const problems = new Problems();
  for (const row of rows) {
    const entry = read(row);
    if (typeof entry === "string") {
      problems.add({ line: row.line, reason: entry });
      continue;
    }
    if (lines.push(row.line) > MAX_RECIPIENTS) throw tooManyRecipients(row.line);
    entries.push(entry);
  }
  for (const { index, first } of entries.repetitions()) {
    const reason = `${getAddress(entries.at(index).account)} is already listed on line ${lines[first]}.`;
    problems.add({ line: lines[index] as number, reason });
  }
  problems.throwIfAny();
  return { entries, lines };
}

function requireWithinSupply({ total }: AirdropEntries, lastLine: number, { unit }: ListOptions): void {
  if (total <= COS_SUPPLY) return;
  const hint = unit === "cos" ? " If the amounts are in wei, add --unit wei." : "";
  const reason = `the amounts sum to ${formatEther(total)} COS, which exceeds the supply of COS.${hint}`;
  throw listError(lastLine, reason);
}
