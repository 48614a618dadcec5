/**
 * A name that users' programs depend on. Its text starts with the text of the name that it belongs to, as in
 * `qcp:send --to`, `relayer.yaml chains[].rpcUrls` and `cos-gamenet/site Table.move`.
 */
export interface PublicName {
  readonly text: string;
  /** True for a flag, an argument, a setting or a parameter that must be given. */
  readonly isRequired?: boolean;
  /** The place of a positional argument, counted from 1. */
  readonly position?: number;
}

/** A name that the product has, whether or not users are told about it. */
export interface DeclaredName extends PublicName {
  /** True if only some of its parent's forms have this name, so that users of the other forms never need it. */
  readonly isInSomeForms?: boolean;
  /** Returns true if the user documentation shows the name. A name without this is in the generated reference. */
  readonly isShown?: (documents: string) => boolean;
}

/** Names by their kind, such as `tasks`, and then by their text. */
export type Names<Name = PublicName> = ReadonlyMap<string, ReadonlyMap<string, Name>>;

/** The public names of a release. */
export interface ReleasedNames {
  readonly release: string;
  readonly names: Names;
}

/** Matches the last part of a name: a word, a key, the items of a list, or a value. */
const LAST_PART = /(?:[ .=][^ .=[]*|\[\])$/;

/** Returns the nearest of `names` that `text` belongs to, or undefined if it belongs to none. */
export function parentOf(text: string, names: { has(text: string): boolean }): string | undefined {
  const shorter = text.replace(LAST_PART, "");
  if (shorter === text) return undefined;
  return names.has(shorter) ? shorter : parentOf(shorter, names);
}
