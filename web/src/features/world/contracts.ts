import { toBeHex } from "ethers";
import { FILES } from "../../../../protocol/abi/files";
import { GAME_ASSETS } from "../../../../protocol/abi/gameAssets";
import { WORLD } from "../../../../protocol/abi/world";
import { timeOf } from "../../chain/chain";
import { UserFacingError } from "../../ui/userFacingError";
import type { Site } from "../../chain/site";
import { spend } from "../../chain/spend";
import type { ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import type { Cell } from "./land/grid";

/* A host can lie about the grid and the index about a price, so each payment reads the contracts first. */

export const worldOf = (site: Site) => site.contract("World", WORLD, GAME_ASSETS);
export const assetsOf = (site: Site) => site.contract("GameAssets", GAME_ASSETS);

/** Reads a parcel's id in `GameAssets`, and its scene. */
export async function parcelOn(site: Site, { x, y }: Cell) {
  const [land, [digest, size, serial]] = await Promise.all([
    site.constant(worldOf(site), "LAND"),
    worldOf(site).read("parcelAt", [x, y]),
  ]);
  return { id: land + serial, digest, size: Number(size) };
}

/** Throws `BLOCKED` for a parcel or a work that an arbiter has blocked. */
export async function requireUnblocked(site: Site, id: bigint): Promise<void> {
  const [until, now] = await Promise.all([
    site.contract("Files", FILES).read("blockedUntil", [toBeHex(id, 32)]),
    timeOf(site.home),
  ]);
  if (until > now) throw new UserFacingError("BLOCKED", t("This content was blocked after a complaint."));
}

/** Buys one piece of a work, for at most the price that the review shows, and that a button has `shown`. */
export async function buyCreation(user: ConnectedAccount, id: bigint, name: string, shown?: bigint): Promise<void> {
  const { site } = user;
  const [, price] = await worldOf(site).read("creationOf", [id]);
  if (price === 0n)
    throw new UserFacingError("NOT_FOR_SALE", t("The creator is not selling this here. Check the marketplace."));
  if (shown !== undefined && price > shown)
    throw new UserFacingError("OFFER_CHANGED", t("This listing has changed or was sold. You were not charged."));
  await requireUnblocked(site, id);
  await spend(user, {
    ...{ label: t("Buy {name}", { name }), token: site.cos, amount: price },
    ...{ call: worldOf(site).call("buy", [id, price]), terms: { arrives: `1 × ${name}` } },
  });
}
