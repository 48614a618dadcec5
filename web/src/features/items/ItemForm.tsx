import { useSignal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import type { AccountProps } from "../../account/AccountFrame";
import { UserFacingError } from "../../ui/userFacingError";
import { payingTo } from "../../chain/receiver";
import { nativeTokenOf } from "../../chain/site";
import { requireBalance } from "../../chain/transact";
import { AccountField, useTypedAccount } from "../../account/AccountField";
import { useCachedQuery } from "../../chain/queries";
import { AmountField, SelectField, Terms } from "../../ui/fields";
import { t } from "../../ui/language";
import { Age, Empty, Skeleton } from "../../ui/parts";
import { amountTextUp } from "../../ui/text";
import { readAmount } from "../../ui/typedAmount";
import { ActionForm } from "../../chain/useAction";
import { itemsOf, type ItemBalance } from "../wallet/assets";
import { bridgeItem, itemFee } from "./itemBridgeTransfer";
import type { ItemRoute } from "../../chain/webApps";

type ItemProps = AccountProps & { readonly route: ItemRoute };

/** Form for bridging game items to another chain. */
export function ItemForm({ user, route }: ItemProps) {
  const { site, address } = user;
  const { from, to } = route;
  const read = () => Promise.all([itemsOf(site, from, address), itemFee(route)]);
  const query = useCachedQuery(`items ${from.name} ${to.name} ${address}`, read, { topics: [address] });
  const [found, fee = 0n] = query.value ?? [];
  const items = found?.rows.filter(({ free }) => free > 0n) ?? [];
  return (
    <>
      {found === undefined && query.failure === undefined && <Skeleton />}
      {items.length > 0 && <Choice user={user} route={route} items={items} fee={fee} />}
      {found?.isComplete && items.length === 0 && (
        <Empty text={t("You have no items on {name} that can be bridged.", { name: from.name })}>
          {from === site.home && <a href="/market">{t("Withdraw items from layer 2 on the Market page")}</a>}
        </Empty>
      )}
      {found?.isComplete === false && (
        <p class="note">{t("The indexer’s data is incomplete, so some of your assets may be missing.")}</p>
      )}
      <Age of={query} source={from.name} />
      <p class="verdict muted">
        {from === site.home &&
          `${t("Soulbound and equipped items cannot be bridged. Games cannot use an item until you bridge it back.")} `}
        {t("If the transfer fails, you can reclaim your item on the Wallet page. The fee is not refunded.")}
      </p>
    </>
  );
}

function Choice({
  user,
  route,
  items,
  fee,
}: ItemProps & { readonly items: readonly ItemBalance[]; readonly fee: bigint }) {
  const go = useLocation().route;
  const chosen = useSignal(items[0]?.id ?? "");
  const typed = useSignal("1");
  const receiver = useTypedAccount(user.site, user.address);
  // If the selected item is no longer held, do not select another one automatically.
  const item = items.find(({ id }) => id === chosen.value);
  const action = async (): Promise<void> => {
    if (item === undefined) throw new UserFacingError("NO_ITEM", t("Choose an item."));
    const amount = readAmount(typed.value, item);
    const account = await receiver.resolve();
    requireBalance(item.free, amount, item, route.from.name);
    await bridgeItem(payingTo(user, account), {
      ...route,
      receiver: account.address,
      id: BigInt(item.id),
      amount,
      fee,
    });
    if (location.pathname.startsWith("/wallet/bridge")) go("/wallet");
  };
  const chain = route.to.name;
  return (
    <ActionForm look="primary" label={t("Send to {chain}", { chain })} action={action}>
      <SelectField label={t("Item")} value={chosen} options={items.map(({ id, symbol }) => [id, symbol])} />
      <AmountField label={t("Amount")} value={typed} unit={{ symbol: "", decimals: 0 }} held={item?.free} />
      <AccountField label={t("Recipient on {chain}", { chain })} of={receiver} />
      <Terms of={{ [t("Fee (excl. gas)")]: amountTextUp(fee, nativeTokenOf(route.from)) }} />
    </ActionForm>
  );
}
