import { GAME_ASSETS } from "../../../../protocol/abi/gameAssets";
import { TOTAL_BPS } from "../../../../protocol/game/gameCall";
import { firstItems, type LeafNamed, type SequencerApi } from "../../../../sdk/layer2/sequencerApi";
import { after } from "../../../../sdk/site/layer1";
import { ServerError } from "../../../../sdk/site/server";
import { tryGift } from "../../../../sdk/site/sponsor";
import { UserFacingError } from "../../ui/userFacingError";
import { requireItemRoom } from "../../chain/depositRoom";
import { nativeTokenOf } from "../../chain/site";
import { requireGas, transact, type ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import { amountTextUp, exactText, momentText, percentText, type Amount } from "../../ui/text";
import {
  accountsOf,
  balancesIn,
  depositFee,
  requireDepositor,
  requireL2Funds,
  sendOnLayer2,
  sequencerOf,
  vaultOf,
} from "../../chain/layer2";
import { approveItems } from "../../chain/itemReviews";

const BUY_SECONDS = 120;
/** A lower bound on the gas limit of an item deposit. */
const DEPOSIT_GAS = 250_000n;
export const OFFER_SECONDS = 30 * 86_400;

type Item = LeafNamed<"Item">;
/** A layer 2 item that has a sell offer attached. */
type Offered = Item & { readonly offer: NonNullable<Item["offer"]> };

export const itemAmount = (amount: bigint, name: string): Amount => ({
  amount,
  symbol: name,
  decimals: 0,
  isItem: true,
});

const marketOf = async (api: SequencerApi, id: bigint) => (await api.marketsOf(id)).find(({ asset }) => asset === 0);

/**
 * Returns an item's open layer 2 offers that are priced in the native token and not reserved for a specific buyer,
 * cheapest first.
 * @param now The current time in Unix seconds.
 */
export async function offersOf(api: SequencerApi, id: bigint, now: number): Promise<readonly Offered[]> {
  const market = await marketOf(api, id);
  const found = market ? (await firstItems((next) => api.offersOf(id, next))).rows : [];
  const isOpen = (item: Item): item is Offered =>
    item.offer?.market === market?.index &&
    item.offer !== undefined &&
    item.offer.amount > 0n &&
    item.offer.until > now &&
    BigInt(item.offer.buyer) === 0n;
  return found.filter(isOpen).sort((a, b) => Number(a.offer.price - b.offer.price));
}

/**
 * Buys one unit of an item on layer 2 at the displayed price. If the price has changed, the purchase fails and nothing
 * is paid.
 */
export async function buy(user: ConnectedAccount, item: Offered, name: string): Promise<void> {
  const { site, address, review } = user;
  const { price } = item.offer;
  const [richest] = balancesIn(await accountsOf(site, address), 0);
  if ((richest?.amount ?? -1n) < price) await tryGift(site.server, site.network, address);
  const label = t("Buy {name}", { name });
  const nativeToken = { ...nativeTokenOf(site.home), asset: 0 };
  const balance = await requireL2Funds(user, nativeToken, price, t("buy"));
  await review({
    title: label,
    pays: { ...nativeToken, amount: price },
    arrives: `1 × ${name}`,
    when: t("Instantly, on layer 2."),
    fee: t("None"),
  });
  const now = await sequencerOf(site).leaf(item.index);
  if (balance === undefined || now?.kind !== "Item" || now.offer?.price !== price || now.offer.amount === 0n) {
    throw new UserFacingError("OFFER_CHANGED", t("This listing has changed or was sold. You were not charged."));
  }
  await sendOnLayer2(user, { label, account: balance.account }, async (client) => {
    const into = (await client.items()).leaves.find((leaf) => leaf.kind === "Item" && leaf.id === item.id)?.index;
    return client.buyItem(
      item,
      { amount: 1n, price, validUntil: await after(site.server, BUY_SECONDS) },
      balance,
      into,
    );
  });
}

/**
 * Offers one unit of an item for sale on layer 2 for 30 days, replacing any existing offer. A price of 0 only cancels
 * the existing offer.
 */
export async function offer(user: ConnectedAccount, item: Item, price: bigint, name: string): Promise<void> {
  const { site, review } = user;
  const { account } = item;
  const market = await marketOf(sequencerOf(site), item.id);
  const until = await after(site.server, OFFER_SECONDS);
  const nativeToken = nativeTokenOf(site.home);
  if (market === undefined) throw new ServerError("NO_MARKET");
  if (price > 0n) {
    const left = [market.royaltyBps, market.feeBps].reduce(
      (rest, bps) => rest - (price * BigInt(bps)) / BigInt(TOTAL_BPS),
      price,
    );
    await review({
      title: t("Sell {name} for {price}", { name, price: exactText(price, nativeToken) }),
      pays: itemAmount(1n, name),
      arrives: exactText(left, nativeToken),
      when: t("When it sells. The listing expires on {time}.", { time: momentText(until) }),
      fee: percentText(market.royaltyBps + market.feeBps),
    });
  }
  const opening = { label: t("Open a {symbol} balance", { symbol: nativeToken.symbol }), account };
  const receive = await sendOnLayer2(
    user,
    opening,
    async (client) => (await client.balance(0))?.index ?? ((await client.openBalance(0)).leaves[0] as number),
  );
  const terms = { amount: price > 0n ? 1n : 0n, price: price || (item.offer?.price ?? 1n), until };
  const label = price > 0n ? t("Sell {name}", { name }) : t("Cancel the listing of {name}", { name });
  await sendOnLayer2(user, { label, account }, (client) => client.offerItem(item, market, receive, terms));
}

/** Withdraws one unit of an item from layer 2 to the connected account's address on layer 1. */
export async function takeOut(user: ConnectedAccount, item: Item, name: string): Promise<void> {
  const { site, review, address } = user;
  const time = momentText(await after(site.server, site.network.challengeSeconds));
  const label = t("Withdraw {name} to {chain}", { name, chain: site.home.name });
  await review({
    title: label,
    pays: itemAmount(1n, name),
    to: address,
    when: t("Around {time}. This cannot be undone.", { time }),
    fee: t("You pay gas to claim it on the Wallet page."),
  });
  await sendOnLayer2(user, { label, account: item.account }, (client) => client.withdrawItem(item, 1n));
}

/** Deposits items into the user's layer 2 account that has the highest native token balance. */
export async function bringIn(user: ConnectedAccount, id: bigint, amount: bigint, name: string): Promise<void> {
  const { site, address } = user;
  const vault = vaultOf(site);
  await requireItemRoom(site, id, amount);
  await requireDepositor(user);
  const [[balance], fee, gasPrice] = await Promise.all([
    accountsOf(site, address).then((all) => balancesIn(all, 0)),
    depositFee(site),
    site.home.rpc("eth_gasPrice"),
  ]);
  await requireGas(user, site.home, fee + DEPOSIT_GAS * BigInt(gasPrice));
  const assets = site.contract("GameAssets", GAME_ASSETS);
  if (!(await assets.read("isApprovedForAll", [address, vault.address]))) {
    const approval = assets.call("setApprovalForAll", [vault.address, true]);
    await approveItems(user, t("Approve the layer 2 vault to transfer your items"), approval);
  }
  await transact(user, {
    label: t("Deposit {what}", { what: name }),
    call: vault.call("depositItems", [id, amount, address, balance?.account ?? 0], fee),
    terms: {
      pays: itemAmount(amount, name),
      fee: t("up to {amount}", { amount: amountTextUp(fee, nativeTokenOf(site.home)) }),
    },
  });
}
