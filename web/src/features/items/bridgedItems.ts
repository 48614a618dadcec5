import type { BridgedItems } from "../../../../protocol/apps/items/itemBridgeApi";
import { askLists } from "../../chain/events";
import type { Site } from "../../chain/site";

/** Asks the index for an account's items on other chains. */
export async function bridgedItemsOf({ server, home }: Site, account: string): Promise<BridgedItems> {
  const none = { held: [], sent: [], isComplete: !home.optional?.ItemLockbox };
  return none.isComplete
    ? none
    : askLists<BridgedItems>({ server }, `/api/bridged-items?account=${account}`).catch(() => none);
}
