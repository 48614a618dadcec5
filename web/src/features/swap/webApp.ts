import type { WebApp } from "../../chain/webApps";
import { t } from "../../ui/language";

/** Web app module for token swaps through an external decentralized exchange. */
export const SWAP_APP: WebApp = {
  contract: "SwapRouter",
  pages: {
    "/swap": async () => (await import("./SwapPage")).SwapPage,
  },
  parentTab: "/wallet",
  links: () => ({ wallet: { "/swap": t("Swap") } }),
  directory: async () => (await import("./directory")).DIRECTORY,
  wallet: { quotePurchase: async (...wanted) => (await import("./swap")).quotePurchase(...wanted) },
  explorer: async () => (await import("./explorer")).EXPLORER,
};
