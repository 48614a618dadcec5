/** A failure with a sentence for the holder. `code` is the name of a contract's error, or a code in capitals. */
export class HolderError extends Error {
  /** False if the sentence only names a contract's error. */
  readonly isExplained: boolean = true;

  constructor(
    readonly code: string,
    sentence: string,
    options?: ErrorOptions,
  ) {
    super(sentence, options);
  }
}

/** True if what was to be sent may have gone, in whole or in part, although it ended in this error. */
export const mayHaveGone = (error: unknown): boolean =>
  error instanceof HolderError &&
  ["WALLET_FAILED", "REPLACED", "PROPOSED", "MAYBE_SENT", "PARTLY_SENT", "FORCED"].includes(error.code);

/** Returns a handler that throws an error again: as HolderError if `sentences` has one for its code. */
export const reworded =
  (sentences: Readonly<Record<string, string>>) =>
  (cause: { readonly code?: string }): never => {
    const sentence = sentences[cause.code ?? ""];
    throw sentence === undefined ? cause : new HolderError(cause.code as string, sentence, { cause });
  };
