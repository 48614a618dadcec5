import type { DirectoryEntry } from "../../chain/webApps";
import { t } from "../../ui/language";

export const DIRECTORY: readonly DirectoryEntry[] = [
  {
    group: "money",
    href: "/pay",
    name: t("Payments"),
    line: t("Bill customers, and earn rewards when you pay."),
    icon: "M6 3h12v18l-3-2-3 2-3-2-3 2zM9 8h6M9 12h6",
  },
];
