import type { DirectoryEntry } from "../../chain/webApps";
import { t } from "../../ui/language";

export const DIRECTORY: readonly DirectoryEntry[] = [
  {
    group: "community",
    href: "/polls",
    name: t("Secret polls"),
    line: t("Ask a group, without anyone seeing who voted how."),
    icon: "M5 20v-7M12 20V4M19 20V9",
  },
];
