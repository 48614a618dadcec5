import { InputError } from "./inputError";
import { requireText } from "./text";

/** Parses true, yes, on or 1, and false, no, off or 0, in any letter case. */
export function parseBoolean(text: string): boolean {
  const value = requireText(text);
  if (/^(true|yes|on|1)$/i.test(value)) return true;
  if (/^(false|no|off|0)$/i.test(value)) return false;
  throw new InputError("NOT_A_BOOLEAN", "must be true or false.");
}
