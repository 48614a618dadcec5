import { oneLine } from "../../../sdk/printable";

// These tests tell what a cell was meant to be, so they also match values that the parsers reject.

const ADDRESS = /^(?:[\w-]{1,16}: ?)?[0o]x\S{30,50}$|^[\da-f]{40}$/i;
const PART_OF_ADDRESS = /\b[0o]x[\da-f]{3}|(?=\d{0,19}[a-f])[\da-f]{20}|^\S+\.(?:eth|bnb)$/i;
const NUMBER = /^(?:cos)?[^\p{L}\d]{0,4}\d[\d.,。'’_ \ufffd]{0,200}(?:e[+-]?\d+)?[^\s@]{0,8}$/iu;
const UNFINISHED = /^(?:=.+|#[a-z][\w/]*[!?]|#?n\/a|#{3,}|err:\d+|tb[acd]|todo|pending|\?+)$/i;

const MAX_QUOTED = 70;

export const looksLikeAddress = (cell: string): boolean => ADDRESS.test(cell);

/** Returns true if any part of a cell may name an account, however badly it was typed. */
export const mentionsAccount = (cell: string): boolean => looksLikeAddress(cell) || PART_OF_ADDRESS.test(cell);

/** Includes numbers with a sign or a unit, but not dates. */
export function looksLikeNumber(cell: string): boolean {
  return NUMBER.test(cell) && !/^0x|^\d+([-/])\d+\1\d|^\d\d?\.\d\d?\.\d{4}$/i.test(cell);
}

/** Returns true for what stands where a number should be: a formula, a spreadsheet's error or a placeholder. */
export const looksUnfinished = (cell: string): boolean => UNFINISHED.test(cell);

/** Returns true for a formula, or for the error that a spreadsheet saved in place of its result. */
export const looksLikeFormula = (cell: string): boolean => /^[=#]/.test(cell) && looksUnfinished(cell);

/** Quotes a cell for a message. What may be a private key in the wrong file is hidden. */
export function quoted(cell: string): string {
  const text = oneLine(cell).replace(/[\da-f]{60,}/gi, "…");
  return text.length > MAX_QUOTED ? `"${text.slice(0, MAX_QUOTED)}…"` : `"${text}"`;
}
