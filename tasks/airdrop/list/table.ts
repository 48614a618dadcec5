import { InputError, tryParse } from "../../../protocol/input/inputError";
import { formatLimit } from "../../../protocol/input/limits";
import { requireDecoded } from "../../../protocol/input/text";
import { looksLikeAddress, looksLikeNumber, looksUnfinished, mentionsAccount } from "./cells";
import { suggests } from "./headings";
import { listError, type ListError } from "./listError";
import type { Row } from "./rows";
import { MAX_TITLES } from "./savedLines";

/** The parts of a list. Every one of its rows must be a recipient. */
export interface Table {
  readonly titles: readonly Row[];
  readonly headings: Row | undefined;
  readonly rows: Iterable<Row>;
}

const hasAddress = ({ cells }: Row): boolean => cells.some(looksLikeAddress);

/** Returns true if a row above `first` may be a recipient with a mistake in it, and so must not be skipped. */
function mayBeRecipient({ cells }: Row, first: Row): boolean {
  const isAmount = (cell: string, at: number): boolean =>
    (looksLikeNumber(cell) || looksUnfinished(cell)) && looksLikeNumber(first.cells[at] ?? "");
  return cells.some(mentionsAccount) || cells.some(isAmount);
}

/** Returns true if a row has words above an address of `first` and one more cell, or has a gap above the address. */
function fitsAbove({ cells }: Row, first: Row): boolean {
  const named = first.cells.filter((_, at) => Boolean(cells[at]));
  if (named.some(looksLikeAddress)) return named.length > 1;
  return cells.length === first.cells.length && named.some(looksLikeNumber);
}

function hasAccountHeading({ cells }: Row, first: Row): boolean {
  const isAccount = (cell: string, at: number): boolean =>
    suggests(cell, "account") && looksLikeAddress(first.cells[at] ?? "");
  return cells.some(isAccount) && !cells.some(mentionsAccount);
}

const hasAmountHeading = ({ cells }: Row): boolean =>
  cells.some((cell) => suggests(cell, "amount") && !looksLikeNumber(cell));

/** Prefers the earliest row that reads like headings, because a later one would turn recipients into titles. */
function headingsAmong(above: readonly Row[], first: Row, separator: string): Row | undefined {
  // With spaces between the cells, a heading of two words would shift the others.
  const isAligned = (row: Row): boolean => separator !== " " || row.cells.length === first.cells.length;
  const fitting = above.filter((row) => isAligned(row) && fitsAbove(row, first));
  const worded = fitting.filter((row) => hasAccountHeading(row, first));
  const recipient = above.find((row) => mayBeRecipient(row, first)) ?? first;
  return (
    worded.find(hasAmountHeading) ??
    worded.find((row) => !mayBeRecipient(row, first)) ??
    fitting.findLast(({ line }) => line < recipient.line)
  );
}

/** Above the headings, a title may have numbers or mention a contract, but no cell may start with an account. */
function isMisplacedRecipient({ cells }: Row): boolean {
  const words = cells.map((cell) => cell.split(/[\s,;|]+/));
  return words.some(([word = ""]) => mentionsAccount(word)) && words.flat().some(looksLikeNumber);
}

function noRecipients(rows: readonly Row[]): ListError {
  const undecoded = tryParse(() => rows.forEach(({ cells }) => cells.forEach(requireDecoded)));
  const advice =
    undecoded instanceof InputError
      ? `It must be a CSV file, and ${undecoded.message}`
      : "Each line needs an address (0x and 40 hex digits) and an amount, in separate cells.";
  const where = rows.length === MAX_TITLES ? ` in its first ${formatLimit(MAX_TITLES)} rows` : "";
  return listError(rows[0]?.line ?? 1, `the list has no entries${where}. ${advice}`);
}

/** Finds the headings and the rows of recipients. Only what is above both of them is skipped as a title. */
export function tableOf(all: Iterable<Row>, separator: string): Table {
  const rows = Iterator.from(all).take(MAX_TITLES).toArray();
  const isComplete = (row: Row): boolean => hasAddress(row) && row.cells.some(looksLikeNumber);
  const first = rows.find(isComplete) ?? rows.find(hasAddress);
  if (first === undefined) throw noRecipients(rows);
  const above = rows.slice(0, rows.indexOf(first));
  const headings = headingsAmong(above, first, separator);
  const isRecipient = (row: Row): boolean =>
    headings === undefined ? mayBeRecipient(row, first) : row.line > headings.line || isMisplacedRecipient(row);
  const start = rows.findIndex((row) => row === first || isRecipient(row));
  const titles = rows.slice(0, start).filter((row) => row !== headings);
  return { titles, headings, rows: { [Symbol.iterator]: () => Iterator.from(all).drop(start) } };
}
