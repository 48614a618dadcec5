import type { IndexedEvent, Match, Supply, WholeMessage } from "../../../protocol/api/indexerApi";
import type { ListedChain, OptionalContracts } from "../../../protocol/api/onchainConfig";
import type { Server } from "../../../sdk/site/server";
import type { IconName } from "../ui/icons";
import type { Chain } from "./chain";
import type { Found } from "./events";
import type { Amount } from "../ui/text";
import type { Position } from "./position";
import type { Site, Token } from "./site";
import type { ConnectedAccount } from "./transact";

/**
 * A Preact function component. Preact's own type would add the DOM's globals to the type check of the servers, which
 * includes this file through the tests.
 */
export type Component<Props> = (props: Props) => object | string | number | bigint | boolean | null | undefined;

/** Loads the code of a component. */
export type LoadComponent<Props> = () => Promise<Component<Props>>;

/** Loads a page. Its `id` is the parameter of its path, or empty if the path has none. */
export type LoadPage = LoadComponent<{ readonly id: string }>;

/** Link labels by their paths. */
export type Links = Readonly<Record<string, string>>;

/** A list of links that applications can add to. */
export type Menu = "earn" | "explorer" | "governance" | "market" | "wallet";

/**
 * Everything that an optional application adds to the web app. Each application declares one in `webApp.ts` in its
 * folder, and `app/apps.ts` lists them.
 *
 * These declarations are part of the initial bundle, and the build script also loads them in Node.js. A declaration
 * must therefore import its pages and other code with `import()`.
 */
export interface WebApp {
  /** The contract on the home chain whose presence shows that a network has the application. */
  readonly contract: keyof OptionalContracts;
  /** The application's pages, keyed by path. */
  readonly pages?: Readonly<Record<string, LoadPage>>;
  /** A tab that the application adds to the main navigation. */
  readonly tab?: { readonly href: string; readonly name: string; readonly icon: IconName };
  /**
   * Path of the core navigation tab to highlight on the application's pages, for an application that has no tab of its
   * own.
   */
  readonly parentTab?: string;
  /** Returns the links that the application adds to menus, given the optional contracts of the home chain. */
  readonly links?: (contracts: OptionalContracts) => Readonly<Partial<Record<Menu, Links>>>;
  /** A notice on every page, for the account that is signed in. */
  readonly banner?: LoadComponent<{ readonly account: string }>;
  readonly inbox?: () => Promise<InboxSource>;
  /** Loads the application's entries on the "All apps" page. */
  readonly directory?: () => Promise<readonly DirectoryEntry[]>;
  readonly nameService?: NameService;
  readonly wallet?: WalletExtension;
  readonly chat?: ChatExtension;
  readonly explorer?: () => Promise<ExplorerExtension>;
  /** Loads the function that recognizes the application's cross-chain messages as item transfers. */
  readonly itemTransferDecoder?: () => Promise<ItemTransferDecoder>;
  /** Returns the URL of the current page if it is one of the application's pages that game tables open on top of. */
  readonly tableBackdrop?: (location: { readonly pathname: string; readonly search: string }) => string | undefined;
}

/** A link on the "All apps" page. */
export interface DirectoryEntry {
  readonly group: "play" | "money" | "community" | "network";
  readonly href: string;
  readonly name: string;
  /** One sentence that says what the page is for. */
  readonly line: string;
  /** The icon's SVG path, on a grid of 24 by 24. */
  readonly icon: string;
}

/** Something that waits for the user, with a link to the page where they can act on it. */
export interface InboxEntry {
  readonly key: string;
  readonly title: string;
  readonly detail?: string;
  readonly href: string;
}

export interface DueEntries {
  readonly entries: readonly InboxEntry[];
  /** The seconds until the entries next change without an event. */
  readonly nextSeconds?: number | undefined;
  /** More topics to follow, such as a contract whose events concern only the accounts that use it. */
  readonly topics?: readonly (string | undefined)[];
}

/** Finds inbox entries for an account, whose address is given in lower case. */
export interface InboxSource {
  /** Returns the topics of the change stream after which the entries are read again. Sources are not polled. */
  topics(account: string, contracts: OptionalContracts): readonly (string | undefined)[];
  /**
   * Reads the entries that the header counts. It runs on every page, so it should load the code for reading contracts
   * only once the indexer has reported a reason to.
   */
  due(account: string): Promise<DueEntries>;
  /**
   * Reads the entries that anyone can cause, such as invitations from strangers. They appear only on the inbox page and
   * are not counted. They must not contain text that their sender chose.
   */
  unsolicited?(account: string): Promise<readonly InboxEntry[]>;
}

/**
 * A service that maps accounts to names. Without one, the web app shows and accepts only addresses. Names are passed in
 * ENS form.
 */
export interface NameService {
  /** The page on which an account manages its name. */
  readonly href: string;
  /** Formats a name for display. */
  format(name: string): string;
  /** Fetches the names of the given lowercase addresses from the indexer. Accounts without a name are omitted. */
  namesOf(server: Server, accounts: readonly string[]): Promise<Readonly<Record<string, string>>>;
  loadResolver(): Promise<NameResolver>;
  loadFreeNames(): Promise<FreeNames>;
}

