import { findExplanation, type ErrorExplanations } from "../../../protocol/errorExplanations";
import { shorten } from "../../../protocol/shorten";
import { UserFacingError } from "../ui/userFacingError";
import { revertIn, type Reverted } from "./reverted";
import { RpcError } from "./rpc";
import { t } from "../ui/language";

const UNAVAILABLE = t("The server is not responding. Try again in a moment.");

const capitalized = (clause: string): string => clause.charAt(0).toUpperCase() + clause.slice(1);

/**
 * Explains a contract's error with the catalogue's wording, which the SDK and the tasks use too. To translate an
 * explanation, add its meaning and its remedy to a `zh.json`.
 */
export function explainRevert({ code, message }: Reverted, catalogue: ErrorExplanations): string {
  const explanation = findExplanation(catalogue, code);
  if (explanation === undefined) return message;
  const [means, remedy] = explanation;
  return t("{means}. {remedy}.", { means: capitalized(t(means)), remedy: capitalized(t(remedy)) });
}

/** Returns a user-facing message for any error. */
export async function explain(error: unknown): Promise<string> {
  const reverted = revertIn(error);
  if (reverted !== undefined) {
    // Load the error catalogue on demand, to keep it out of the initial bundle.
    const loaded = await import("../../../protocol/allContractErrors").catch(() => undefined);
    return explainRevert(reverted, loaded?.CONTRACT_ERRORS ?? {});
  }
  if (error instanceof UserFacingError) return error.message;
  if (error instanceof RpcError) {
    return t("The blockchain node returned an error: {message}", { message: shorten(error.message, 200) });
  }
  return import("./errorMessages").then(
    ({ formatError }) => formatError(error),
    () => UNAVAILABLE,
  );
}
