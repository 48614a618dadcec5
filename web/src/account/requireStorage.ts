import { t } from "../ui/language";
import { isStorageBlocked } from "../ui/storage";
import { UserFacingError } from "../ui/userFacingError";

export const noStorage = (cause?: unknown): UserFacingError =>
  new UserFacingError(
    "NO_STORAGE",
    t(
      "This browser does not let the site save data, so it cannot keep your keys. Allow cookies and site data for this site, or use another browser.",
    ),
    { cause },
  );

/**
 * Throws `NO_STORAGE` if the browser stores nothing. Nobody may sign in then, because a reload would lose the session
 * key, the hidden moves of a wagered game and the list of pending transactions.
 */
export function requireStorage(): void {
  if (isStorageBlocked()) throw noStorage();
}
