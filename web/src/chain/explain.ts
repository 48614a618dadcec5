import { findExplanation, type ErrorExplanations } from "../../../protocol/errorExplanations";
import { shorten } from "../../../protocol/shorten";
import { UserFacingError } from "../ui/userFacingError";
import { revertIn, type Reverted } from "./reverted";
import { RpcError } from "./rpc";
import { i18n, setLanguage, t } from "../ui/language";

const UNAVAILABLE = t("The server is not responding. Try again in a moment.");

const capitalized = (clause: string): string => clause.charAt(0).toUpperCase() + clause.slice(1);

/** Adds the translations of contract errors to the current language, so that `t` knows every meaning and remedy. */
export async function loadErrorTranslations(): Promise<void> {
  if (i18n.locale !== "zh-Hans") return;
  const { CHINESE_ERRORS } = await import("./chineseErrors");
  setLanguage(i18n.locale, { ...CHINESE_ERRORS, ...i18n.messages });
}

/** Loads the error catalogue and its translations, which are too large for the initial bundle. */
async function loadCatalogue(): Promise<ErrorExplanations> {
  const [loaded] = await Promise.all([import("../../../protocol/allContractErrors"), loadErrorTranslations()]);
  return loaded.CONTRACT_ERRORS;
}

/** Explains a contract's error with the catalogue's wording, which the SDK and the tasks use too. */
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
    const catalogue = await loadCatalogue().catch(() => ({}));
    return explainRevert(reverted, catalogue);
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
