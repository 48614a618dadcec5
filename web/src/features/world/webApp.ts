import type { WebApp } from "../../chain/webApps";
import { t } from "../../ui/language";

const creations = () => import("./creations/CreationsPage");

/** Web app module for the 3D world, including land, file storage and complaints. */
export const WORLD_APP: WebApp = {
  contract: "World",
  pages: {
    "/world": async () => (await import("./WorldPage")).WorldPage,
    "/world/creations": async () => (await creations()).CreationsPage,
    "/market/land": async () => (await import("./actions/LandPage")).LandPage,
    "/market/wearables": async () => (await creations()).WearablesPage,
    "/world/publish": async () => (await import("./creations/PublishPage")).PublishPage,
    "/files": async () => (await import("./files/FilesPage")).FilesPage,
    "/complaints": async () => (await import("./complaints/ComplaintsPage")).ComplaintsPage,
    "/complaints/:id": async () => (await import("./complaints/ComplaintPage")).ComplaintPage,
  },
  tab: { href: "/world", name: t("World"), icon: "world" },
  links: () => ({ market: { "/market/land": t("Land"), "/market/wearables": t("Wearables") } }),
  tableBackdrop: ({ pathname, search }) =>
    pathname === "/world" ? `/world?at=${new URLSearchParams(search).get("at") ?? "0,0"}` : undefined,
  directory: async () => (await import("./directory")).DIRECTORY,
  explorer: async () => (await import("./explorer")).EXPLORER,
};
