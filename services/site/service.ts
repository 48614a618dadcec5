import type * as z from "zod";
import type { BotRoster } from "../../protocol/api/bots";
import type { Network } from "../../protocol/api/siteNetwork";
import type { StoreChoice } from "../../runtime/backup/storeChoice";
import type { VisitorRpcConfig } from "../../runtime/chain/endpoints/visitorRpc";
import type { Listening } from "../../runtime/http/listen";
import type { Started, Work } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import type { Layout } from "./layout";
import type { ServiceDeclaration, WithDatabase } from "./serviceDeclaration";
import type { ServiceStorage } from "./serviceStorage";
import type { SiteChain } from "./siteChain";
import type { SiteSettings } from "./siteSettings";

/**
 * Tells the supervisor how to configure and start a declared service. Every process of a site loads all of these, so
 * `start` and `loadStorage` import the service's code only when they are called.
 */
export interface Service<Declared extends ServiceDeclaration = ServiceDeclaration, Config = unknown> {
  readonly declaration: Declared;
  /** Turns the service's section of `site.yaml` into its configuration, or undefined if this machine has none. */
  resolve(settings: z.output<Declared["settings"]>, site: SiteContext): Config;
  /** Returns the address that the service listens on. */
  server(config: NonNullable<Config>): Listening;
  /** Set for a service whose address follows from the site's machines. Returns the one that this machine uses. */
  locate?(layout: Layout): Listening;
  /** Set for a service whose data can be in PostgreSQL or S3. `directory` is the site's. */
  storeChoice?(config: NonNullable<Config>, directory: string): StoreChoice;
  /** Set for a service that keeps data. It imports the module `<name>Data.ts`. */
  loadStorage?(): Promise<{ readonly STORAGE: ServiceStorage<NonNullable<Config>> }>;
  start(config: Config, context: StartContext): Promise<Started>;
}

/** What a service can use to resolve its configuration. */
export interface SiteContext {
  readonly settings: SiteSettings;
  /** The folder of `site.yaml`, against which relative paths are resolved. */
  readonly folder: string;
  /** The site's data directory. */
  readonly directory: string;
  readonly layout: Layout;
  /** The home chain comes first. */
  readonly chains: readonly [SiteChain, ...SiteChain[]];
  /** The address of `Rollup`. */
  readonly rollup: string;
  /** The address that the service listens on. */
  readonly address: Listening;
  /** The settings with which a service behind the web server identifies its clients. */
  readonly behindWeb: { readonly proxies: readonly string[]; readonly tokenSecretFile: string };
  /** The key server's key, from which the keys that encrypt the secrets in the databases are derived too. */
  readonly secretsKeyFile: string;
  /** True if this site runs the sequencer, on any of its machines. */
  readonly ownsSequencer: boolean;
  /** How the home chain is read for visitors by a service that is active on only one machine. */
  readonly visitorRpc: VisitorRpcConfig;
  /** The same for each of `chains`, with this machine's share of the limit, for a service that is active on all. */
  readonly sharedRpcs: readonly [VisitorRpcConfig, ...VisitorRpcConfig[]];
  /** Returns the site's PostgreSQL database if it has one, or else the declared SQLite file. */
  storeOf(declaration: WithDatabase): StoreLocation;
  /** Returns the URL at which this machine reaches a service. For the sequencer, it leads to the current leader. */
  urlOf(name: string): string;
  /** Returns another service's configuration. Two services must not ask for each other's. */
  configOf<Config>(service: Service<ServiceDeclaration, Config>): Config;
}

/** What a service can use to start. The functions return what is not in the configuration file. */
export interface StartContext {
  readonly log: Log;
  /** How the home chain is read for visitors, with the limit for all machines together. */
  readonly visitorRpc: VisitorRpcConfig;
  /** Returns the IDs of the sample games and of the games that the operator lists. */
  readonly listedGames: () => Promise<readonly number[]>;
  readonly botRoster: () => BotRoster;
  /** Returns the description of the network for the web app, and a task that adds the tokens that it still lacks. */
  readonly openNetwork: () => Promise<{ readonly network: () => Network; readonly complete: Work }>;
}
