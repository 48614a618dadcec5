import { findExplanation } from "../../../protocol/contractErrors/explanation";
import { UserFacingError } from "../ui/userFacingError";
import { RpcError } from "./rpc";
import { t } from "../ui/language";

const UNAVAILABLE = t("The server does not answer. Nothing is lost: try again in a moment.");

/** Explains an error in a sentence for holders. The words of rare errors are loaded only now. */
export async function explain(error: unknown): Promise<string> {
  if (error instanceof UserFacingError && !error.isExplained) {
    const catalogue = await import("../../../protocol/contractErrors/all").catch(() => undefined);
    const [means] = (catalogue && findExplanation(catalogue.CONTRACT_ERRORS, error.code)) ?? [];
    if (means !== undefined) return t("The contract refuses this: {means}.", { means });
  }
  if (error instanceof UserFacingError) return error.message;
  if (error instanceof RpcError)
    return t("The blockchain’s server refuses: {message}", { message: error.message.slice(0, 200) });
  return import("./errorMessages").then(
    ({ formatError }) => formatError(error),
    () => UNAVAILABLE,
  );
}
