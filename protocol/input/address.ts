import { getAddress } from "ethers";
import { InputError } from "./inputError";
import { requireText } from "./text";

function flawOf(value: string): string | undefined {
  if (/^[\w-]+:0x/.test(value)) {
    return "Check that the account exists on this chain, and remove the chain's name before 0x.";
  }
  if (/^[\d.,]+e\+\d+$/i.test(value)) return "A spreadsheet has turned it into a number, so format its cell as text.";
  if (!/^0x/i.test(value)) return "An address starts with 0x, followed by 40 hex digits.";
  const digits = value.slice(2);
  const position = digits.search(/[^\da-f]/i);
  if (position >= 0) return `Its character ${position + 3} is not a hex digit.`;
  return digits.length === 40 ? undefined : `It has ${digits.length} hex digits instead of 40.`;
}

/** Parses an address in lowercase, in uppercase or with a valid checksum, and returns it with its checksum. */
export function parseAddress(text: string): string {
  const value = requireText(text);
  const flaw = flawOf(value);
  if (flaw !== undefined) throw new InputError("NOT_AN_ADDRESS", `not an address. ${flaw}`);
  try {
    return getAddress(`0x${value.slice(2)}`);
  } catch {
    throw new InputError("BAD_CHECKSUM", "not an address. Its checksum (letter case) shows a typo, so copy it again.");
  }
}
