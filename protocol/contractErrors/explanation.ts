import type { KnownErrorName } from "../abi/all";

/** Meaning of a contract's error, and its remedy, in words for the sender of the transaction. */
export type ErrorExplanation = readonly [means: string, remedy: string];

/** Words by the error's name. */
export type ErrorCatalogue = Readonly<Partial<Record<KnownErrorName, ErrorExplanation>>>;

/** Looks up an error by a name that is known only at run time. */
export function findExplanation(catalogue: ErrorCatalogue, name: string): ErrorExplanation | undefined {
  return Object.hasOwn(catalogue, name) ? catalogue[name as KnownErrorName] : undefined;
}
