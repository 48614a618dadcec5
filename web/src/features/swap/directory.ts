import type { DirectoryEntry } from "../../chain/webApps";
import { ICONS } from "../../ui/icons";
import { t } from "../../ui/language";

export const DIRECTORY: readonly DirectoryEntry[] = [
  {
    group: "money",
    href: "/swap",
    name: t("Swap"),
    line: t("Trade one token for another."),
    icon: ICONS.swap,
  },
];
