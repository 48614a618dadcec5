import type { WebApp } from "../../chain/webApps";
import { t } from "../../ui/language";
import { NAME_SERVICE } from "./names/nameService";

const savingsWatch = () => import("./savings/SavingsWatch");

/** Web app module for account names and savings accounts. */
export const PEOPLE_APP: WebApp = {
  contract: "Names",
  pages: {
    "/@:id": async () => (await import("./names/NamedPlayerPage")).NamedPlayerPage,
    "/market/names": async () => (await import("./names/NamesPage")).NamesPage,
    "/wallet/savings": async () => (await import("./savings/SavingsPage")).SavingsPage,
    "/wallet/savings/:id": async () => (await import("./savings/SafePage")).SafePage,
  },
  links: () => ({ market: { "/market/names": t("Names") } }),
  nameService: NAME_SERVICE,
  banner: async () => (await savingsWatch()).SavingsWatch,
  wallet: {
    balance: {
      name: t("Savings"),
      href: "/wallet/savings",
      read: async (user) => (await savingsWatch()).readSaved(user),
    },
  },
  inbox: async () => (await import("./inbox")).INBOX,
  directory: async () => (await import("./directory")).DIRECTORY,
  explorer: async () => (await import("./explorer")).EXPLORER,
};
