import type { DirectoryEntry } from "../../chain/webApps";
import { t } from "../../ui/language";

export const DIRECTORY: readonly DirectoryEntry[] = [
  {
    group: "network",
    href: "/attestations",
    name: t("Attestations"),
    line: t("Sign a statement or timestamp a file."),
    icon: "M6 3h9l4 4v14H6zM9 14l2 2 5-5",
  },
];
