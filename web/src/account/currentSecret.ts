import { HolderError } from "../chain/holderError";
import type { Holder } from "../chain/transact";
import { t } from "../ui/language";
import { ownWords } from "./owner";
import { keySecret, walletSecret, type OwnerSecret } from "./ownerSecret";
import { remembered } from "./remembered";

/** Returns the secrets of the holder who is signed in. */
export function currentSecret(holder: Holder): OwnerSecret {
  const account = remembered.value;
  if (account?.address !== holder.address) throw new HolderError("CANCELLED", t("Cancelled."));
  return account.wallet === undefined ? keySecret(holder, ownWords(account).unlock) : walletSecret(holder);
}
