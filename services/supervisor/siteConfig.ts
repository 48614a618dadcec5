import { dirname, join, resolve } from "node:path";
import type { GameName } from "../../protocol/api/siteNetwork";
import type { RollupConfig } from "../../relayer/config/config";
import type { VisitorRpcConfig } from "../../runtime/chain/endpoints/visitorRpc";
import type { Listening } from "../../runtime/http/listen";
import { hostOn, type Layout } from "../site/layout";
import type { SiteChain } from "../site/siteChain";
import { completeSiteFile } from "./config/completeSiteFile";
import { resolveServices } from "./config/resolveServices";
import { chainsOf } from "./config/siteChains";
import { withSiteFile, type SiteFile } from "./config/siteSchema";
import { SUPERVISOR } from "./declaration";
import { SERVICE_LIST, type ServiceConfigs } from "./services";
import { visitorProviders, type VisitorProvider } from "./config/visitorProviders";

/** The entries of a site's directory that belong to no service. `siteData.ts` lists everything that a site stores. */
export const SITE_FILES = { facts: "facts.json", launch: SUPERVISOR.store.sqlite, proxy: "proxy" } as const;

/** The SQLite files of the services in a site's directory, by the name of their store. */
export const SQLITE_FILES: Readonly<Record<string, string>> = Object.fromEntries(
  SERVICE_LIST.flatMap(({ declaration: { name, store } }) =>
    store?.sqlite === undefined ? [] : [[name === "web" ? "invitations" : name, store.sqlite]],
  ),
);

/** IDs of the sample games in `GameRegistry`. */
export type SiteGames = Readonly<Record<GameName, number>>;

/**
 * A site's configuration file, resolved into a configuration for each service. These do not include the sample games'
 * IDs yet, because those have to be read from the chain.
 */
export interface SiteConfig
  extends
    ServiceConfigs,
    Pick<
      SiteFile,
      | "name"
      | "origin"
      | "filesOrigin"
      | "games"
      | "shopkeeper"
      | "tournaments"
      | "tokens"
      | "wagers"
      | "links"
      | "logLevel"
    > {
  readonly path: string;
  readonly directory: string;
  /** What this machine runs, and where the site's other machines are. */
  readonly layout: Layout;
  /** The file with the secret that signs client tokens and seat tokens. The first service to start creates it. */
  readonly tokenSecretFile: string;
  /** The home chain comes first. */
  readonly chains: readonly [SiteChain, ...SiteChain[]];
  /** How the home chain is read for visitors, with the limit for all machines together. */
  readonly visitorRpc: VisitorRpcConfig;
  /** The same for each of `chains`. */
  readonly visitorProviders: readonly VisitorProvider[];
  readonly rollup: Pick<RollupConfig, "address" | "startBlock">;
  readonly monitor: Listening;
  /**
   * Highest wager, in wei, at which the web app reveals a player's secret without waiting for the validators' batch
   * certificate.
   */
  readonly certifiedAbove: bigint;
}

/**
 * Reads a site's configuration file and the deployment files that it refers to. Throws CONFIG_INVALID if any of them is
 * invalid.
 */
export function loadSiteConfig(path: string, env: NodeJS.ProcessEnv = {}): SiteConfig {
  return withSiteFile(path, (given) => resolveSite(given, path, env));
}

function resolveSite(given: SiteFile, path: string, env: NodeJS.ProcessEnv): SiteConfig {
  const { file, layout } = completeSiteFile(given, env);
  const folder = dirname(resolve(path));
  const directory = resolve(folder, file.directory);
  const chains = chainsOf(file, folder);
  const tokenSecretFile = resolve(folder, file.tokenSecretFile ?? join(directory, "token-secret"));
  const providers = visitorProviders(chains, file.web.totalCallsPerSecond);
  const site = { directory, layout, chains, tokenSecretFile, visitorProviders: providers };
  const services = resolveServices(file, { ...site, folder });
  return {
    ...file,
    ...site,
    ...services,
    path: resolve(path),
    visitorRpc: providers[0] as VisitorProvider,
    rollup: services.sponsor.relayer.rollup as RollupConfig,
    monitor: {
      host: hostOn(layout, file.monitor.host),
      port: file.monitor.port ?? file.web.port + SUPERVISOR.portOffset,
    },
  };
}
