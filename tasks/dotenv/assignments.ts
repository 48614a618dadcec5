import { InputError, tryParse } from "../../protocol/input/inputError";
import { cleanText, requireDecoded } from "../../protocol/input/text";
import { linesOf } from "../../protocol/input/lines";

/** A line of the form `NAME=value`. */
export interface Assignment {
  readonly line: number;
  readonly name: string;
  /** All that follows the equals sign, with any quotes and comment. */
  readonly written: string;
}

/** Throws an error for a line of the file. The cause must not quote a value. */
export type RejectLine = (line: number, cause: string) => never;

function assignmentOf(text: string, line: number): Assignment | undefined {
  const [, head = "", written = ""] = /^([^=]*)=(.*)$/s.exec(text) ?? [];
  const name = cleanText(head).replace(/^export\s+/, "");
  return /^[\w.-]+$/.test(name) ? { line, name, written } : undefined;
}

function flawOf(text: string): string {
  const decoded = tryParse(() => requireDecoded(text));
  if (decoded instanceof InputError) return decoded.message;
  if (/^\s*\w+:(?!\/\/)/.test(text)) return "write NAME=value, with an equals sign instead of the colon.";
  return "expected NAME=value on one line, or a comment that starts with #.";
}

/** Returns the quote that a value opens and does not close on its line. */
const openQuoteOf = ({ written }: Assignment): string | undefined => /^\s*(["'`])(?!.*\1)/s.exec(written)?.[1];

/**
 * Splits the text of `.env` into its assignments. `parseEnv` reports no line numbers, skips what it cannot read, and
 * lets a stray quote or space swallow the next line, so it only ever gets one assignment at a time.
 *
 * @param ours The product's variables. Only another tool's value may span several lines.
 */
export function assignmentsIn(text: string, ours: readonly string[], reject: RejectLine): readonly Assignment[] {
  const assignments: Assignment[] = [];
  let open: { readonly line: number; readonly quote: string } | undefined;
  for (const [index, content] of linesOf(text).entries()) {
    const line = index + 1;
    const assignment = assignmentOf(content, line);
    const isOurs = ours.includes(assignment?.name ?? "");
    if (open !== undefined) {
      if (isOurs) break;
      if (content.replaceAll(/\\./g, "").includes(open.quote)) open = undefined;
      continue;
    }
    if (/^(#|$)/.test(cleanText(content))) continue;
    if (assignment === undefined) return reject(line, flawOf(content));
    assignments.push(assignment);
    const quote = openQuoteOf(assignment);
    if (quote === undefined) continue;
    open = { line, quote };
    if (isOurs) break;
  }
  if (open !== undefined) reject(open.line, "the value's quote is not closed.");
  return assignments;
}
