import type { KnownErrorName } from "../abi/all";

/**
 * What a contract error means and how to fix it, as lowercase clauses that callers embed in a sentence. The web app, the
 * SDK and the tasks all show `means` and `remedy`, so these must suit players too. Only the tasks show `operatorHint`,
 * which can name a command.
 */
export type ErrorExplanation = readonly [means: string, remedy: string, operatorHint?: string];

/** Explanations, keyed by error name. */
export type ErrorCatalogue = Readonly<Partial<Record<KnownErrorName, ErrorExplanation>>>;

/** Looks up an error by a name that is known only at run time. */
export function findExplanation(catalogue: ErrorCatalogue, name: string): ErrorExplanation | undefined {
  return Object.hasOwn(catalogue, name) ? catalogue[name as KnownErrorName] : undefined;
}
