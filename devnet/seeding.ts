import type { ApplicationName } from "../deploy/applications";
import type { AppSetup, LocalNetwork } from "./network";
import type { LocalTokens } from "./tokens";

/** A running local network with its site, for a function that fills an application with examples. */
export interface Seeding {
  readonly network: LocalNetwork;
  readonly tokens: LocalTokens;
  /** The site's URL. */
  readonly site: string;
  /** The path of the home chain's deployment file. */
  readonly deploymentPath: string;
  /** Sends an address test funds. Use it instead of the faucet's HTTP route, so that users' requests come first. */
  fund(address: string): Promise<void>;
  /** Resolves once this many seconds have passed on the home chain. */
  pass(seconds: bigint): Promise<void>;
  /**
   * Resolves once another application has been seeded with its example data. That application must set `isConcurrent`.
   */
  seed(name: ApplicationName): Promise<void>;
}

/** What an optional application adds to a local network with a site. */
export interface LocalApplication extends AppSetup {
  /** Settings for the site's sponsor service. */
  readonly sponsorSettings?: object;
  /** Creates the application's examples. */
  seed?(seeding: Seeding): Promise<void>;
  /** True if `seed` can run at any time. The other seeds share accounts, so they run one after another. */
  readonly isConcurrent?: boolean;
}
