import { ZeroHash, concat, id, keccak256 } from "ethers";

/** Least and most characters of a label. */
const LABEL_LENGTH = { least: 3, most: 32 } as const;

/** The reason why a text is no label. A `foreign` character is outside of ASCII, and may look like a letter of it. */
export type LabelFault =
  | { readonly kind: "foreign" | "character"; readonly character: string }
  | { readonly kind: "length" | "hyphen" | "address" };

/** Checks a label as `Names` does; undefined if it is valid. */
export function labelFault(label: string): LabelFault | undefined {
  const [character] = /[^a-z0-9-]/u.exec(label) ?? [];
  if (character !== undefined) return { kind: character > "~" ? "foreign" : "character", character };
  if (label.startsWith("0x")) return { kind: "address" };
  if (label.length < LABEL_LENGTH.least || label.length > LABEL_LENGTH.most) return { kind: "length" };
  return /^-|--|-$/.test(label) ? { kind: "hyphen" } : undefined;
}

/** True for a text that is meant as an address, right or wrong. Forty hex digits are one that has lost its start. */
export const meansAddress = (text: string): boolean => /^(0x|[0-9a-f]{40}$)/i.test(text);

/** Trims a typed name, and lowers its capitals. Only those of ASCII: the Kelvin sign must not become a k. */
const asTyped = (text: string): string => text.trim().replace(/[A-Z]/g, (letter) => letter.toLowerCase());

/** Splits `ada`, `@ada`, `ada@cos` or `ada.cos` into one label, and `ada@dice` or `ada.dice.cos` into two, without checking them. */
export function labelsOf(text: string): readonly string[] {
  // Otherwise the holder of `cos` would get what is meant for any other name.
  const typed = asTyped(text)
    .replace(/^@/, "")
    .replace(/^([^.@]*)@cos$/, "$1");
  const [, ...labels] = /^([^.]*)(?:\.([^.]*))?\.cos$/.exec(typed) ?? /^([^@]*)(?:@(.*))?$/s.exec(typed) ?? [];
  return labels.filter((label) => label !== undefined);
}

/** Returns the ENS form of a name in any form, such as `ada.dice.cos`; undefined if the text is no name. */
export function ensName(text: string): string | undefined {
  const labels = labelsOf(text);
  return labels.some(labelFault) ? undefined : [...labels, "cos"].join(".");
}

/** Returns the node of an ENS form (ERC-137), which is also its token's id. ethers' `namehash` would bring Unicode's tables. */
export const nodeOf = (name: string): string =>
  name.split(".").reduceRight((parent, label) => keccak256(concat([parent, id(label)])), ZeroHash);

/** Returns a text that is the same for ENS forms which are easily mistaken for each other, such as `bill` and `bi1l`. */
export const outlineOf = (name: string): string =>
  name.replace(/-/g, "").replace(/0/g, "o").replace(/[1i]/g, "l").replace(/m/g, "rn").replace(/w/g, "vv");
