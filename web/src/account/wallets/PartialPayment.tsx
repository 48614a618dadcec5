import type { PartialEntry } from "../../chain/journal";
import type { ConnectedAccount } from "../../chain/transact";
import { ActionForm } from "../../chain/useAction";
import { t } from "../../ui/language";
import { exactText } from "../../ui/text";

export type SendRest = (user: ConnectedAccount, entry: PartialEntry) => Promise<void>;

interface PartialPaymentProps {
  readonly user: ConnectedAccount;
  readonly entry: PartialEntry;
  readonly sendRest: SendRest | undefined;
  readonly discard: () => void;
}

/** Says how much of a payment has not been sent, and lets the user send or keep it. */
export function PartialPayment({ user, entry, sendRest, discard }: PartialPaymentProps) {
  const token = user.site.tokens.find(({ asset }) => asset === entry.payment.asset);
  const left = token === undefined ? entry.left : exactText(BigInt(entry.left), token);
  const finish = async (): Promise<string> => {
    await sendRest?.(user, entry);
    return entry.label;
  };
  return (
    <div class="note">
      <p>
        {entry.label}: {t("{left} has not been sent.", { left })}{" "}
        <button class="plain" onClick={discard}>
          {t("Keep the rest")}
        </button>
      </p>
      {sendRest === undefined && <a href="/wallet">{t("Finish it on the Wallet page")}</a>}
      {sendRest !== undefined && token !== undefined && <ActionForm label={t("Send the rest")} action={finish} />}
    </div>
  );
}
