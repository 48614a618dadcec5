import type { IndexedOrder } from "../../../../../protocol/api/indexerApi";
import { ask } from "../../../../../sdk/site/server";
import { requireAccount } from "../../../account/connectedAccount";
import { UserFacingError } from "../../../ui/userFacingError";
import type { Site } from "../../../chain/site";
import { spend } from "../../../chain/spend";
import { fill, sells } from "../../market/orders";
import { t } from "../../../ui/language";
import type { Cell } from "../land/grid";
import { parcelOn, requireUnblocked, worldOf } from "../contracts";

export const parcelName = ({ x, y }: Cell): string => t("Parcel {x}, {y}", { x, y });

/** Claims an unclaimed parcel for the land price in COS. */
export async function claim(cell: Cell): Promise<string> {
  const user = await requireAccount();
  const { site } = user;
  const name = parcelName(cell);
  await spend(user, {
    label: t("Claim this parcel"),
    token: site.cos,
    amount: await site.constant(worldOf(site), "LAND_PRICE"),
    call: worldOf(site).call("claim", [cell.x, cell.y]),
    terms: { arrives: name },
    verb: t("claim"),
  });
  return t("{name} is yours", { name });
}

/** Fetches the open orders that sell an item for the native token, cheapest first. */
export async function asksOf(site: Site, id: bigint): Promise<readonly IndexedOrder[]> {
  return (await ask<IndexedOrder[]>(site.server, `/api/items/${id}/orders`)).filter((order) => sells(order, { id }));
}

/** Buys a parcel by filling its owner's cheapest sell order. */
export async function buyParcel(cell: Cell): Promise<string> {
  const user = await requireAccount();
  const { id } = await parcelOn(user.site, cell);
  const name = parcelName(cell);
  const [[order]] = await Promise.all([asksOf(user.site, id), requireUnblocked(user.site, id)]);
  if (order === undefined) {
    throw new UserFacingError("OFFER_CHANGED", t("This listing has changed or was sold. You were not charged."));
  }
  await fill(user, order, name);
  return t("{name} is yours", { name });
}
