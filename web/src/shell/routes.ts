import type { ComponentType } from "preact";

/** The parameter of a page's path; empty if it has none. */
interface PageProps {
  readonly id: string;
}

type Load = () => Promise<ComponentType<PageProps>>;

const explorer =
  (load: Load): Load =>
  async () => {
    const [{ inExplorer }, Page] = await Promise.all([import("../explorer/ExplorerFrame"), load()]);
    return inExplorer(Page);
  };
const market = async () => (await import("../market/MarketPage")).MarketPage;
const earn = () => import("../earn/EarnPage");
const shop = () => import("../pay/ShopPage");
const batches = () => import("../explorer/pages/BatchPages");
const attestations = explorer(async () => (await import("../attestations/AttestationsPage")).AttestationsPage);
const things = () => import("../explorer/pages/ThingPages");

/** All pages but the first one, by their paths. The build lists the paths for the server, which serves no others. */
export const ROUTES: Readonly<Record<string, Load>> = {
  "/play/:id": async () => (await import("../play/pages/GamePage")).GamePage,
  "/table/:id": async () => (await import("../play/pages/TablePage")).TablePage,
  "/players/:id": async () => (await import("../play/pages/PlayerPage")).PlayerPage,
  "/@:id": async () => (await import("../names/NamedPlayerPage")).NamedPlayerPage,
  "/world": async () => (await import("../world/WorldPage")).WorldPage,
  "/world/creations": async () => (await import("../world/creations/CreationsPage")).CreationsPage,
  "/world/publish": async () => (await import("../world/creations/PublishPage")).PublishPage,
  "/market": market,
  "/market/names": async () => (await import("../names/NamesPage")).NamesPage,
  "/market/:id": market,
  "/earn": async () => (await earn()).PledgePage,
  "/earn/nodes": async () => (await earn()).NodesPage,
  "/earn/validators": async () => (await earn()).DelegatePage,
  "/cover": async () => (await import("../cover/ClubsPage")).ClubsPage,
  "/cover/new": async () => (await import("../cover/NewClubPage")).NewClubPage,
  "/cover/:id": async () => (await import("../cover/ClubPage")).ClubPage,
  "/govern": async () => (await import("../govern/GovernPage")).GovernPage,
  "/govern/parameters": async () => (await import("../govern/ParametersPage")).ParametersPage,
  "/govern/grants": async () => (await import("../govern/GrantsPage")).GrantsPage,
  "/govern/propose": async () => (await import("../govern/ProposePage")).ProposePage,
  "/govern/:id": async () => (await import("../govern/ProposalPage")).ProposalPage,
  "/wallet": async () => (await import("../wallet/WalletPage")).WalletPage,
  "/wallet/add": async () => (await import("../wallet/AddPage")).AddPage,
  "/wallet/send": async () => (await import("../wallet/SendPage")).SendPage,
  "/wallet/bridge": async () => (await import("../wallet/bridge/BridgePage")).BridgePage,
  "/swap": async () => (await import("../swap/SwapPage")).SwapPage,
  "/pay": async () => (await shop()).ShopPage,
  "/pay/bill": async () => (await shop()).BillPage,
  "/pay/mining": async () => (await import("../pay/MiningPage")).MiningPage,
  "/pay/:id": async () => (await import("../pay/PayPage")).PayPage,
  "/wallet/cash-out": async () => (await import("../wallet/CashOutPage")).CashOutPage,
  "/wallet/savings": async () => (await import("../savings/SavingsPage")).SavingsPage,
  "/wallet/savings/:id": async () => (await import("../savings/SafePage")).SafePage,
  "/files": async () => (await import("../files/FilesPage")).FilesPage,
  "/friends": async () => (await import("../friends/FriendsPage")).FriendsPage,
  "/friends/:id": async () => (await import("../friends/ConversationPage")).ConversationPage,
  "/polls": async () => (await import("../polls/PollsPage")).PollsPage,
  "/polls/new": async () => (await import("../polls/NewPollPage")).NewPollPage,
  "/polls/:id": async () => (await import("../polls/PollPage")).PollPage,
  "/account": async () => (await import("../account/AccountPage")).AccountPage,
  "/account/grant": async () => (await import("../account/GrantPage")).GrantPage,
  "/account/logins": async () => (await import("../login/LoginsPage")).LoginsPage,
  "/login": async () => (await import("../login/PortalPage")).PortalPage,
  "/login/back": async () => (await import("../login/ReturnPage")).ReturnPage,
  "/complaints": async () => (await import("../complaints/ComplaintsPage")).ComplaintsPage,
  "/complaints/:id": async () => (await import("../complaints/ComplaintPage")).ComplaintPage,
  "/components": async () => (await import("../ui/ComponentsPage")).ComponentsPage,
  "/attestations": attestations,
  "/attestations/:id": attestations,
  "/explorer": explorer(async () => (await import("../explorer/pages/MessagesPage")).MessagesPage),
  "/explorer/messages/:id": explorer(async () => (await import("../explorer/pages/MessagePage")).MessagePage),
  "/explorer/batches": explorer(async () => (await batches()).BatchesPage),
  "/explorer/batches/:id": explorer(async () => (await batches()).BatchPage),
  "/explorer/tokens": explorer(async () => (await import("../explorer/pages/TokensPage")).TokensPage),
  "/explorer/validators": explorer(async () => (await import("../explorer/pages/ValidatorsPage")).ValidatorsPage),
  "/explorer/slashings/:id": explorer(async () => (await import("../explorer/pages/SlashingPage")).SlashingPage),
  "/explorer/roles": explorer(async () => (await import("../explorer/pages/RolesPage")).RolesPage),
  "/explorer/operations": explorer(async () => (await import("../explorer/pages/OperationsPage")).OperationsPage),
  "/explorer/api": explorer(async () => (await import("../explorer/pages/ApiPage")).ApiPage),
  "/explorer/sessions/:id": explorer(async () => (await import("../explorer/pages/SessionPage")).SessionPage),
  "/explorer/search": explorer(async () => (await things()).SearchPage),
  "/explorer/transactions/:id": explorer(async () => (await things()).TransactionPage),
  "/explorer/addresses/:id": explorer(async () => (await things()).AddressPage),
  "/explorer/leaves/:id": explorer(async () => (await things()).LeafPage),
  "/explorer/items/:id": explorer(async () => (await things()).ItemPage),
  "/explorer/tables/:id": explorer(async () => (await things()).TablePage),
};
