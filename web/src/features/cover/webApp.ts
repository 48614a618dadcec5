import type { WebApp } from "../../chain/webApps";
import { t } from "../../ui/language";

/** Mutual cover: clubs whose members share each other's losses. */
export const COVER_APP: WebApp = {
  contract: "Mutual",
  pages: {
    "/cover": async () => (await import("./ClubsPage")).ClubsPage,
    "/cover/new": async () => (await import("./NewClubPage")).NewClubPage,
    "/cover/:id": async () => (await import("./ClubPage")).ClubPage,
  },
  parentTab: "/earn",
  links: () => ({ earn: { "/cover": t("Cover") } }),
  inbox: async () => (await import("./inbox")).INBOX,
  directory: async () => (await import("./directory")).DIRECTORY,
  explorer: async () => (await import("./explorer")).EXPLORER,
};
