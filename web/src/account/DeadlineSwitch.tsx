import { Signature } from "ethers";
import { NO_ACCOUNT } from "../../../protocol/api/push";
import { type WalletAccount, signText } from "../chain/wallet";
import { t } from "../ui/language";
import type { Subscriber } from "./notifications";
import { NotificationSwitch } from "./NotificationSwitch";

function subscriberOf(user: WalletAccount): Subscriber {
  return {
    account: { index: NO_ACCOUNT },
    async signText(text) {
      const signature = await signText(user, text);
      return Signature.from(signature).compactSerialized;
    },
  };
}

/** A button that turns on the notifications of an account's deadlines. It needs no layer 2 account. */
export function DeadlineSwitch({ user }: { readonly user: WalletAccount }) {
  return <NotificationSwitch label={t("Notify me of deadlines")} subscriber={async () => subscriberOf(user)} />;
}
