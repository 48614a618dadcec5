import { cleanText } from "../../../protocol/input/text";
import { looksLikeAddress, looksLikeFormula, looksLikeNumber, quoted } from "./cells";
import { contradicts, headingKey, suggests, type Role } from "./headings";
import { PENDING_HEADING } from "./holderExport";
import { ListError, listError, type BadLine } from "./listError";
import { FIRST_ROWS, type Sample } from "./sample";
import type { Table } from "./table";

/** The positions of the two columns that are used, starting at 0. */
export type Columns = Readonly<Record<Role, number>>;

export interface ColumnChoice {
  /** The columns that the user has named, each by its heading or by its number. */
  readonly named: Readonly<Record<Role, string | undefined>>;
  /** The columns that the list's format gives another meaning. */
  readonly ignored: readonly number[];
  /** True if an unquoted amount can contain the separator. */
  readonly maySplitAmounts: boolean;
}

const MAX_LISTED = 20;

const ROLES = {
  account: { noun: "recipients", isValue: looksLikeAddress },
  amount: { noun: "amounts", isValue: looksLikeNumber },
} as const;

/** Names a column for the user, as in `2 ("COS")`. */
export function columnName({ headings }: Table, at: number): string {
  const heading = headings?.cells[at];
  return heading ? `${at + 1} (${quoted(heading)})` : `${at + 1}`;
}

const firstLine = ({ headings, rows }: Sample): number => (headings ?? rows[0])?.line ?? 1;

function positionsOf({ headings, rows }: Sample): readonly number[] {
  const width = rows.reduce((max, { cells }) => Math.max(max, cells.length), headings?.cells.length ?? 0);
  return Array.from({ length: width }, (_, at) => at);
}

function listed(table: Sample, positions: readonly number[]): string {
  const describe = (at: number): string => {
    const example = table.rows.find(({ cells }) => cells[at])?.cells[at];
    return `\n    column ${columnName(table, at)}, ${example === undefined ? "empty" : `such as ${quoted(example)}`}`;
  };
  const more = positions.length > MAX_LISTED ? `\n    and ${positions.length - MAX_LISTED} more` : "";
  return positions.slice(0, MAX_LISTED).map(describe).join("") + more;
}

function namedColumn(table: Sample, role: Role, name: string): number | BadLine {
  const key = headingKey(cleanText(name));
  const positions = positionsOf(table);
  const isNamed = (at: number): boolean => key === `${at + 1}` || key === headingKey(table.headings?.cells[at] ?? "");
  const [match, ...others] = key === "" ? [] : positions.filter(isNamed);
  if (match !== undefined && others.length === 0) return match;
  const matches = match === undefined ? "no column" : "several columns";
  const reason = `--${role}-column ${quoted(name)} matches ${matches}. Use the number of one of these:`;
  return { line: firstLine(table), reason: reason + listed(table, positions) };
}

/** Returns the columns that could have a role, by their values or by their headings. */
function candidatesFor(table: Sample, role: Role, excluded: readonly number[]): readonly number[] {
  const numbers = positionsOf(table).filter((at) => table.rows.some(({ cells }) => looksLikeNumber(cells[at] ?? "")));
  const isCandidate = (at: number): boolean => {
    const heading = table.headings?.cells[at] ?? "";
    const has = (test: (cell: string) => boolean): boolean => table.rows.some(({ cells }) => test(cells[at] ?? ""));
    if (has(ROLES[role].isValue)) return true;
    // Another column must not be paid just because the values of this one are missing or unreadable.
    if (role === "amount") return has(looksLikeFormula) || (suggests(heading, role) && heading !== PENDING_HEADING);
    // A heading such as "COS per wallet" is not that of the recipients.
    const hasAmounts = numbers.includes(at) && (numbers.length === 1 || suggests(heading, "amount"));
    return suggests(heading, role) && !hasAmounts;
  };
  return positionsOf(table).filter((at) => !excluded.includes(at) && isCandidate(at));
}

/** Returns true if a column seems to hold something else, so that it is used only if the user names it. */
function isUnlikely({ headings, rows }: Sample, role: Role, at: number): boolean {
  const heading = headings?.cells[at] ?? "";
  if (contradicts(heading, role)) return true;
  if (role === "account" || suggests(heading, role)) return false;
  const start = rows[0]?.cells[at] === "0" ? 0 : 1;
  return (
    at === 0 &&
    rows.length > 1 &&
    rows.slice(0, FIRST_ROWS).every(({ cells }, index) => cells[at] === `${start + index}`)
  );
}

function onlyColumn(table: Sample, role: Role, excluded: readonly number[], note: string): number | BadLine {
  const candidates = candidatesFor(table, role, excluded);
  const [only] = candidates;
  const { noun } = ROLES[role];
  if (only !== undefined && candidates.length === 1) {
    if (!isUnlikely(table, role, only)) return only;
    const doubt =
      `column ${columnName(table, only)} seems to have something other than the ${noun}, and no other column has ` +
      `them. Add them to the list, or add --${role}-column ${only + 1} if this column is right.`;
    return { line: firstLine(table), reason: doubt };
  }
  const reason =
    only === undefined
      ? `no column has the ${noun}. The list has these:${listed(table, positionsOf(table))}`
      : `several columns could have the ${noun}.${note} Name one with --${role}-column, by its heading or its ` +
        `number:${listed(table, candidates)}`;
  return { line: firstLine(table), reason };
}

/** Returns the columns of the recipients and the amounts. Throws unless each is named or is the only candidate. */
export function columnsOf(table: Sample, { named, ignored, maySplitAmounts }: ColumnChoice): Columns {
  const choose = (role: Role, excluded: readonly number[], note = ""): number | BadLine => {
    const name = named[role];
    return name === undefined ? onlyColumn(table, role, excluded, note) : namedColumn(table, role, name);
  };
  const account = choose("account", ignored);
  const splitNote = maySplitAmounts ? " First check that no amount, such as 1,500 or 3,25, was split in two." : "";
  const amount = choose("amount", typeof account === "number" ? [...ignored, account] : ignored, splitNote);
  if (typeof account !== "number" || typeof amount !== "number") {
    throw new ListError([account, amount].filter((each) => typeof each !== "number"));
  }
  if (account === amount) {
    const reason = `column ${columnName(table, amount)} cannot have both the recipients and the amounts.`;
    throw listError(firstLine(table), reason);
  }
  return { account, amount };
}
