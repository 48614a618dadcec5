import type { DirectoryEntry } from "../../chain/webApps";
import { t } from "../../ui/language";

export const DIRECTORY: readonly DirectoryEntry[] = [
  {
    group: "community",
    href: "/market/names",
    name: t("Names"),
    line: t("Choose your own name, and get paid with it."),
    icon: "M3 4h9l9 9-8 8-10-9zM8 9h.1",
  },
  {
    group: "money",
    href: "/wallet/savings",
    name: t("Savings"),
    line: t("Protect funds with a daily limit and recovery partners."),
    icon: "M12 3l8 3v6q0 6-8 9-8-3-8-9V6z",
  },
];