/** The names that a site gives to its players at no cost. */
export interface FreeNames {
  /** Returns the label of the domain under which the site gives out names, or undefined if it gives out none. */
  domainOf(site: Site): Promise<string | undefined>;
  /**
   * Returns the name, in ENS form, for the label that the user entered.
   * @throws UserFacingError if the label is invalid.
   */
  nameOf(label: string, domain: string): string;
  /** Throws UserFacingError `NAME_TAKEN` if a name has an owner. */
  requireFree(site: Site, name: string): Promise<void>;
  /**
   * Registers a name for the account, and makes it the account's primary name.
   * @param onWait Called if the sponsor is unavailable, in which case the request is repeated.
   */
  claim(user: ConnectedAccount, name: string, onWait?: () => void): Promise<void>;
}

export interface NameResolver {
  /**
   * Parses the name that the user entered. Returns undefined if the text is meant as an address.
   * @throws UserFacingError `NOT_A_NAME` if the text is not a valid name.
   */
  parse(text: string): string | undefined;
  /** Reads the owner of a name from the chain. Returns undefined if the name is available. */
  ownerOf(site: Site, name: string): Promise<string | undefined>;
  /** Returns a warning if the name could be mistaken for an older one. */
  warningFor(site: Site, name: string): Promise<string | undefined>;
}

export interface ItemRoute {
  readonly from: Chain;
  readonly to: Chain;
}

/** An offer to buy a token with the home chain's native token. */
export interface Purchase {
  readonly costWei: bigint;
  /** The smallest amount of the token that the purchase may yield. */
  readonly minOut: bigint;
  readonly warning?: string | undefined;
  buy(user: ConnectedAccount): Promise<unknown>;
}

export interface WalletExtension {
  /** Quotes the purchase of at least `amount` of a token, to cover a shortfall. Returns undefined if it is not for sale. */
  readonly quotePurchase?: (site: Site, token: Token, amount: bigint) => Promise<Purchase | undefined>;
  /**
   * The funds that an account holds in the application. The wallet page shows them in a separate row and includes them
   * in the total.
   */
  readonly balance?: {
    readonly name: string;
    readonly href: string;
    read(user: ConnectedAccount): Promise<readonly Amount[]>;
  };
  /** An account's pending transfers. If they cannot be read, the wallet page refers to them by `name`. */
  readonly pending?: { readonly name: string; read(user: ConnectedAccount): Promise<readonly Position[]> };
  /** Support for game items on remote chains. */
  readonly remoteItems?: {
    /** Returns the address of the ERC-1155 contract that holds the items on a chain, if there is one. */
    contractOn(chain: Chain): string | undefined;
    /** Lists the IDs of the items that an account may hold on remote chains. */
    idsOf(site: Site, account: string): Promise<Found<string>>;
    /** Loads the form that bridges items between the home chain and a remote chain. */
    readonly bridgeForm: LoadComponent<{ readonly user: ConnectedAccount; readonly route: ItemRoute }>;
  };
}

export interface ChatExtension {
  /** Returns the buttons for a team's conversation, given the team's id and its members' addresses. */
  teamLinks(team: string, members: readonly string[]): Links;
  /** Returns the label for a message that consists of a link to one of the application's pages. */
  labelOf(path: string): string | undefined;
}

export interface ExplorerExtension {
  /** A sentence for each of the application's events, in the format of `features/explorer/sentences.ts`. */
  readonly sentences: Readonly<Record<string, string>>;
  /** Returns the page that an event created or changed, as the kind and id of a search result. */
  readonly subjectOf?: (event: IndexedEvent) => { readonly kind: Match["kind"]; readonly id: unknown } | undefined;
  /** Returns the name of an item that the application issued, or undefined for any other item. */
  readonly itemName?: (server: Server, id: bigint) => Promise<string | undefined>;
  /** Returns the links to add to an address's page in the explorer. */
  readonly addressLinks?: (address: string) => Links;
  /** Loads a section to add to a token's page in the explorer. */
  readonly tokenSection?: LoadComponent<{ readonly token: Supply }>;
}

/** Returns the items that a cross-chain message transfers, or undefined if the message is not an item transfer. */
export type ItemTransferDecoder = (
  message: WholeMessage,
  source: ListedChain,
) => { readonly from: string; readonly to: string; readonly id: bigint; readonly amount: bigint } | undefined;

let installed: readonly WebApp[] = [];

/**
 * Registers the list of applications for the layers below `app`, which are not allowed to import it. Call it before
 * rendering.
 */
export function installApps(apps: readonly WebApp[]): void {
  installed = apps;
}

/** Returns every application in this build, whether or not the network has it. */
export const installedApps = (): readonly WebApp[] => installed;

/** The part of the home chain's configuration that shows which applications are deployed. */
export type Home = Pick<ListedChain, "optional">;

/** Returns the applications whose contracts are deployed on a home chain. */
export const appsOn = ({ optional }: Home): readonly WebApp[] =>
  installed.filter(({ contract }) => optional?.[contract] !== undefined);

/** Returns the links that the deployed applications add to a menu. */
export const menuLinks = (home: Home, menu: Menu): Links =>
  Object.fromEntries(appsOn(home).flatMap(({ links }) => Object.entries(links?.(home.optional ?? {})[menu] ?? {})));

/** Returns the name service of a network, if it has one. */
export const nameServiceOn = (home: Home): NameService | undefined =>
  appsOn(home).find(({ nameService }) => nameService)?.nameService;

/** Returns the wallet extension for items on remote chains, if the network supports bridging items. */
export const remoteItemsOn = (home: Home): WalletExtension["remoteItems"] =>
  appsOn(home).flatMap(({ wallet }) => wallet?.remoteItems ?? [])[0];
