import type { WebApp } from "../../chain/webApps";
import { t } from "../../ui/language";

const shop = () => import("./ShopPage");

/** Web app module for shop bills and the rewards for paying them. */
export const MINING_APP: WebApp = {
  contract: "ConsumptionMining",
  pages: {
    "/pay": async () => (await shop()).ShopPage,
    "/pay/bill": async () => (await shop()).BillPage,
    "/pay/mining": async () => (await import("./MiningPage")).MiningPage,
    "/pay/:id": async () => (await import("./PayPage")).PayPage,
  },
  parentTab: "/wallet",
  links: () => ({ wallet: { "/pay": t("Pay") } }),
  directory: async () => (await import("./directory")).DIRECTORY,
  explorer: async () => (await import("./explorer")).EXPLORER,
};
