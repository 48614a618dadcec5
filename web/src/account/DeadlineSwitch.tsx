import { Signature, hexlify, toUtf8Bytes } from "ethers";
import { NO_ACCOUNT } from "../../../protocol/api/push";
import { askWallet, type WalletAccount } from "../chain/wallet";
import { t } from "../ui/language";
import type { Subscriber } from "./notifications";
import { NotificationSwitch } from "./NotificationSwitch";

function subscriberOf({ wallet, address }: WalletAccount): Subscriber {
  return {
    account: { index: NO_ACCOUNT },
    async signText(text) {
      const signature = await askWallet(wallet, "personal_sign", hexlify(toUtf8Bytes(text)), address);
      return Signature.from(signature).compactSerialized;
    },
  };
}

/** A button that turns on the notifications of an account's deadlines. It needs no layer 2 account. */
export function DeadlineSwitch({ user }: { readonly user: WalletAccount }) {
  return <NotificationSwitch label={t("Notify me of deadlines")} subscriber={async () => subscriberOf(user)} />;
}
