import { ZeroHash, concat, id, keccak256 } from "ethers";

/** The minimum and maximum number of characters in a label. */
const LABEL_LENGTH = { min: 3, max: 32 } as const;

/**
 * The reason why a string is not a valid label. A `foreign` character is outside ASCII, and may look like an ASCII
 * letter.
 */
export type LabelFault =
  | { readonly kind: "foreign" | "character"; readonly character: string }
  | { readonly kind: "length" | "hyphen" | "address" };

/**
 * Validates a label with the same rules as the `Names` contract. Returns the problem, or undefined if the label is
 * valid.
 */
export function labelFault(label: string): LabelFault | undefined {
  const [character] = /[^a-z0-9-]/u.exec(label) ?? [];
  if (character !== undefined) return { kind: character > "~" ? "foreign" : "character", character };
  if (label.startsWith("0x")) return { kind: "address" };
  if (label.length < LABEL_LENGTH.min || label.length > LABEL_LENGTH.max) return { kind: "length" };
  return /^-|--|-$/.test(label) ? { kind: "hyphen" } : undefined;
}

/**
 * Returns true if the input looks like an attempt to enter an address, whether or not it is valid. Forty hex digits
 * count as an address without its `0x` prefix.
 */
export const meansAddress = (text: string): boolean => /^(0x|[0-9a-f]{40}$)/i.test(text);

/**
 * Trims user input and converts it to lower case. Only ASCII letters are converted, so that a character such as the
 * Kelvin sign does not become a k.
 */
const asTyped = (text: string): string => text.trim().replace(/[A-Z]/g, (letter) => letter.toLowerCase());

/** Splits `ada`, `@ada`, `ada@cos` or `ada.cos` into one label, and `ada@dice` or `ada.dice.cos` into two, without checking them. */
export function labelsOf(text: string): readonly string[] {
  // Treat `ada@cos` as `ada`, or the owner of the name `cos` could receive what is meant for any other name.
  const typed = asTyped(text)
    .replace(/^@/, "")
    .replace(/^([^.@]*)@cos$/, "$1");
  const [, ...labels] = /^([^.]*)(?:\.([^.]*))?\.cos$/.exec(typed) ?? /^([^@]*)(?:@(.*))?$/s.exec(typed) ?? [];
  return labels.filter((label) => label !== undefined);
}

/**
 * Converts a name to its ENS form. Surrounding whitespace and ASCII letter case are ignored.
 *
 * @returns The ENS form, or `undefined` if the text is not a valid name. Each label must have 3 to 32 characters from
 *   `a-z`, `0-9` and `-`. It cannot start with `0x`, start or end with a hyphen, or contain two hyphens in a row.
 * @example
 * ```ts
 * ensName("@Ada"); // "ada.cos"
 * ensName("ada@dice"); // "ada.dice.cos"
 * ```
 */
export function ensName(text: string): string | undefined {
  const labels = labelsOf(text);
  return labels.some(labelFault) ? undefined : [...labels, "cos"].join(".");
}

/**
 * Computes the namehash (ERC-137) of a name, which is also the name's token ID. Unlike the `namehash` of ethers, it
 * does not normalize the name, which keeps Unicode tables out of the bundle.
 *
 * @param name A name in ENS form, as returned by `ensName`.
 */
export const nodeOf = (name: string): string =>
  name.split(".").reduceRight((parent, label) => keccak256(concat([parent, id(label)])), ZeroHash);

/** Reduces a name in ENS form to a string that is the same for lookalike names, such as `bill` and `bi1l`. */
export const outlineOf = (name: string): string =>
  name.replace(/-/g, "").replace(/0/g, "o").replace(/[1i]/g, "l").replace(/m/g, "rn").replace(/w/g, "vv");
