import "./wallet.css";
import { useSignal } from "@preact/signals";
import { requestFunds } from "../../../../sdk/site/sponsor";
import { AccountFrame, type AccountProps } from "../../account/AccountFrame";
import { remembered } from "../../account/remembered";
import { Unfinished } from "../../account/wallets/Unfinished";
import { WalletPicker } from "../../account/wallets/WalletPicker";
import { getNativeBalance } from "../../chain/chain";
import { askFaucet } from "../../chain/localNetwork";
import { connectAccount, type ConnectedAccount } from "../../chain/transact";
import { useCachedQuery } from "../../chain/queries";
import { Section, Skeleton } from "../../ui/parts";
import { QrCode } from "../../ui/QrCode";
import { amountText } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { DepositForm } from "./DepositForm";
import { t } from "../../ui/language";

/** Polling interval for the account's balance. Polling is needed because native token transfers emit no event. */
const ARRIVAL_MS = 8_000;

export const AddPage = () => <AccountFrame title={t("Deposit")} back="/wallet" Content={Add} />;

function Add({ user }: AccountProps) {
  const { site, address, store, review } = user;
  const { name: chain, nativeSymbol: coin } = site.home;
  const token = site.tokens.find(({ asset }) => asset === 0);
  const payer = useSignal<ConnectedAccount | undefined>(undefined);
  const held = useCachedQuery(`coins ${address}`, () => getNativeBalance(site.home, address), {
    everyMs: () => ARRIVAL_MS,
  });
  if (token === undefined || (held.value ?? held.failure) === undefined) return <Skeleton />;
  const hasOnlyPhrase = (remembered.value?.passkey ?? remembered.value?.wallet) === undefined;
  const requestTestFunds = async (): Promise<string> => {
    await (site.isLocal ? askFaucet(site, address) : requestFunds(site.server, address));
    return t("Test funds received");
  };
  return (
    <div class="column">
      {hasOnlyPhrase && (
        <p class="note">
          {t(
            "This browser may delete its copy of your recovery phrase, as Safari does after seven days without a visit. Only your written copy restores your funds.",
          )}
        </p>
      )}
      {(held.value ?? 0n) > 0n && (
        <Section title={t("{amount} received on {chain}", { amount: amountText(held.value ?? 0n, token), chain })}>
          <DepositForm user={user} token={token} receiver={address} />
        </Section>
      )}
      <Section title={t("Your deposit address")}>
        <p class="note">
          {t(
            "Send {coin} to this address from an exchange or wallet. Use only the {chain} network. To play with it, deposit it here when it arrives. Staking needs no deposit.",
            { coin, chain },
          )}
        </p>
        <div class="receive">
          <QrCode text={address} label={t("Your address as a QR code")} />
          <div class="stack">
            <code>{address}</code>
            <ActionForm
              look={held.value ? undefined : "primary"}
              label={t("Copy address")}
              action={() => navigator.clipboard.writeText(address).then(() => t("Copied"))}
            />
          </div>
        </div>
      </Section>
      {remembered.value?.wallet === undefined && (
        <Section title={t("From a wallet")}>
          {payer.value === undefined ? (
            <WalletPicker
              site={site}
              use={(account) => {
                payer.value = connectAccount(site, account, store, review);
              }}
            />
          ) : (
            <>
              <Unfinished user={payer.value} />
              <DepositForm user={payer.value} token={token} receiver={address} />
            </>
          )}
        </Section>
      )}
      {site.network.isTestnet && (
        <Section title={t("Testnet faucet")}>
          <ActionForm label={t("Get test funds")} action={requestTestFunds} />
        </Section>
      )}
    </div>
  );
}
