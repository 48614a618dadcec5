import type { WebApp } from "../../chain/webApps";
import { t } from "../../ui/language";

const bridgedItems = () => import("./bridgedItems");

/** Web app module for bridging game items. */
export const ITEMS_APP: WebApp = {
  contract: "ItemLockbox",
  wallet: {
    pending: { name: t("The item bridge"), read: async (user) => (await bridgedItems()).itemsInTransit(user) },
    remoteItems: {
      contractOn: ({ optional }) => optional?.BridgedItems,
      idsOf: async (site, account) => (await bridgedItems()).bridgedItemIds(site, account),
      bridgeForm: async () => (await import("./ItemForm")).ItemForm,
    },
  },
  itemTransferDecoder: async () => (await import("./decodeTransfer")).decodeTransfer,
  explorer: async () => (await import("./explorer")).EXPLORER,
};
