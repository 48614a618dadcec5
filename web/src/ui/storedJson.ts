import { FIRST_VERSION, versionOf } from "../../../protocol/storedVersion";
import { t } from "./language";
import { UserFacingError } from "./userFacingError";

/**
 * Returns a value from browser storage.
 * @throws UserFacingError `DATA_TOO_NEW` if a newer version of the web app stored it, so that it is not overwritten.
 */
export function requireKnown<Value>(stored: Value): Value {
  if (versionOf(stored) <= FIRST_VERSION) return stored;
  throw new UserFacingError("DATA_TOO_NEW", t("A newer version of this site saved your data. Reload the page."));
}

/** Parses JSON from browser storage. It throws if the text is damaged or has a newer format. */
export const parseStored = <Value>(text: string): Value => requireKnown(JSON.parse(text) as Value);
