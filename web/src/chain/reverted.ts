import type { SdkError } from "../../../sdk/errors";
import { t } from "../ui/language";
import { UserFacingError, dynamicCode, type UserFacingErrorCode } from "../ui/userFacingError";

/**
 * Thrown when a contract call reverts. Its code is the name of the contract's error, and its message gives no cause. To
 * show it to the user, pass it to `explain`, which loads the error's explanation.
 */
export class Reverted extends UserFacingError {
  /** @param name The name of the contract's error, or undefined if no known ABI defines it. */
  constructor(name: UserFacingErrorCode | undefined) {
    super(name ?? "REVERTED", t("The contract rejected this transaction, and the app cannot tell why."));
  }
}

/** Returns the revert that a simulation or one of the SDK's clients has thrown, or undefined for any other error. */
export function revertIn(error: unknown): Reverted | undefined {
  if (error instanceof Reverted) return error;
  // Check the shape, because `instanceof SdkError` would add all of the SDK's error texts to the initial bundle.
  const { code, context } = Object(error) as Partial<SdkError>;
  if (code !== "CHAIN_REVERTED") return undefined;
  const name = context?.error;
  return new Reverted(typeof name === "string" && name !== "unknown" ? dynamicCode(name) : undefined);
}

/** Returns the error if it is a revert, and throws it otherwise, so that a failed request is never taken for a result. */
export function asReverted(error: unknown): Reverted {
  const reverted = revertIn(error);
  if (reverted === undefined) throw error;
  return reverted;
}
