import type { ComponentType } from "preact";

/** The parameter of a page's path; empty if it has none. */
interface PageProps {
  readonly id: string;
}

type Load = () => Promise<ComponentType<PageProps>>;

const explorer =
  (load: Load): Load =>
  async () => {
    const [{ inExplorer }, Page] = await Promise.all([import("../features/explorer/ExplorerFrame"), load()]);
    return inExplorer(Page);
  };
const market = async () => (await import("../features/market/MarketPage")).MarketPage;
const earn = () => import("../features/earn/EarnPage");
const shop = () => import("../features/mining/ShopPage");
const batches = () => import("../features/explorer/pages/BatchPages");
const attestations = explorer(async () => (await import("../features/eas/AttestationsPage")).AttestationsPage);
const things = () => import("../features/explorer/pages/ThingPages");

/** All pages but the first one, by their paths. The build lists the paths for the server, which serves no others. */
export const ROUTES: Readonly<Record<string, Load>> = {
  "/play/:id": async () => (await import("../features/play/pages/GamePage")).GamePage,
  "/table/:id": async () => (await import("../features/play/table/TablePage")).TablePage,
  "/players/:id": async () => (await import("../features/play/pages/PlayerPage")).PlayerPage,
  "/@:id": async () => (await import("../features/people/names/NamedPlayerPage")).NamedPlayerPage,
  "/world": async () => (await import("../features/world/WorldPage")).WorldPage,
  "/world/creations": async () => (await import("../features/world/creations/CreationsPage")).CreationsPage,
  "/world/publish": async () => (await import("../features/world/creations/PublishPage")).PublishPage,
  "/market": market,
  "/market/names": async () => (await import("../features/people/names/NamesPage")).NamesPage,
  "/market/:id": market,
  "/earn": async () => (await earn()).PledgePage,
  "/earn/nodes": async () => (await earn()).NodesPage,
  "/earn/validators": async () => (await earn()).DelegatePage,
  "/cover": async () => (await import("../features/cover/ClubsPage")).ClubsPage,
  "/cover/new": async () => (await import("../features/cover/NewClubPage")).NewClubPage,
  "/cover/:id": async () => (await import("../features/cover/ClubPage")).ClubPage,
  "/govern": async () => (await import("../features/governance/GovernPage")).GovernPage,
  "/govern/parameters": async () => (await import("../features/governance/ParametersPage")).ParametersPage,
  "/govern/grants": async () => (await import("../features/governance/GrantsPage")).GrantsPage,
  "/govern/propose": async () => (await import("../features/governance/ProposePage")).ProposePage,
  "/govern/:id": async () => (await import("../features/governance/ProposalPage")).ProposalPage,
  "/wallet": async () => (await import("../features/wallet/WalletPage")).WalletPage,
  "/wallet/add": async () => (await import("../features/wallet/AddPage")).AddPage,
  "/wallet/send": async () => (await import("../features/wallet/SendPage")).SendPage,
  "/wallet/bridge": async () => (await import("../features/wallet/bridge/BridgePage")).BridgePage,
  "/swap": async () => (await import("../features/swap/SwapPage")).SwapPage,
  "/pay": async () => (await shop()).ShopPage,
  "/pay/bill": async () => (await shop()).BillPage,
  "/pay/mining": async () => (await import("../features/mining/MiningPage")).MiningPage,
  "/pay/:id": async () => (await import("../features/mining/PayPage")).PayPage,
  "/wallet/cash-out": async () => (await import("../features/wallet/CashOutPage")).CashOutPage,
  "/wallet/savings": async () => (await import("../features/people/savings/SavingsPage")).SavingsPage,
  "/wallet/savings/:id": async () => (await import("../features/people/savings/SafePage")).SafePage,
  "/files": async () => (await import("../features/world/files/FilesPage")).FilesPage,
  "/friends": async () => (await import("../features/friends/FriendsPage")).FriendsPage,
  "/friends/:id": async () => (await import("../features/friends/ConversationPage")).ConversationPage,
  "/polls": async () => (await import("../features/polls/PollsPage")).PollsPage,
  "/polls/new": async () => (await import("../features/polls/NewPollPage")).NewPollPage,
  "/polls/:id": async () => (await import("../features/polls/PollPage")).PollPage,
  "/account": async () => (await import("../features/settings/AccountPage")).AccountPage,
  "/account/grant": async () => (await import("../account/GrantPage")).GrantPage,
  "/account/logins": async () => (await import("../features/login/LoginsPage")).LoginsPage,
  "/login": async () => (await import("../features/login/PortalPage")).PortalPage,
  "/login/back": async () => (await import("../features/login/ReturnPage")).ReturnPage,
  "/complaints": async () => (await import("../features/world/complaints/ComplaintsPage")).ComplaintsPage,
  "/complaints/:id": async () => (await import("../features/world/complaints/ComplaintPage")).ComplaintPage,
  "/components": async () => (await import("./ComponentsPage")).ComponentsPage,
  "/attestations": attestations,
  "/attestations/:id": attestations,
  "/explorer": explorer(async () => (await import("../features/explorer/pages/MessagesPage")).MessagesPage),
  "/explorer/messages/:id": explorer(async () => (await import("../features/explorer/pages/MessagePage")).MessagePage),
  "/explorer/batches": explorer(async () => (await batches()).BatchesPage),
  "/explorer/batches/:id": explorer(async () => (await batches()).BatchPage),
  "/explorer/tokens": explorer(async () => (await import("../features/explorer/pages/TokensPage")).TokensPage),
  "/explorer/validators": explorer(
    async () => (await import("../features/explorer/pages/ValidatorsPage")).ValidatorsPage,
  ),
  "/explorer/slashings/:id": explorer(
    async () => (await import("../features/explorer/pages/SlashingPage")).SlashingPage,
  ),
  "/explorer/roles": explorer(async () => (await import("../features/explorer/pages/RolesPage")).RolesPage),
  "/explorer/operations": explorer(
    async () => (await import("../features/explorer/pages/OperationsPage")).OperationsPage,
  ),
  "/explorer/api": explorer(async () => (await import("../features/explorer/pages/ApiPage")).ApiPage),
  "/explorer/sessions/:id": explorer(async () => (await import("../features/explorer/pages/SessionPage")).SessionPage),
  "/explorer/search": explorer(async () => (await things()).SearchPage),
  "/explorer/transactions/:id": explorer(async () => (await things()).TransactionPage),
  "/explorer/addresses/:id": explorer(async () => (await things()).AddressPage),
  "/explorer/leaves/:id": explorer(async () => (await things()).LeafPage),
  "/explorer/items/:id": explorer(async () => (await things()).ItemPage),
  "/explorer/tables/:id": explorer(async () => (await things()).TablePage),
};
