import { t } from "../ui/language";
import { UserFacingError, type UserFacingErrorCode } from "../ui/userFacingError";

/**
 * A call that a contract rejected. Its message only names the contract's error, so show it to the user with `explain`,
 * which loads the error's explanation.
 */
export class Reverted extends UserFacingError {
  /** @param name Undefined if no known ABI has the error. */
  constructor(name: UserFacingErrorCode | undefined) {
    super(
      name ?? "REVERTED",
      name
        ? t("The contract rejected this transaction ({name}).", { name })
        : t("The contract rejected this transaction."),
    );
  }
}

/** Returns the error if it is a revert, and throws it otherwise, so that a failed request is never taken for a result. */
export function asReverted(error: unknown): Reverted {
  if (error instanceof Reverted) return error;
  throw error;
}
