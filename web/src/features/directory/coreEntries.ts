import type { DirectoryEntry } from "../../chain/webApps";
import { ICONS } from "../../ui/icons";
import { t } from "../../ui/language";

/** The entries of the "All apps" page that every network has. */
export const CORE_ENTRIES: readonly DirectoryEntry[] = [
  {
    group: "play",
    href: "/",
    name: t("All games"),
    line: t("Play a friend, a stranger or a bot."),
    icon: ICONS.play,
  },
  {
    group: "play",
    href: "/market",
    name: t("Market"),
    line: t("Buy and sell game items."),
    icon: ICONS.market,
  },
  {
    group: "money",
    href: "/wallet",
    name: t("Wallet"),
    line: t("Deposit, send and withdraw."),
    icon: ICONS.wallet,
  },
  {
    group: "money",
    href: "/earn",
    name: t("Earn"),
    line: t("Stake COS or BNB for rewards."),
    icon: ICONS.earn,
  },
  {
    group: "money",
    href: "/wallet/bridge",
    name: t("Bridge"),
    line: t("Move tokens to another chain."),
    icon: "M2 16h20M5 20V6M19 20V6M5 8q7 10 14 0",
  },
  {
    group: "community",
    href: "/friends",
    name: t("Friends"),
    line: t("Chat with friends and teams."),
    icon: "M4 5h16v11h-9l-5 4v-4H4z",
  },
  {
    group: "network",
    href: "/explorer",
    name: t("Explorer"),
    line: t("Look up games and transfers, and verify batches."),
    icon: "M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14M16 16l5 5",
  },
  {
    group: "network",
    href: "/explorer/operations",
    name: t("Status"),
    line: t("See whether everything is running."),
    icon: "M2 12h5l3-7 4 14 3-7h5",
  },
];
