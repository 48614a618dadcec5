import { ZeroAddress, randomBytes, toBigInt } from "ethers";
import { GAME_ASSETS } from "../../../../protocol/abi/gameAssets";
import { MARKETPLACE } from "../../../../protocol/abi/marketplace";
import type { IndexedOrder } from "../../../../protocol/api/indexerApi";
import { TOTAL_BPS } from "../../../../protocol/game/gameCall";
import { ORDER_TYPES, SIDE, marketDomain, writeOrderFile, marketOrderOf } from "../../../../protocol/game/marketOrder";
import { after } from "../../../../sdk/site/layer1";
import { ask } from "../../../../sdk/site/server";
import { isContract } from "../../chain/chain";
import { UserFacingError } from "../../ui/userFacingError";
import { nativeTokenOf } from "../../chain/site";
import { transact, type ConnectedAccount } from "../../chain/transact";
import { signTyped } from "../../chain/wallet";
import { t } from "../../ui/language";
import { exactText, momentText } from "../../ui/text";
import type { CatalogueItem } from "./catalogue";
import { OFFER_SECONDS, approveItems } from "./trade";

const marketOf = ({ site }: ConnectedAccount) => site.contract("Marketplace", MARKETPLACE);

/** True if an order, which is the index's word, sells this item for coins. */
export const sells = ({ order }: IndexedOrder, { id }: Pick<CatalogueItem, "id">): boolean =>
  order.side === SIDE.ask && order.id === `${id}` && order.token === ZeroAddress;

/** Buys one piece on layer 1, at the price that the order has. */
export async function fill(user: ConnectedAccount, { order, signature }: IndexedOrder, name: string): Promise<void> {
  await transact(user, {
    label: t("Buy {name}", { name }),
    call: marketOf(user).call("fill", [marketOrderOf(order), signature, 1], BigInt(order.unitPrice)),
    terms: { arrives: `1 × ${name}` },
  });
}

/** Signs an order for one piece on layer 1, for thirty days, and hands it to the index. */
export async function list(
  user: ConnectedAccount,
  { id, name }: Pick<CatalogueItem, "id" | "name">,
  unitPrice: bigint,
): Promise<void> {
  const [{ site, address: maker, review }, market] = [user, marketOf(user)];
  if (await isContract(site.home, maker))
    throw new UserFacingError("NO_KEY", t("This site shows no signed offers of contract accounts, such as a Safe."));
  await approveItems(user, market.address, t("Let the market deliver the items that you sell"));
  const [maxFeeBps, counter, [, royalty], expiry] = await Promise.all([
    market.read("feeBps", []),
    market.read("counterOf", [maker]),
    site.contract("GameAssets", GAME_ASSETS).read("royaltyInfo", [id, unitPrice]),
    after(site.server, OFFER_SECONDS),
  ]);
  const [fee, nativeToken] = [royalty + (unitPrice * maxFeeBps) / BigInt(TOTAL_BPS), nativeTokenOf(site.home)];
  await review({
    title: t("Sell {name} for {price}", { name, price: exactText(unitPrice, nativeToken) }),
    ...{ leaves: `1 × ${name}`, arrives: exactText(unitPrice - fee, nativeToken), fee: exactText(fee, nativeToken) },
    when: t("Once somebody buys it, until {time}. You collect the coins in your wallet.", { time: momentText(expiry) }),
  });
  const venue = { chainId: BigInt(site.home.chainId), market: market.address };
  const order = {
    ...{ side: SIDE.ask, maker, taker: ZeroAddress, id, amount: 1n, token: ZeroAddress, unitPrice },
    ...{ maxFeeBps, expiry, salt: toBigInt(randomBytes(8)), counter },
  };
  const signature = await signTyped(user, site.home, {
    domain: marketDomain(venue),
    types: ORDER_TYPES,
    message: order,
  });
  await ask(site.server, "/api/orders", JSON.parse(writeOrderFile({ venue, order, signature })) as object);
}

/** Voids an order on the chain: whoever has read it could fill it otherwise. */
export async function cancel(user: ConnectedAccount, { order }: IndexedOrder, label: string): Promise<void> {
  await transact(user, { label, call: marketOf(user).call("cancel", [[marketOrderOf(order)]]) });
}
