import type { BridgedItems, SentItem } from "../../../../protocol/apps/items/itemBridgeApi";

declare module "../../entities" {
  interface Entities {
    /** An item balance on a remote chain, keyed by holder, item ID and chain ID. */
    bridged: BridgedItems["held"][number];
    /** An item bridge transfer, keyed by sender and event key. */
    sentItem: SentItem;
  }
}
