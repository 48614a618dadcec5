import { toBeHex } from "ethers";
import { FILES } from "../../../../protocol/abi/files";
import { GAME_ASSETS } from "../../../../protocol/abi/gameAssets";
import { WORLD } from "../../../../protocol/abi/world";
import { timeOf } from "../../chain/chain";
import { UserFacingError } from "../../ui/userFacingError";
import { purchaseTerms } from "../../chain/itemReviews";
import type { Site } from "../../chain/site";
import { spend } from "../../chain/spend";
import type { ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import type { Cell } from "./land/grid";

/*
 * A file server can misreport the parcel grid, and the indexer can misreport a price. Every payment therefore reads the
 * contracts first.
 */

export const worldOf = (site: Site) => site.contract("World", WORLD, GAME_ASSETS);
export const assetsOf = (site: Site) => site.contract("GameAssets", GAME_ASSETS);

/** Reads a parcel's token ID in `GameAssets`, and the digest and size of its scene file. */
export async function parcelOn(site: Site, { x, y }: Cell) {
  const [land, [digest, size, serial]] = await Promise.all([
    site.constant(worldOf(site), "LAND"),
    worldOf(site).read("parcelAt", [x, y]),
  ]);
  return { id: land + serial, digest, size: Number(size) };
}

/** Throws `BLOCKED` if the arbiter has blocked the given parcel or creation. */
export async function requireUnblocked(site: Site, id: bigint): Promise<void> {
  const [until, now] = await Promise.all([
    site.contract("Files", FILES).read("blockedUntil", [toBeHex(id, 32)]),
    timeOf(site.home),
  ]);
  if (until > now) throw new UserFacingError("BLOCKED", t("This content was blocked after a complaint."));
}

/**
 * Buys one unit of a creation, paying no more than the price in the transaction review.
 * @param shown The price that was displayed on the buy button, if any. The purchase is rejected if the on-chain price
 * is higher.
 */
export async function buyCreation(user: ConnectedAccount, id: bigint, name: string, shown?: bigint): Promise<void> {
  const { site } = user;
  const [creator, price] = await worldOf(site).read("creationOf", [id]);
  if (price === 0n) {
    throw new UserFacingError("NOT_FOR_SALE", t("The creator is not selling this here. Check the marketplace."));
  }
  if (shown !== undefined && price > shown) {
    throw new UserFacingError("OFFER_CHANGED", t("This listing has changed or was sold. You were not charged."));
  }
  await requireUnblocked(site, id);
  await spend(user, {
    label: t("Buy {name}", { name }),
    token: site.cos,
    amount: price,
    call: worldOf(site).call("buy", [id, price]),
    terms: purchaseTerms(name, creator),
  });
}
