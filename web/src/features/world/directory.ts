import type { DirectoryEntry } from "../../chain/webApps";
import { ICONS } from "../../ui/icons";
import { t } from "../../ui/language";

export const DIRECTORY: readonly DirectoryEntry[] = [
  {
    group: "play",
    href: "/world",
    name: t("World"),
    line: t("Walk around the town, and meet other players."),
    icon: ICONS.world,
  },
  {
    group: "play",
    href: "/market/land",
    name: t("Land"),
    line: t("Claim or buy a parcel, and build on it."),
    icon: "M3 6l6-2 6 2 6-2v14l-6 2-6-2-6 2zM9 4v14M15 6v14",
  },
  {
    group: "play",
    href: "/world/creations",
    name: t("Creations"),
    line: t("Buy and publish models, wearables and tickets."),
    icon: "M12 3l8 4v10l-8 4-8-4V7zM4 7l8 4 8-4M12 11v10",
  },
  {
    group: "network",
    href: "/files",
    name: t("Files"),
    line: t("Store public or encrypted files."),
    icon: "M3 5h7l2 3h9v11H3z",
  },
  {
    group: "community",
    href: "/complaints",
    name: t("Complaints"),
    line: t("Report content, and follow the rulings."),
    icon: "M5 21V4h14l-3 4 3 4H5",
  },
];
