import { useSignal, type Signal } from "@preact/signals";
import { AccountFrame, type AccountProps } from "../../account/AccountFrame";
import { UserFacingError } from "../../ui/userFacingError";
import { payingTo } from "../../chain/receiver";
import { requireBalance } from "../../chain/transact";
import { AccountField, useTypedAccount } from "../../account/AccountField";
import { AmountField, SelectField } from "../../ui/fields";
import { Age, Empty, Skeleton } from "../../ui/parts";
import { amountText, ifValid, shortHex, withoutDust } from "../../ui/text";
import { readAmount } from "../../ui/typedAmount";
import { ActionForm } from "../../chain/useAction";
import type { Token } from "../../chain/site";
import type { WalletAsset } from "./assets";
import { useAssets } from "./useAssets";
import { t } from "../../ui/language";
import { formatName } from "../../chain/deployedApps";
import { useSpendable } from "../../account/spendable";

export const SendPage = () => <AccountFrame title={t("Send")} back="/wallet" Content={Send} />;

function Send({ user }: AccountProps) {
  const places = useAssets(user);
  const chosen = useSignal("");
  const receiver = useTypedAccount(user.site);
  const typed = useSignal("");
  const ages = places.map((place) => <Age key={place.name} of={place} source={place.name} />);
  if (places.some(({ value, failure }) => (value ?? failure) === undefined)) return <Skeleton />;
  // Keep the selected asset even if its balance drops to zero, so that the form never switches assets automatically.
  const held = places
    .flatMap(({ value }) => value?.rows ?? [])
    .filter((each) => withoutDust(each.amount, each) > 0n || each.key === chosen.value);
  if (held[0] !== undefined) chosen.value ||= held[0].key;
  const asset = held.find(({ key }) => key === chosen.value);
  const options = held.map(({ key, symbol, place }) => [key, t("{symbol} on {place}", { symbol, place })] as const);
  if (asset === undefined) {
    return (
      <Empty text={t("You have no assets to send.")}>
        {ages}
        <a class="button primary" href="/wallet/add">
          {t("Deposit")}
        </a>
      </Empty>
    );
  }
  const { symbol, place, free, amount: all } = asset;
  const what = ifValid(() => amountText(readAmount(typed.value, asset), asset)) ?? symbol;
  const action = async (): Promise<string> => {
    const account = await receiver.resolve();
    const to = account.address;
    const amount = readAmount(typed.value, asset);
    if (to === user.address) throw new UserFacingError("NOT_A_RECEIVER", t("That is your own address."));
    if (asset.isItem) requireBalance(all, amount, asset, place);
    await asset.send(payingTo(user, account), to, amount === free ? "all" : amount);
    const address = account.name ? formatName(account.name) : shortHex(to);
    return t("Send {what} to {address}", { what, address });
  };
  const frozen = amountText(all - free, asset);
  return (
    <div class="column">
      <ActionForm look="primary" clears={typed} label={t("Send {what}", { what })} action={action}>
        <SelectField label={t("Asset")} value={chosen} options={options} />
        <AccountField label={t("Recipient on {place}", { place })} of={receiver} />
        {asset.token ? (
          <TokenAmount asset={asset} token={asset.token} value={typed} />
        ) : (
          <AmountField label={t("Amount")} value={typed} unit={asset} held={all} max={free} />
        )}
        {free < all && <p class="muted">{t("{frozen} is frozen or non-transferable.", { frozen })}</p>}
      </ActionForm>
      {ages}
    </div>
  );
}

interface TokenAmountProps {
  readonly asset: WalletAsset;
  readonly token: Token;
  readonly value: Signal<string>;
}

/** The amount of a token on a chain. Unless the game balance adds to it, Max empties the account and keeps no gas. */
function TokenAmount({ asset: { amount, free }, token, value }: TokenAmountProps) {
  const spendable = useSpendable(token);
  const transferable = spendable ? spendable.max - (amount - free) : 0n;
  const max = transferable > free ? transferable : free;
  return <AmountField label={t("Amount")} value={value} unit={token} held={spendable?.held} max={max} />;
}
