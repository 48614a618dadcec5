import { UserFacingError } from "../ui/userFacingError";
import type { ConnectedAccount } from "../chain/transact";
import { t } from "../ui/language";
import { ownWords } from "./owner";
import { keySecret, walletSecret, type OwnerSecret } from "./ownerSecret";
import { remembered } from "./remembered";

/** Returns the `OwnerSecret` of the connected account, which signs data and provides material for deriving keys. */
export function currentSecret(user: ConnectedAccount): OwnerSecret {
  const account = remembered.value;
  if (account?.address !== user.address) throw new UserFacingError("CANCELLED", t("Cancelled."));
  return account.wallet === undefined ? keySecret(user, ownWords(account).unlock) : walletSecret(user);
}
