import type { RelayerConfig } from "../../relayer/config/config";
import { programCommand } from "../../runtime/hints";
import type { Listening } from "../../runtime/http/listen";
import type { Started } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { systemClock } from "../../runtime/systemClock";
import { configError } from "../../runtime/config/settings";
import { loadRoster } from "../bots/botKeys";
import { openNetwork } from "./describeNetwork";
import { urlOf, type SiteConfig } from "./siteConfig";
import { siteFacts } from "./siteFacts";

/** One of the services that make up a site. Each runs in its own process and loads only its own code. */
export interface Service {
  readonly description: string;
  /** Returns the address that the service listens on, or undefined if this site does not run the service. */
  readonly server: (site: SiteConfig) => Listening | undefined;
  /** The route that responds with 200 while the service is working, and otherwise reports `reasons`. */
  readonly ready: "/ready" | "/health";
  /** Set for a service that executes whole batches. It gets a lower priority, so that moves do not wait for that. */
  readonly isBackground?: true;
  /** Set for a service that has to act within milliseconds. It gets a higher priority if the system allows that. */
  readonly isUrgent?: true;
  /** Set for a service that has to finish its work after SIGTERM. The other services keep running until it has. */
  readonly stopsFirst?: true;
  readonly start: (site: SiteConfig, log: Log, signal: AbortSignal) => Promise<Started>;
}

/** All services by name. The name is also the service's subcommand and its section in the configuration file. */
export const SERVICES: Readonly<Record<string, Service>> = {
  sequencer: {
    description: "order, execute and post layer 2 transactions",
    server: ({ sequencer }) => sequencer?.api,
    ready: "/ready",
    async start(site, log, signal) {
      if (site.sequencer === undefined) {
        throw configError([
          "sequencer: this configuration uses another site's sequencer. To run your own, set sequencer.sender.",
        ]);
      }
      const { startRelayer } = await import("../../relayer/app/startRelayer");
      return startRelayer(sequencerOf(site.sequencer, site, await listedGames(site, signal)), log, undefined);
    },
  },
  sponsor: {
    description:
      "open accounts for new players, fill fast withdrawals, and force transactions that the sequencer omits",
    server: ({ sponsor }) => sponsor.relayer.api,
    ready: "/ready",
    isBackground: true,
    async start(site, log, signal) {
      const games = await listedGames(site, signal);
      const bots = loadRoster(site.bots);
      return (await import("../sponsor/startSponsor")).startSponsor({ ...site.sponsor, games, bots }, log);
    },
  },
  keeper: {
    description: "forward game revenue, execute due savings payments and passed proposals, and submit secret votes",
    server: ({ keeper }) => keeper,
    ready: "/health",
    async start({ keeper }, log) {
      if (keeper === undefined) {
        throw configError([`keeper: this machine has none. Add one with \`${programCommand("site", "add-keeper")}\`.`]);
      }
      return (await import("../keeper/startKeeper")).startKeeper(keeper, log);
    },
  },
  indexer: {
    description: "index the chains and layer 2, and serve the explorer's API",
    server: ({ indexer }) => indexer,
    ready: "/ready",
    isBackground: true,
    async start({ indexer, bots }, log) {
      const { startIndexer } = await import("../indexer/startIndexer");
      return startIndexer({ ...indexer, bots: loadRoster(bots) }, log, systemClock);
    },
  },
  files: {
    description: "store and serve the files of games, parcels, creations and accounts",
    server: ({ files }) => files,
    ready: "/health",
    async start({ files, indexer, sponsor: { visitorRpc }, chains: [home] }, log) {
      const contracts: Readonly<Record<string, { readonly address: string } | undefined>> =
        home.deploymentFile.contracts;
      const addressOf = async (name: string) => contracts[name]?.address;
      const sources = { indexer: contracts.World && urlOf(indexer), visitorRpc, addressOf };
      return (await import("../files/startFiles")).startFiles(files, sources, log);
    },
  },
  nostr: {
    description:
      "run the Nostr relay for chat and presence in the world, and give ticket holders the keys to locked files",
    server: ({ nostr }) => nostr,
    ready: "/health",
    start: async (site, log) => (await import("../nostr/startNostrRelay")).startNostrRelay(site.nostr, log),
  },
  identity: {
    description: "sign players in to games on other origins, as an OpenID provider",
    server: ({ identity }) => identity,
    ready: "/health",
    start: async (site, log) => (await import("../identity/startIdentity")).startIdentity(site.identity, log),
  },
  push: {
    description: "send Web Push notifications about turns, invitations, savings accounts and cover claims",
    server: ({ push }) => push,
    ready: "/health",
    start: async (site, log) => (await import("../push/startPush")).startPush(site.push, log),
  },
  bots: {
    description: "play against people at free tables",
    server: ({ bots }) => bots,
    ready: "/health",
    start: async (site, log) => (await import("../bots/startBots")).startBots(site.bots, log),
  },
  live: {
    description: "referee real-time matches",
    server: ({ live }) => live,
    ready: "/health",
    isUrgent: true,
    stopsFirst: true,
    start: async (site, log) => (await import("../live/startLive")).startLive(site.live, log),
  },
  web: {
    description: "serve the web app and proxy its API requests",
    server: ({ web }) => web,
    ready: "/health",
    async start(site, log, signal) {
      const facts = await siteFacts(site, signal);
      const { network, complete } = await openNetwork(site, facts, { clock: systemClock, log }, signal);
      const started = await (await import("../web/startWeb")).startWeb({ ...site.web, network }, log);
      return { ...started, parts: [...started.parts, complete] };
    },
  },
};

/** Returns the services that this machine runs, each with the address that it listens on. */
export function servicesOf(site: SiteConfig): readonly (Service & Listening & { readonly name: string })[] {
  return Object.entries(SERVICES).flatMap(([name, service]) => {
    const server = name === "sequencer" || site.layout.roles.includes("web") ? service.server(site) : undefined;
    return server === undefined ? [] : [{ ...service, name, host: server.host, port: server.port }];
  });
}

/** Returns the IDs of the sample games and of the games that the operator lists. */
async function listedGames(site: SiteConfig, signal: AbortSignal): Promise<readonly number[]> {
  return [...Object.values((await siteFacts(site, signal)).games), ...Object.keys(site.files.listed).map(Number)];
}

/** Adds the site's games to those that a sequencer sponsors, and makes it read stakes as the visitors' calls. */
export function sequencerOf(
  config: RelayerConfig,
  { visitorRpc }: SiteConfig,
  games: readonly number[],
): RelayerConfig {
  const { rollup } = config;
  if (rollup?.sequencer === undefined) return config;
  const { quotas } = rollup.sequencer;
  const sponsored = new Set([...quotas.sponsored, ...games.map(BigInt)]);
  const sequencer = { ...rollup.sequencer, quotas: { ...quotas, sponsored }, visitorRpc };
  return { ...config, rollup: { ...rollup, sequencer } };
}
