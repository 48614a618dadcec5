import type { DirectoryEntry } from "../../chain/webApps";
import { t } from "../../ui/language";

export const DIRECTORY: readonly DirectoryEntry[] = [
  {
    group: "community",
    href: "/govern",
    name: t("Governance"),
    line: t("Vote on proposals with your stake."),
    icon: "M3 20h18M4 9l8-5 8 5zM6 12v5M12 12v5M18 12v5",
  },
];
