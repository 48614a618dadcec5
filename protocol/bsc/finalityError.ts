export type FinalityErrorCode =
  | "MALFORMED"
  | "NO_VOTES"
  | "NOT_ADJACENT"
  | "EARLIER_BLOCK"
  | "SET_UNKNOWN"
  | "TOO_FEW_VOTES"
  | "SIGNATURE_INVALID"
  | "BLOCK_HASH_MISMATCH"
  | "NOT_AN_EPOCH";

/** A header or its votes do not prove finality; `code` says why. */
export class FinalityError extends Error {
  constructor(
    readonly code: FinalityErrorCode,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
    this.name = "FinalityError";
  }
}

/** True if an honest header can cause this error: its votes are missing or late, and a later header may prove more. */
export function provesNothing(error: unknown): boolean {
  return error instanceof FinalityError && ["NO_VOTES", "NOT_ADJACENT", "EARLIER_BLOCK"].includes(error.code);
}
