import type { BridgedItems } from "../../../../protocol/apps/items/itemBridgeApi";
import { askLists, type Found } from "../../chain/events";
import type { Site } from "../../chain/site";
import type { Position } from "../../chain/position";
import type { ConnectedAccount } from "../../chain/transact";

/** Asks the index for an account's items on other chains. */
async function bridgedItemsOf({ server, home }: Site, account: string): Promise<BridgedItems> {
  const none = { held: [], sent: [], isComplete: !home.optional?.ItemLockbox };
  return none.isComplete
    ? none
    : askLists<BridgedItems>({ server }, `/api/bridged-items?account=${account}`).catch(() => none);
}

/** Lists ids that an account may have on another chain. Strangers' gifts cannot push out those that it has sent itself. */
export async function bridgedItemIds(site: Site, account: string): Promise<Found<string>> {
  const { sent, held, isComplete } = await bridgedItemsOf(site, account);
  return { rows: [...new Set([...sent, ...held].map(({ id }) => id))], isComplete };
}

/** Reads the holder's transfers of items. Their code is loaded only for somebody who has made some. */
export async function itemsInTransit(user: ConnectedAccount): Promise<readonly Position[]> {
  const { site, address, journal } = user;
  const { sent } = await bridgedItemsOf(site, address);
  const ends = site.chains.map(({ optional }) => optional?.ItemLockbox ?? optional?.BridgedItems);
  if (sent.length === 0 && !journal.entries().some(({ to }) => ends.includes(to))) return [];
  return (await import("./itemBridgeTransfer")).itemBridgeTransfersOf(user, sent);
}
