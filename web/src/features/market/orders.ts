import { ZeroAddress } from "ethers";
import type { IndexedOrder } from "../../../../protocol/api/indexerApi";
import { SIDE, writeOrderFile, marketOrderOf } from "../../../../protocol/game/marketOrder";
import { MarketClient } from "../../../../sdk/market/marketClient";
import { after } from "../../../../sdk/site/layer1";
import { ask } from "../../../../sdk/site/server";
import { callOn, isContract } from "../../chain/chain";
import { UserFacingError, reworded } from "../../ui/userFacingError";
import { nativeTokenOf } from "../../chain/site";
import { transact, type ConnectedAccount } from "../../chain/transact";
import { signTyped } from "../../chain/wallet";
import { t } from "../../ui/language";
import { exactText, momentText } from "../../ui/text";
import type { CatalogueItem } from "./catalogue";
import { OFFER_SECONDS, itemAmount } from "./trade";
import { approveItems, purchaseTerms } from "../../chain/itemReviews";

const marketOf = ({ site }: ConnectedAccount) => site.client(MarketClient);

/**
 * Returns true if an order sells this item for the native token. The order is reported by the indexer and not verified.
 */
export const sells = ({ order }: IndexedOrder, { id }: Pick<CatalogueItem, "id">): boolean =>
  order.side === SIDE.ask && order.id === `${id}` && order.token === ZeroAddress;

/** Fills a layer 1 sell order for one unit of an item, at the order's price. */
export async function fill(user: ConnectedAccount, { order, signature }: IndexedOrder, name: string): Promise<void> {
  const agreed = { side: "ask", id: BigInt(order.id), unitPrice: BigInt(order.unitPrice) } as const;
  await transact(user, {
    label: t("Buy {name}", { name }),
    verb: t("buy"),
    call: callOn(user.site.home, await marketOf(user).fill({ order: marketOrderOf(order), signature }, 1n, agreed)),
    terms: purchaseTerms(name, order.maker),
  });
}

/** Signs a layer 1 sell order for one unit of an item, valid for 30 days, and submits it to the indexer. */
export async function list(
  user: ConnectedAccount,
  { id, name }: Pick<CatalogueItem, "id" | "name">,
  unitPrice: bigint,
): Promise<void> {
  const { site, address: maker, review } = user;
  const market = marketOf(user);
  if (await isContract(site.home, maker)) {
    throw new UserFacingError(
      "NO_KEY",
      t("Smart contract accounts, such as a Safe, cannot create listings on this site."),
    );
  }
  const now = await after(site.server, 0);
  const expiry = now + BigInt(OFFER_SECONDS);
  const order = await market.createOrder({ side: "ask", maker, id, amount: 1n, unitPrice, expiry }, now).catch(
    reworded({
      INVALID_ORDER: t("You cannot sell this item right now. Check that you own it and that it is not equipped."),
    }),
  );
  const [approval, { proceeds }] = await Promise.all([market.fund(order), market.proceeds(order)]);
  if (approval !== undefined) {
    await approveItems(user, t("Approve the marketplace to transfer your items"), callOn(site.home, approval));
  }
  const fee = unitPrice - proceeds;
  const nativeToken = nativeTokenOf(site.home);
  await review({
    title: t("Sell {name} for {price}", { name, price: exactText(unitPrice, nativeToken) }),
    pays: itemAmount(1n, name),
    arrives: exactText(proceeds, nativeToken),
    fee: exactText(fee, nativeToken),
    when: t("When it sells. The listing expires on {time}. Withdraw the proceeds from the Wallet page.", {
      time: momentText(expiry),
    }),
  });
  const signature = await signTyped(user, site.home, market.typedData(order));
  await ask(
    site.server,
    "/api/orders",
    JSON.parse(writeOrderFile({ venue: market.venue, order, signature })) as object,
  );
}

/**
 * Cancels an order on-chain. This is necessary because anyone who has seen the signed order could otherwise still fill
 * it.
 */
export async function cancel(user: ConnectedAccount, { order }: IndexedOrder, name: string): Promise<void> {
  const label = t("Cancel the listing of {name}", { name });
  const price = exactText(BigInt(order.unitPrice), nativeTokenOf(user.site.home));
  const terms = { amount: t("{items} at {price} each", { items: `${order.amount} × ${name}`, price }) };
  await transact(user, { label, call: callOn(user.site.home, marketOf(user).cancel(marketOrderOf(order))), terms });
}
