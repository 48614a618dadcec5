import { InputError } from "./inputError";

/** Excludes the right-to-left override, because it makes digits appear in another order than they are read. */
const INVISIBLE = /(?!\u202e)\p{Default_Ignorable_Code_Point}/gu;
/** Normalizing all of a text would also turn `10²` into `102`. */
const FULL_WIDTH = /[\uff01-\uff5e]/g;

/** Strips invisible characters and surrounding space, and replaces full-width characters and unusual spaces. */
export function cleanText(text: string): string {
  if (!/[^ -~]/.test(text)) return text.trim();
  return text
    .replace(INVISIBLE, "")
    .replace(FULL_WIDTH, (character) => character.normalize("NFKC"))
    .replace(/\p{Zs}/gu, " ")
    .trim();
}

/** Returns `value` unless it came from bytes in another encoding. UTF-16 without a byte order mark leaves U+0000. */
export function requireDecoded(value: string): string {
  if (value.includes("\ufffd") || value.includes("\0")) {
    throw new InputError("UNDECODED", "some characters cannot be decoded, so save this file as UTF-8.");
  }
  return value;
}

/** The first step of every parser. Returns the clean text of a value, which must not be empty. */
export function requireText(text: string): string {
  const value = cleanText(requireDecoded(text));
  if (value === "") throw new InputError("EMPTY", "the value is empty.");
  return value;
}
