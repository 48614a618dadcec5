import type { BridgedItems } from "../../../../protocol/apps/items/itemBridgeApi";
import { askLists, type Found } from "../../chain/events";
import type { Site } from "../../chain/site";
import type { Position } from "../../chain/position";
import type { ConnectedAccount } from "../../chain/transact";

/** Fetches from the indexer the items that an account has bridged or holds on remote chains. */
async function bridgedItemsOf({ server, home }: Site, account: string): Promise<BridgedItems> {
  const none = { held: [], sent: [], isComplete: !home.optional?.ItemLockbox };
  return none.isComplete
    ? none
    : askLists<BridgedItems>({ server }, `/api/bridged-items?account=${account}`).catch(() => none);
}

/**
 * Lists the IDs of items that an account may hold on a remote chain. Items that the account bridged itself come first,
 * so unsolicited transfers cannot push them out of the list.
 */
export async function bridgedItemIds(site: Site, account: string): Promise<Found<string>> {
  const { sent, held, isComplete } = await bridgedItemsOf(site, account);
  return { rows: [...new Set([...sent, ...held].map(({ id }) => id))], isComplete };
}

/**
 * Reads the status of the connected account's item bridge transfers. The code for this is loaded only if the account
 * has made such a transfer.
 */
export async function itemsInTransit(user: ConnectedAccount): Promise<readonly Position[]> {
  const { site, address, journal } = user;
  const { sent } = await bridgedItemsOf(site, address);
  const ends = site.chains.map(({ optional }) => optional?.ItemLockbox ?? optional?.BridgedItems);
  if (sent.length === 0 && !journal.entries().some(({ to = "" }) => ends.includes(to))) return [];
  return (await import("./itemBridgeTransfer")).itemBridgeTransfersOf(user, sent);
}
