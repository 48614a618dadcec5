import type { LoadPage, WebApp } from "../chain/webApps";
import { explorerPage } from "../features/explorer/explorerPage";
import { APPS } from "./apps";

const market = async () => (await import("../features/market/MarketPage")).MarketPage;
const earn = () => import("../features/earn/EarnPage");
const batches = () => import("../features/explorer/pages/BatchPages");
const things = () => import("../features/explorer/pages/ThingPages");

const CORE_PAGES: Readonly<Record<string, LoadPage>> = {
  "/play/:id": async () => (await import("../features/play/pages/GamePage")).GamePage,
  "/table/:id": async () => (await import("../features/play/TablePage")).TablePage,
  "/i/:id": async () => (await import("../features/play/invitations/InvitationPage")).InvitationPage,
  "/players/:id": async () => (await import("../features/play/pages/PlayerPage")).PlayerPage,
  "/apps": async () => (await import("../features/directory/AppsPage")).AppsPage,
  "/help": async () => (await import("../features/directory/HelpPage")).HelpPage,
  "/inbox": async () => (await import("../features/inbox/InboxPage")).InboxPage,
  "/market": market,
  "/market/:id": market,
  "/earn": async () => (await earn()).CosStakingPage,
  "/earn/nodes": async () => (await earn()).NodesPage,
  "/earn/validators": async () => (await earn()).DelegatePage,
  "/wallet": async () => (await import("../features/wallet/WalletPage")).WalletPage,
  "/wallet/add": async () => (await import("../features/wallet/AddPage")).AddPage,
  "/wallet/send": async () => (await import("../features/wallet/SendPage")).SendPage,
  "/wallet/bridge": async () => (await import("../features/wallet/bridge/BridgePage")).BridgePage,
  "/wallet/cash-out": async () => (await import("../features/wallet/WithdrawPage")).WithdrawPage,
  "/friends": async () => (await import("../features/friends/FriendsPage")).FriendsPage,
  "/friends/:id": async () => (await import("../features/friends/ConversationPage")).ConversationPage,
  "/account": async () => (await import("../features/settings/AccountPage")).AccountPage,
  "/account/grant": async () => (await import("../account/GrantPage")).GrantPage,
  "/account/logins": async () => (await import("../features/login/LoginsPage")).LoginsPage,
  "/login": async () => (await import("../features/login/PortalPage")).PortalPage,
  "/login/back": async () => (await import("../features/login/ReturnPage")).ReturnPage,
  "/components": async () => (await import("./ComponentsPage")).ComponentsPage,
  "/explorer": explorerPage(async () => (await import("../features/explorer/pages/MessagesPage")).MessagesPage),
  "/explorer/messages/:id": explorerPage(
    async () => (await import("../features/explorer/pages/MessagePage")).MessagePage,
  ),
  "/explorer/batches": explorerPage(async () => (await batches()).BatchesPage),
  "/explorer/batches/:id": explorerPage(async () => (await batches()).BatchPage),
  "/explorer/tokens": explorerPage(async () => (await import("../features/explorer/pages/TokensPage")).TokensPage),
  "/explorer/validators": explorerPage(
    async () => (await import("../features/explorer/pages/ValidatorsPage")).ValidatorsPage,
  ),
  "/explorer/slashings/:id": explorerPage(
    async () => (await import("../features/explorer/pages/SlashingPage")).SlashingPage,
  ),
  "/explorer/roles": explorerPage(async () => (await import("../features/explorer/pages/RolesPage")).RolesPage),
  "/explorer/operations": explorerPage(
    async () => (await import("../features/explorer/pages/OperationsPage")).OperationsPage,
  ),
  "/explorer/api": explorerPage(async () => (await import("../features/explorer/pages/ApiPage")).ApiPage),
  "/explorer/sessions/:id": explorerPage(
    async () => (await import("../features/explorer/pages/SessionPage")).SessionPage,
  ),
  "/explorer/search": explorerPage(async () => (await things()).SearchPage),
  "/explorer/transactions/:id": explorerPage(async () => (await things()).TransactionPage),
  "/explorer/addresses/:id": explorerPage(async () => (await things()).AddressPage),
  "/explorer/leaves/:id": explorerPage(async () => (await things()).LeafPage),
  "/explorer/items/:id": explorerPage(async () => (await things()).ItemPage),
  "/explorer/tables/:id": explorerPage(async () => (await things()).TablePage),
};

export interface PageRoute {
  /** The page's path, in which `:id` stands for its parameter. */
  readonly pattern: string;
  readonly load: LoadPage;
  /** The optional application that the page belongs to, if any. */
  readonly app?: WebApp;
}

/**
 * All pages except the home page. The first match wins, so an application can add a page below a core path such as
 * `/market/:id`. The build writes these paths to a list, and the web server serves the app only at those paths.
 */
export const ROUTES: readonly PageRoute[] = [
  ...APPS.flatMap((app) => Object.entries(app.pages ?? {}).map(([pattern, load]) => ({ pattern, load, app }))),
  ...Object.entries(CORE_PAGES).map(([pattern, load]) => ({ pattern, load })),
];
