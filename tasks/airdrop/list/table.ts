import { InputError, tryParse } from "../../../protocol/input/inputError";
import { requireDecoded } from "../../../protocol/input/text";
import { looksLikeAddress, looksLikeNumber, mentionsAccount } from "./cells";
import { HEADING_WORDS } from "./headings";
import { listError, type ListError } from "./listError";
import type { Row } from "./rows";

/** A list without its titles. Every one of its rows must be a recipient. */
export interface Table {
  readonly headings: Row | undefined;
  readonly rows: readonly Row[];
}

const hasAddress = ({ cells }: Row): boolean => cells.some(looksLikeAddress);

/** Returns true if a row above `first` may be a recipient with a mistake in it, and so must not be skipped. */
function mayBeRecipient({ cells }: Row, first: Row): boolean {
  const isAmount = (cell: string, at: number): boolean =>
    looksLikeNumber(cell) && looksLikeNumber(first.cells[at] ?? "");
  return cells.some(mentionsAccount) || cells.some(isAmount);
}

/** Returns true if a row has words where `first` has an address, and in one more of its columns. */
function fitsAbove({ cells }: Row, first: Row): boolean {
  const named = first.cells.filter((_, at) => Boolean(cells[at]));
  return named.length > 1 && named.some(looksLikeAddress);
}

function hasHeadingWords({ cells }: Row, first: Row): boolean {
  const isAccount = (cell: string, at: number): boolean =>
    HEADING_WORDS.account.test(cell) && !mentionsAccount(cell) && looksLikeAddress(first.cells[at] ?? "");
  return cells.some(isAccount) && cells.some((cell) => HEADING_WORDS.amount.test(cell) && !looksLikeNumber(cell));
}

function headingsAmong(above: readonly Row[], first: Row, separator: string): Row | undefined {
  // With spaces between the cells, a heading of two words would shift the others.
  const isAligned = (row: Row): boolean => separator !== " " || row.cells.length === first.cells.length;
  const fitting = above.filter((row) => isAligned(row) && fitsAbove(row, first));
  return (
    fitting.findLast((row) => hasHeadingWords(row, first)) ?? fitting.findLast((row) => !mayBeRecipient(row, first))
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
  return listError(rows[0]?.line ?? 1, `the list has no entries. ${advice}`);
}

/** Finds the headings and the rows of recipients. Only what is above both of them is skipped as a title. */
export function tableOf(rows: readonly Row[], separator: string): Table {
  const isComplete = (row: Row): boolean => hasAddress(row) && row.cells.some(looksLikeNumber);
  const first = rows.find(isComplete) ?? rows.find(hasAddress);
  if (first === undefined) throw noRecipients(rows);
  const above = rows.slice(0, rows.indexOf(first));
  const headings = headingsAmong(above, first, separator);
  const isRecipient = (row: Row): boolean =>
    headings === undefined ? mayBeRecipient(row, first) : row.line > headings.line || isMisplacedRecipient(row);
  const start = rows.findIndex((row) => row === first || isRecipient(row));
  return { headings, rows: rows.slice(start) };
}
