/** Ends a command that records its steps. Its message tells the user what happened and what to do. */
export class RecordError extends Error {}

/** The folder of the records cannot be read or written. */
export class UnusableFolderError extends RecordError {}

/** Rethrows any error other than an {@link UnusableFolderError}. */
export function ignoreUnusableFolder(error: unknown): undefined {
  if (!(error instanceof UnusableFolderError)) throw error;
  return undefined;
}
