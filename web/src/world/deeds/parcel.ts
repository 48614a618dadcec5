import type { IndexedOrder } from "../../../../protocol/api/indexerApi";
import { ask } from "../../../../sdk/site/server";
import { requireHolder } from "../../account/holder";
import { HolderError } from "../../chain/holderError";
import type { Site } from "../../chain/site";
import { spend } from "../../chain/spend";
import { fill, sells } from "../../market/orders";
import { t } from "../../ui/language";
import type { Cell } from "../land/grid";
import type { World } from "../world";
import { parcelOn, requireUnblocked, worldOf } from "./contracts";

export const parcelName = ({ x, y }: Cell): string => t("Parcel {x}, {y}", { x, y });

/** Claims the parcel on which the visitor stands. */
export async function claim({ land }: World): Promise<string> {
  const cell = land.here.value;
  const holder = await requireHolder();
  const [{ site }, name] = [holder, parcelName(cell)];
  await spend(holder, {
    ...{ label: t("Claim this parcel"), token: site.cos, amount: await site.constant(worldOf(site), "LAND_PRICE") },
    ...{ call: worldOf(site).call("claim", [cell.x, cell.y]), terms: { arrives: name } },
  });
  return t("{name} is yours", { name });
}

/** Reads the open orders that sell an item for coins, the cheapest first. */
export async function asksOf(site: Site, id: bigint): Promise<readonly IndexedOrder[]> {
  return (await ask<IndexedOrder[]>(site.server, `/api/items/${id}/orders`)).filter((order) => sells(order, { id }));
}

/** Buys the parcel on which the visitor stands from its holder. */
export async function buyParcel({ land }: World): Promise<string> {
  const cell = land.here.value;
  const holder = await requireHolder();
  const [{ id }, name] = [await parcelOn(holder.site, cell), parcelName(cell)];
  const [[order]] = await Promise.all([asksOf(holder.site, id), requireUnblocked(holder.site, id)]);
  if (order === undefined)
    throw new HolderError("OFFER_CHANGED", t("This offer has changed, or is sold. Nothing was paid."));
  await fill(holder, order, name);
  return t("{name} is yours", { name });
}
