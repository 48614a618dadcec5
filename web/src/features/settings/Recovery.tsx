import { useSignal } from "@preact/signals";
import { UserFacingError } from "../../ui/userFacingError";
import { keyWallet } from "../../chain/keyWallet";
import { NO_REVIEW } from "../../ui/review";
import type { Site } from "../../chain/site";
import { connectAccount } from "../../chain/transact";
import { Section } from "../../ui/parts";
import { review } from "../../ui/ReviewSheet";
import { ActionForm } from "../../chain/useAction";
import { moveAll } from "../wallet/moveAll";
import { placesOf } from "../wallet/places";
import { ownWords } from "../../account/owner";
import type { Remembered } from "../../account/remembered";
import { WalletPicker } from "../../account/wallets/WalletPicker";
import { WordList } from "../../account/WordList";
import { t } from "../../ui/language";

/**
 * Settings for an account that has no external wallet. Lets the user view and print the recovery phrase, or move all
 * assets to a wallet.
 */
export function Recovery({ site, account }: { readonly site: Site; readonly account: Remembered }) {
  const words = useSignal<string | undefined>(undefined);
  const show = async (): Promise<void> => {
    words.value = await ownWords(account).words();
  };
  return (
    <>
      <Section title={t("Back up your account")}>
        <p>
          {account.passkey
            ? t(
                "Your passkey controls this account. The recovery phrase is its backup, and anyone who has it can take your funds.",
              )
            : t(
                "Your recovery phrase is stored in this browser. Anyone who has the phrase or access to this browser can take your funds.",
              )}
        </p>
        {words.value === undefined ? (
          <ActionForm label={t("Show recovery phrase")} action={show} />
        ) : (
          <>
            <div class="panel sheet">
              <h3>{t("Recovery phrase for {host}", { host: location.host })}</h3>
              <p>
                <code>{account.address}</code>
              </p>
              <WordList words={words.value} />
              <p>
                {t("To restore your account, enter this phrase at {origin} or import it into a wallet.", {
                  origin: location.origin,
                })}
              </p>
            </div>
            <div class="row">
              <button onClick={() => print()}>{t("Print")}</button>
              <button
                onClick={() => {
                  words.value = undefined;
                }}
              >
                {t("Hide")}
              </button>
            </div>
          </>
        )}
      </Section>
      <Section title={t("Move everything to a wallet")}>
        <p class="muted">
          {t("Staked funds, active wagers and pending withdrawals stay in this account, so keep your recovery phrase.")}
        </p>
        <WalletPicker site={site} use={({ address }) => move(site, account, address)} />
      </Section>
    </>
  );
}

async function move(site: Site, account: Remembered, to: string): Promise<string> {
  const { address } = account;
  if (to === address) {
    throw new UserFacingError("NOT_A_RECEIVER", t("That wallet uses this same account, so there is nothing to move."));
  }
  await review({
    title: t("Move everything"),
    moves: t("All tokens and items in {address}", { address }),
    to,
    when: t("Immediately. Each on-chain transfer costs gas."),
  });
  // Unlock the key once, so that all transfers need only one prompt.
  const secret = await ownWords(account).unlock();
  const wallet = keyWallet(site, { address, unlock: async () => secret });
  const from = connectAccount(site, { address, wallet }, localStorage, NO_REVIEW);
  const moves = placesOf(site).map(({ name, read }) =>
    read(address).then(
      (found) => moveAll(from, to, found),
      () => [t("everything on {name}, which is not responding", { name })],
    ),
  );
  const left = (await Promise.all(moves)).flat().join("; ");
  if (left === "") return t("All assets moved");
  throw new UserFacingError(
    "LEFT_BEHIND",
    t("This account still holds {left}. Send each one separately to see why it failed.", { left }),
  );
}
