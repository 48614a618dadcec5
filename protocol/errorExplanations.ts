/**
 * What a contract error means and how to fix it, as lowercase clauses that callers embed in a sentence. The web app, the
 * SDK and the tasks all show `means` and `remedy`, so these must suit players too. Only the tasks show `operatorHint`,
 * which can name a command.
 */
export type ErrorExplanation = readonly [means: string, remedy: string, operatorHint?: string];

/**
 * Explanations, keyed by error name. The SDK's public types use this instead of `ErrorCatalogue`, whose checked keys
 * would add the types of every ABI to the published package.
 */
export type ErrorExplanations = Readonly<Partial<Record<string, ErrorExplanation>>>;

/** Looks up an error by a name that is known only at run time. */
export function findExplanation(catalogue: ErrorExplanations, name: string): ErrorExplanation | undefined {
  return Object.hasOwn(catalogue, name) ? catalogue[name] : undefined;
}
