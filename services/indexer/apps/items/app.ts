import { BRIDGED_ITEMS, type BridgedItemsAbi } from "../../../../protocol/abi/bridgedItems";
import { ITEM_LOCKBOX, type ItemLockboxAbi } from "../../../../protocol/abi/itemLockbox";
import type { IndexerApp, Naming } from "../../app";
import "./entities";
import { ITEM_BRIDGE_HANDLERS } from "./itemBridgeHandlers";
import { ITEM_BRIDGE_ROUTES } from "./itemBridgeRoutes";

export const ITEMS_APP: IndexerApp = {
  name: "items",
  contracts: {
    ItemLockbox: {
      abi: ITEM_LOCKBOX,
      handlers: ITEM_BRIDGE_HANDLERS,
      naming: { id: "item", itemId: "item" } satisfies Naming<ItemLockboxAbi>,
    },
    BridgedItems: {
      abi: BRIDGED_ITEMS,
      handlers: ITEM_BRIDGE_HANDLERS,
      naming: { id: "item", ids: "item", itemId: "item" } satisfies Naming<BridgedItemsAbi>,
    },
  },
  routes: ITEM_BRIDGE_ROUTES,
};
