import type { KnownErrorName } from "../abi/all";

/** What a contract error means and how to fix it. Both are lowercase clauses, which callers embed in a sentence. */
export type ErrorExplanation = readonly [means: string, remedy: string];

/** Explanations, keyed by error name. */
export type ErrorCatalogue = Readonly<Partial<Record<KnownErrorName, ErrorExplanation>>>;

/** Looks up an error by a name that is known only at run time. */
export function findExplanation(catalogue: ErrorCatalogue, name: string): ErrorExplanation | undefined {
  return Object.hasOwn(catalogue, name) ? catalogue[name as KnownErrorName] : undefined;
}
