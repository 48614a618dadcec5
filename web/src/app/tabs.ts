import type { WebApp } from "../chain/webApps";
import { t } from "../ui/language";

type Tab = NonNullable<WebApp["tab"]>;

const PLAY: Tab = { href: "/", name: t("Play"), icon: "play" };
const OTHER_TABS: readonly Tab[] = [
  { href: "/market", name: t("Market"), icon: "market" },
  { href: "/earn", name: t("Earn"), icon: "earn" },
  { href: "/wallet", name: t("Wallet"), icon: "wallet" },
];

const sectionOf = (path: string): string => `/${path.split("/")[1]}`;

/** Returns the tabs of the main navigation, for a network with the given applications. */
export const mainTabs = (apps: readonly WebApp[]): readonly Tab[] => [
  PLAY,
  ...apps.flatMap(({ tab }) => tab ?? []),
  ...OTHER_TABS,
];

/** Returns the `href` of the main tab to highlight on a page. It matches no tab if the page belongs to none. */
export function currentTab(apps: readonly WebApp[], path: string): string {
  const section = sectionOf(path);
  if (/^\/(play|table|i$)/.test(section)) return PLAY.href;
  if (OTHER_TABS.some(({ href }) => href === section)) return section;
  const owner = apps.find(({ pages = {} }) => Object.keys(pages).map(sectionOf).includes(section));
  return owner?.tab?.href ?? owner?.parentTab ?? section;
}
