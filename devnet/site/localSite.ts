import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Wallet } from "ethers";
import { stringify } from "yaml";
import type { ListedToken } from "../../protocol/api/onchainConfig";
import { treeFileText } from "../../runtime/airdrop/treeFile";
import { TOTAL_CALLS_PER_SECOND } from "../../runtime/chain/endpoints/visitorRpc";
import { FINISH_MS } from "../../runtime/lifecycle";
import type { SiteReport } from "../../services/supervisor/supervise";
import { LOCAL } from "../differences";
import { LOCAL_AIRDROP } from "../economy";
import { ACCOUNTS, chainFile, type LocalChain, type LocalChains, type LocalNetworkOptions } from "../network";
import { freePort } from "../nodes/nodes";
import { startRelayerProcess } from "../relayerProcess";
import type { LocalApplication } from "../seeding";
import type { LocalTokens } from "../tokens";
import { awaitServices, reportOf } from "./awaitServices";
import { NAME } from "./front";
import { until } from "./passTime";

/** The settings in place of those in `LOCAL`, which are those of `site init` with a spare RPC provider. */
const BEHIND_PROXY = {
  web: { proxies: ["127.0.0.1"], totalCallsPerSecond: TOTAL_CALLS_PER_SECOND },
  stake: undefined,
  indexer: {},
  files: {},
  nostr: {},
  sequencer: {},
  sponsor: {},
};

/** The services without which a guest cannot play a turn-based game against a person or a bot. */
const FOR_GAMES = ["sequencer", "sponsor", "web", "bots"];

/** A site that runs on a local network, as started by `npm run site -- run`. */
export interface LocalSite {
  /** The URL of the site's web server. */
  readonly url: string;
  /** The URL of the site's sequencer. */
  readonly sequencer: string;
  /** The URL of the site's referee. */
  readonly live: string;
  /** The path of its configuration file. */
  readonly config: string;
  /** Resolves when the services that a turn-based game needs are ready. The others start only then. */
  playable(): Promise<void>;
  /** Resolves when all services report that they are ready. */
  ready(): Promise<void>;
  /** Returns the process IDs of the running services, by their names. */
  pids(): Promise<Readonly<Record<string, number>>>;
  /** Kills a service, and prevents the supervisor from restarting it until `meanwhile` has finished. */
  without(service: string, meanwhile: () => Promise<void>): Promise<void>;
  /** Sends SIGTERM, as a service manager does. Resolves when the site has finished its matches and has exited. */
  terminate(): Promise<void>;
  stop(): Promise<void>;
}

/** Settings of `site.yaml` that replace those in `LOCAL`, by section. */
export type SiteSettings = Readonly<Partial<Record<"web" | "sequencer" | "live", object>>>;

interface LocalSiteOptions extends Omit<LocalNetworkOptions, "apps"> {
  readonly sitePort: number;
  readonly shopkeeper: string;
  readonly origin: string;
  readonly filesOrigin: string;
  readonly identity: object;
  readonly apps?: readonly LocalApplication[];
  /** Set to true to keep the limits of a public site, for a site that runs behind the real proxy. */
  readonly hasDefaultLimits?: boolean;
  readonly settings?: SiteSettings;
}

/**
 * Writes `site/site.yaml` into the network's folder and starts the site. Resolves once the site has paid its sequencer
 * bond.
 */
