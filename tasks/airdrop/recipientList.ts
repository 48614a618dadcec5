import { CsvError, parse } from "csv-parse/sync";
import { formatEther, getAddress, parseUnits } from "ethers";
import { COS_SUPPLY } from "../../deploy/parameters/token";
import type { AirdropEntry } from "../../protocol/token/airdrop";
import { knownLoss } from "../../sdk/receivers/receiverRule";
import { describeLoss } from "../../sdk/receivers/requireReceiver";

/** The units in which a list can state its amounts, with their number of decimals. */
const UNITS = { cos: 18, wei: 0 } as const;
type Unit = keyof typeof UNITS;

/** An invalid line in a recipient list. Line numbers start at 1. */
export interface BadLine {
  readonly line: number;
  readonly reason: string;
}

export type ParsedList = { readonly entries: readonly AirdropEntry[] } | { readonly bad: readonly BadLine[] };

interface Row {
  readonly line: number;
  readonly cells: readonly string[];
  /** True in a list with semicolons, which spreadsheets write in locales where a point separates thousands. */
  readonly mayGroupWithPoints: boolean;
}

/** The positions of the two columns that matter, and the number of columns. */
interface Columns {
  readonly account: number;
  readonly amount: number;
  readonly count: number;
}

const HEADINGS = { account: /account|address|wallet|recipient/i, amount: /amount|value|balance|quantity/i };

/**
 * Parses an airdrop recipient list in CSV format, as spreadsheets and block explorers export it.
 *
 * Cells may be quoted, and separated by commas, semicolons or tabs. Empty lines are skipped. The first line may be a
 * heading. A list with more than two columns needs a heading that names one column of addresses and one of amounts.
 * Anything ambiguous is rejected, such as `1,000`, which means one in some locales.
 * @param bytes The file, in UTF-8 or in UTF-16 with a byte order mark.
 * @returns The entries in the order in which they appear, with amounts in wei, or else all invalid lines.
 */
export function parseRecipientList(bytes: Uint8Array, unit: Unit): ParsedList {
  const rows = rowsOf(bytes);
  if ("reason" in rows) return { bad: [rows] };
  const [first] = rows;
  // A line with a mistyped address still has an amount, so it is never taken for a heading.
  const hasHeading = first !== undefined && first.cells.length > 1 && !first.cells.some((cell) => /^[\d.-]/.test(cell));
  const columns = columnsOf(hasHeading ? first.cells : []);
  const entries: AirdropEntry[] = [];
  const bad: BadLine[] = [];
  const lineOf = new Map<string, number>();
  for (const { line, ...row } of rows.slice(Number(hasHeading))) {
    const read = entryOf(row, columns, unit);
    const earlier = typeof read === "string" ? undefined : lineOf.get(read.account);
    if (typeof read === "string") bad.push({ line, reason: read });
    else if (earlier !== undefined) bad.push({ line, reason: `${read.account} is already listed on line ${earlier}` });
    else {
      lineOf.set(read.account, line);
      entries.push(read);
    }
  }
  if (bad.length > 0) return { bad };
  if (entries.length === 0) return { bad: [{ line: 1, reason: "the list has no entries" }] };
  const total = entries.reduce((sum, { amount }) => sum + amount, 0n);
  if (total <= COS_SUPPLY) return { entries };
  const hint = unit === "cos" ? ". If the amounts are in wei, add --unit wei" : "";
  const reason = `the amounts sum to ${formatEther(total)} COS, which exceeds the supply of COS${hint}`;
  return { bad: [{ line: rows.at(-1)?.line ?? 1, reason }] };
}

function rowsOf(bytes: Uint8Array): readonly Row[] | BadLine {
  const text = new TextDecoder(bytes[0] === 0xff ? "utf-16le" : "utf-8").decode(bytes);
  // One separator applies to the whole file, so that a decimal comma in a list with semicolons never splits a cell.
  const delimiter = /[,;\t]/.exec(text)?.[0] ?? ",";
  const rows: Row[] = [];
  try {
    parse(text.replaceAll(/\r\n?/g, "\n"), {
      delimiter,
      trim: true,
      relax_column_count: true,
      on_record: (cells, { lines }) =>
        void (cells.some(Boolean) && rows.push({ line: lines, cells, mayGroupWithPoints: delimiter === ";" })),
    });
    return rows;
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    return { line: (rows.at(-1)?.line ?? 0) + 1, reason: `the file is not valid CSV: ${error.message}` };
  }
}

/** Finds the columns by their headings. Unless each is named exactly once, the list must be `account,amount`. */
function columnsOf(heading: readonly string[]): Columns {
  const named = (pattern: RegExp): number[] => heading.flatMap((cell, at) => (pattern.test(cell) ? [at] : []));
  const [account, ...accounts] = named(HEADINGS.account);
  const [amount, ...amounts] = named(HEADINGS.amount);
  const isClear = account !== undefined && amount !== undefined && account !== amount;
  return isClear && accounts.length + amounts.length === 0
    ? { account, amount, count: heading.length }
    : { account: 0, amount: 1, count: 2 };
}

/** Returns a row's entry, or the reason why it is invalid. */
function entryOf(
  { cells, mayGroupWithPoints }: Omit<Row, "line">,
  columns: Columns,
  unit: Unit,
): AirdropEntry | string {
  const address = cells[columns.account] ?? "";
  const amount = cells[columns.amount] ?? "";
  if (cells.length !== columns.count) {
    return `expected ${columns.count} columns, with an address and an amount, but found ${cells.length}`;
  }
  if (!/^0x[0-9a-fA-F]{40}$/.test(address)) return `"${address}" is not an address (0x and 40 hex digits)`;
  let account: string;
  try {
    account = getAddress(address);
  } catch {
    return `"${address}" does not match its checksum: check its digits and their case`;
  }
  const loss = knownLoss(account, {});
  if (loss !== undefined) return `${describeLoss(loss)} cannot be a recipient`;
  if (/^[\d.,]+e[+-]?\d+$/i.test(amount)) {
    return `"${amount}" may have been rounded by a spreadsheet: format the column as text, and export it again`;
  }
  if (mayGroupWithPoints && /^[1-9]\d{0,2}\.\d{3}$/.test(amount)) {
    return `"${amount}" is ambiguous: remove the point if it separates thousands, or add a zero if it starts decimals`;
  }
  if (unit === "wei" && !/^\d{1,40}$/.test(amount)) return `"${amount}" is not a whole number of wei`;
  if (!/^\d{1,40}(\.\d{1,18})?$/.test(amount)) {
    return `"${amount}" is not a valid amount: use a number such as 1200.5, with no separators and at most 18 decimals`;
  }
  const wei = parseUnits(amount, UNITS[unit]);
  return wei === 0n ? "the amount must be greater than 0" : { account, amount: wei };
}
