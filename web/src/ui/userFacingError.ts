import type { KnownErrorName } from "../../../protocol/abi/all";

// prettier-ignore
type Capital = "A" | "B" | "C" | "D" | "E" | "F" | "G" | "H" | "I" | "J" | "K" | "L" | "M"
  | "N" | "O" | "P" | "Q" | "R" | "S" | "T" | "U" | "V" | "W" | "X" | "Y" | "Z";

/**
 * The name of a contract's error, or a code in capitals. `Uppercase<string>` alone would not do, because the compiler
 * allows comparing it with any string, including a misspelled error name.
 */
export type UserFacingErrorCode = KnownErrorName | `${Capital}${Uppercase<string>}`;

/** Sentences for the holder, by the code of the error. */
export type Sentences = Readonly<Partial<Record<UserFacingErrorCode, string>>>;

/** Accepts a code that is not known until run time, such as one from a server. */
export const dynamicCode = (code: string): UserFacingErrorCode => code as UserFacingErrorCode;

/** A failure with a sentence for the holder. */
export class UserFacingError extends Error {
  constructor(
    readonly code: UserFacingErrorCode,
    sentence: string,
    options?: ErrorOptions,
  ) {
    super(sentence, options);
  }
}

/** True if what was to be sent may have gone, in whole or in part, although it ended in this error. */
export const mayHaveGone = (error: unknown): boolean =>
  error instanceof UserFacingError &&
  ["WALLET_FAILED", "REPLACED", "PROPOSED", "MAYBE_SENT", "PARTLY_SENT", "FORCED"].includes(error.code);

/** Returns a handler that throws an error again: as UserFacingError if `sentences` has one for its code. */
export const reworded =
  (sentences: Sentences) =>
  (cause: { readonly code?: string }): never => {
    const code = dynamicCode(cause.code ?? "");
    const sentence = sentences[code];
    throw sentence === undefined ? cause : new UserFacingError(code, sentence, { cause });
  };