export async function startLocalSite(
  chains: LocalChains,
  tokens: LocalTokens,
  options: LocalSiteOptions,
): Promise<LocalSite> {
  const { home, remote } = chains;
  const directory = join(options.directory, "site");
  mkdirSync(join(directory, "airdrops"), { recursive: true });
  writeFileSync(join(directory, "airdrops/local.json"), [...treeFileText(LOCAL_AIRDROP)].join(""));
  const [web, monitor, indexer, sponsor, files, nostr, identity, live] = await Promise.all(
    Array.from({ length: 8 }, () => freePort()),
  );
  const senderOf = (account: number) => ({ privateKey: (home.account(account).signer as Wallet).privateKey });
  const chainOf = async (chain: LocalChain, names: object) => ({
    ...(await chainFile("site", chain, options)),
    ...names,
    walletRpc: chain.node.url,
  });
  const local = options.hasDefaultLimits === true ? BEHIND_PROXY : LOCAL;
  const file = {
    name: NAME,
    stake: local.stake,
    tokens: listed(chains, tokens),
    monitor: { port: monitor },
    origin: options.origin,
    filesOrigin: options.filesOrigin,
    shopkeeper: options.shopkeeper,
    tournaments: [{ game: "Heist", from: new Date().toISOString(), minutes: 120 }],
    chains: [
      await chainOf(home, { ...LOCAL.chains.names.home, lockboxes: [tokens.cos.lockbox.target] }),
      await chainOf(remote, LOCAL.chains.names.remote),
    ],
    web: { ...local.web, ...options.settings?.web, port: web, airdrops: "airdrops" },
    indexer: { ...local.indexer, port: indexer },
    files: { ...local.files, port: files },
    nostr: { ...local.nostr, port: nostr },
    identity: { ...options.identity, port: identity },
    push: { port: await freePort() },
    sequencer: {
      ...local.sequencer,
      ...options.settings?.sequencer,
      port: options.sitePort,
      sender: senderOf(ACCOUNTS.sequencer),
    },
    bots: { port: await freePort() },
    live: { ...options.settings?.live, port: live },
    keeper: { port: await freePort(), sender: senderOf(ACCOUNTS.keeper) },
    sponsor: { ...local.sponsor, ...sponsorSettingsOf(options), port: sponsor, sender: senderOf(ACCOUNTS.sponsor) },
  };
  const url = `http://127.0.0.1:${monitor}`;
  const command = ["run", "--yes", "--first", ...FOR_GAMES];
  const supervisor = await startRelayerProcess(stringify(file), { name: "site", url, directory }, "site", command);
  const report = (): Promise<SiteReport> => reportOf(supervisor);
  const ready = (): Promise<void> => awaitServices(supervisor, options.onProgress);
  return {
    url: `http://127.0.0.1:${web}`,
    playable: () => awaitServices(supervisor, options.onProgress, FOR_GAMES),
    ready,
    stop: () => supervisor.stop(),
    terminate() {
      supervisor.signal("SIGTERM");
      return until("the end of the site", async () => !supervisor.isRunning(), FINISH_MS);
    },
    config: supervisor.config,
    sequencer: `http://127.0.0.1:${options.sitePort}`,
    live: `http://127.0.0.1:${live}`,
    pids: async () => pidsOf(await report()),
    async without(service, meanwhile) {
      const { pid } = (await report()).services[service] ?? {};
      if (pid === undefined) throw new Error(`${service} does not run`);
      supervisor.signal("SIGSTOP");
      process.kill(pid, "SIGKILL");
      await meanwhile().finally(() => supervisor.signal("SIGCONT"));
      await ready();
    },
  };
}

function sponsorSettingsOf({ apps = [] }: LocalSiteOptions): object {
  return apps.reduce((all, app) => ({ ...all, ...app.sponsorSettings }), {});
}

function pidsOf({ services }: SiteReport): Record<string, number> {
  const running = Object.entries(services).flatMap(([name, { pid }]) => (pid === undefined ? [] : [[name, pid]]));
  return Object.fromEntries(running);
}

function listed({ home, remote }: LocalChains, { gold, frost, cos }: LocalTokens): readonly ListedToken[] {
  const on = ({ node }: LocalChain, token: { readonly target: unknown }, exchange = token) => {
    return { chainId: node.chainId, address: `${token.target}`, exchange: `${exchange.target}` };
  };
  return [
    { symbol: "COS", decimals: 18, contracts: [on(home, cos.home, cos.lockbox), on(remote, cos.remote)] },
    ...[gold, frost].map(({ symbol, ...token }) => {
      return { symbol, decimals: 18, contracts: [on(home, token.home), on(remote, token.remote)] };
    }),
  ];
}
