import { formatEther } from "ethers";
import { COS_SUPPLY } from "../../../deploy/parameters/token";
import type { AmountFormat } from "../../../protocol/input/amount";
import { linesOf } from "../../../protocol/input/lines";
import type { AirdropEntry } from "../../../protocol/token/airdrop";
import { looksLikeAddress } from "./cells";
import { columnName, columnsOf } from "./columns";
import { requireOneDecimalMark } from "./decimalMarks";
import { entryOf } from "./entry";
import { isHolderExport } from "./holderExport";
import { ListError, listError, type BadLine } from "./listError";
import { rowsOf, type Row } from "./rows";
import { safeListOf } from "./safeList";
import { separatorOf } from "./separator";
import { SplitAmounts } from "./splitAmounts";
import { tableOf, type Table } from "./table";
import { requireUnitInHeadings, requireUnitInRows, UNITS, type Unit } from "./units";

export interface ListOptions {
  readonly unit: Unit;
  /** Without it, an amount such as `25.000` is refused. */
  readonly decimalMark?: "." | "," | undefined;
  /** A heading, or a column's number, starting at 1. */
  readonly accountColumn?: string | undefined;
  readonly amountColumn?: string | undefined;
}

export interface ListedEntry extends AirdropEntry {
  readonly line: number;
}

export interface RecipientList {
  /** The entries in the order of the list, with amounts in wei. */
  readonly entries: readonly ListedEntry[];
  /** The names of the columns that were used. */
  readonly accountColumn: string;
  readonly amountColumn: string;
  /** The token that the list names by its address, as a list for Safe's airdrop app does. */
  readonly token: string | undefined;
}

/**
 * Parses an airdrop's recipient list, in the forms that docs/guides/deploy/airdrop.md describes.
 * @throws ListError if anything in it is invalid or has two readings.
 */
export function parseRecipientList(text: string, options: ListOptions): RecipientList {
  const lines = linesOf(text);
  const separator = separatorOf(lines);
  const table = tableOf(rowsOf(lines, separator), separator);
  const safeList = safeListOf(table);
  const splits = new SplitAmounts(table, separator);
  const columns = columnsOf(soundPartOf(table, splits), {
    named: { account: options.accountColumn, amount: options.amountColumn },
    ignored: safeList?.tokenColumns ?? [],
    maySplitAmounts: splits.arePossible,
  });
  requireUnitInHeadings(table, columns.amount, options.unit, options.amountColumn !== undefined);
  const decimalMark = options.decimalMark ?? (isHolderExport(lines) ? "." : "unknown");
  const format: AmountFormat = { ...UNITS[options.unit], decimalMark };
  const entries = entriesOf(table.rows, (row) => {
    const hasAccount = looksLikeAddress(row.cells[columns.account] ?? "");
    const split = hasAccount ? (splits.inRow(row) ?? splits.after(row, columns.amount)) : undefined;
    return split ?? entryOf(row, columns, format);
  });
  const token = safeList === undefined ? requireUnitInRows(table, columns, options.unit) : safeList.token;
  requireOneDecimalMark(table.rows, columns.amount, format);
  requireWithinSupply(entries, options);
  return {
    entries,
    accountColumn: columnName(table, columns.account),
    amountColumn: columnName(table, columns.amount),
    token,
  };
}

/** Leaves out the rows that are refused anyway, so that a total or a split amount does not look like another column. */
function soundPartOf(table: Table, splits: SplitAmounts): Table {
  const addressed = table.rows.filter(({ cells }) => cells.some(looksLikeAddress));
  const sound = addressed.filter((row) => splits.inRow(row) === undefined);
  if (sound.length > 0) return { ...table, rows: sound };
  throw new ListError(addressed.map((row) => ({ line: row.line, reason: splits.inRow(row) ?? "" })));
}

/** @param read Returns a row's entry, or the reason why it is invalid. */
function entriesOf(rows: readonly Row[], read: (row: Row) => AirdropEntry | string): readonly ListedEntry[] {
  const entries = new Map<string, ListedEntry>();
  const problems: BadLine[] = [];
  for (const row of rows) {
    const { line } = row;
    const entry = read(row);
    if (typeof entry === "string") {
      problems.push({ line, reason: entry });
      continue;
    }
    const earlier = entries.get(entry.account);
    if (earlier === undefined) entries.set(entry.account, { ...entry, line });
    else problems.push({ line, reason: `${entry.account} is already listed on line ${earlier.line}.` });
  }
  if (problems.length > 0) throw new ListError(problems);
  return [...entries.values()];
}

function requireWithinSupply(entries: readonly ListedEntry[], { unit }: ListOptions): void {
  const total = entries.reduce((sum, { amount }) => sum + amount, 0n);
  if (total <= COS_SUPPLY) return;
  const hint = unit === "cos" ? " If the amounts are in wei, add --unit wei." : "";
  const reason = `the amounts sum to ${formatEther(total)} COS, which exceeds the supply of COS.${hint}`;
  throw listError(entries.at(-1)?.line ?? 1, reason);
}
