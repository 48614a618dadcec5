import type { KnownErrorName } from "../../../protocol/abi/all";

// prettier-ignore
type Capital = "A" | "B" | "C" | "D" | "E" | "F" | "G" | "H" | "I" | "J" | "K" | "L" | "M"
  | "N" | "O" | "P" | "Q" | "R" | "S" | "T" | "U" | "V" | "W" | "X" | "Y" | "Z";

/**
 * The name of a contract's error, or a code in capitals. `Uppercase<string>` alone would not do, because the compiler
 * allows comparing it with any string, including a misspelled error name.
 */
export type UserFacingErrorCode = KnownErrorName | `${Capital}${Uppercase<string>}`;

/** User-facing messages, keyed by error code. */
export type Sentences = Readonly<Partial<Record<UserFacingErrorCode, string>>>;

/** Accepts a code that is not known until run time, such as one from a server. */
export const dynamicCode = (code: string): UserFacingErrorCode => code as UserFacingErrorCode;

/** An error whose message is written to be shown to the user. */
export class UserFacingError extends Error {
  constructor(
    readonly code: UserFacingErrorCode,
    sentence: string,
    options?: ErrorOptions,
  ) {
    super(sentence, options);
  }
}

/** Returns true if an action did not fail, but stopped waiting for a transaction that is still on its way. */
export const isPending = (error: unknown): error is UserFacingError =>
  error instanceof UserFacingError && ["PENDING", "FORCED"].includes(error.code);

/**
 * Returns true if a transaction may have been sent, in whole or in part, even though the attempt ended with this error.
 */
export const mayHaveGone = (error: unknown): boolean =>
  error instanceof UserFacingError &&
  ["WALLET_FAILED", "REPLACED", "PROPOSED", "PENDING", "PARTLY_SENT", "FORCED"].includes(error.code);

/**
 * Returns a rejection handler that rethrows an error as a `UserFacingError` if `sentences` has a message for its code,
 * and unchanged otherwise.
 */
export const reworded =
  (sentences: Sentences) =>
  (cause: { readonly code?: string }): never => {
    const code = dynamicCode(cause.code ?? "");
    const sentence = sentences[code];
    throw sentence === undefined ? cause : new UserFacingError(code, sentence, { cause });
  };
