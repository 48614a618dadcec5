import type { DirectoryEntry } from "../../chain/webApps";
import { t } from "../../ui/language";

export const DIRECTORY: readonly DirectoryEntry[] = [
  {
    group: "community",
    href: "/cover",
    name: t("Mutual cover"),
    line: t("Share losses with people you trust."),
    icon: "M3 12a9 8 0 0 1 18 0zM12 12v6a2 2 0 0 0 4 0",
  },
];
