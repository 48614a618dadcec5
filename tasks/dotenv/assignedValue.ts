import { parseEnv } from "node:util";
import { InputError } from "../../protocol/input/inputError";
import { requireDecoded } from "../../protocol/input/text";
import { variableValue } from "../../protocol/input/variable";

/** A form that `parseEnv` reads otherwise than its author meant, and the reason to give. */
type Trap = readonly [form: RegExp, cause: string];

const EXPANSION: Trap = [
  /\$\S|`|^~|^%\w+%/,
  "only a shell can expand $, `, %NAME% or a leading ~. Write the value in full, in single quotes if it really contains them.",
];
const ESCAPE = "a backslash could be an escape here. Put the value in single quotes, and escape nothing.";

const IN_DOUBLE_QUOTES: readonly Trap[] = [EXPANSION, [/\\([n\\]|$)/, ESCAPE]];
const WITHOUT_QUOTES: readonly Trap[] = [
  EXPANSION,
  [/["']|^[“”‘’„«＂＇]/, "put one pair of straight quotes around the whole value, and a space before a comment."],
  [/#/, "# would cut the value short. Put the value in quotes, or a space before the comment."],
  [/;|\s\w+=/, "write one variable on each line, without a semicolon, or put the value in quotes."],
  // A Windows path has a name after each backslash.
  [/\\(?![\p{L}\p{N}_.])/u, ESCAPE],
];

function flawOf(written: string): string | undefined {
  const [, quote, quoted] = /^\s*(["'])((?:(?!\1).)*)\1(?:\s+#.*|\s*)$/s.exec(written) ?? [];
  if (quote === "'") return undefined;
  const value = quoted ?? written.replace(/\s#.*/s, "").trim();
  const traps = quoted === undefined ? WITHOUT_QUOTES : IN_DOUBLE_QUOTES;
  return traps.find(([form]) => form.test(value))?.[1];
}

/**
 * Returns the value that follows an equals sign in `.env`, or undefined if it is empty.
 *
 * @throws InputError if the value needs a shell, or has more than one reading.
 */
export function assignedValue(written: string): string | undefined {
  const { VALUE: value = "" } = parseEnv(`VALUE=${written.trim()}`);
  requireDecoded(value);
  const flaw = flawOf(written);
  if (flaw !== undefined) throw new InputError("AMBIGUOUS_SYNTAX", flaw);
  return variableValue(value);
}
