export type FinalityErrorCode =
  | "MALFORMED"
  | "NO_VOTES"
  | "NOT_ADJACENT"
  | "EARLIER_BLOCK"
  | "SET_UNKNOWN"
  | "UNTRUSTED_SET"
  | "TOO_FEW_VOTES"
  | "SIGNATURE_INVALID"
  | "BLOCK_HASH_MISMATCH"
  | "NOT_AN_EPOCH";

/** Thrown when a header or its votes do not prove finality. `code` gives the reason. */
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

/**
 * Returns true if an honest header can cause this error, because its votes are missing or late. A later header may
 * still provide the proof.
 */
export function provesNothing(error: unknown): boolean {
  return error instanceof FinalityError && ["NO_VOTES", "NOT_ADJACENT", "EARLIER_BLOCK"].includes(error.code);
}
