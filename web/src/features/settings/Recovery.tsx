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

/** The recovery sheet of an account without a wallet, and the move from it to one. */
export function Recovery({ site, account }: { readonly site: Site; readonly account: Remembered }) {
  const words = useSignal<string | undefined>(undefined);
  const show = async (): Promise<void> => void (words.value = await ownWords(account).words());
  return (
    <>
      <Section title={t("Keep your key")}>
        <p>
          {account.passkey
            ? t(
                "Your passkey is your key. These twelve words are the same key on paper: whoever has them has your coins.",
              )
            : t("This browser and your sheet of twelve words are your key: whoever has one has your coins.")}
        </p>
        {words.value === undefined ? (
          <ActionForm label={t("Show my twelve words")} action={show} />
        ) : (
          <>
            <div class="panel sheet">
              <h3>{t("Recovery sheet for {host}", { host: location.host })}</h3>
              <p>
                <code>{account.address}</code>
              </p>
              <WordList words={words.value} />
              <p>
                {t("To come back, sign in with these words at {origin}, or type them into a wallet.", {
                  origin: location.origin,
                })}
              </p>
            </div>
            <div class="row">
              <button onClick={() => print()}>{t("Print")}</button>
              <button onClick={() => (words.value = undefined)}>{t("Hide")}</button>
            </div>
          </>
        )}
      </Section>
      <Section title={t("Move everything to a wallet")}>
        <p class="muted">
          {t("Pledges, stakes at tables and payouts on their way stay with this key, so keep its words.")}
        </p>
        <WalletPicker site={site} use={({ address }) => move(site, account, address)} />
      </Section>
    </>
  );
}

async function move(site: Site, account: Remembered, to: string): Promise<string> {
  const { address } = account;
  if (to === address)
    throw new UserFacingError("NOT_A_RECEIVER", t("That wallet has this very key. Nothing needs to move."));
  await review({
    title: t("Move everything"),
    leaves: t("All coins, tokens and items of {address}", { address }),
    to,
    when: t("At once. Each transfer on a chain costs gas."),
  });
  // One prompt for all signatures.
  const secret = await ownWords(account).unlock();
  const wallet = keyWallet(site, { address, unlock: async () => secret });
  const from = connectAccount(site, { address, wallet }, localStorage, NO_REVIEW);
  const moves = placesOf(site).map(({ name, read }) =>
    read(address).then(
      (found) => moveAll(from, to, found),
      () => [t("all on {name}, which does not answer", { name })],
    ),
  );
  const left = (await Promise.all(moves)).flat().join("; ");
  if (left === "") return t("Everything has moved");
  throw new UserFacingError("LEFT_BEHIND", t("This key still has {left}. Send these singly, to see why.", { left }));
}
