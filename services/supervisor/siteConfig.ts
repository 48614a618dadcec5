import { isIP } from "node:net";
import { dirname, join, resolve } from "node:path";
import * as z from "zod";
import { GAMES, type GameName } from "../../protocol/api/siteNetwork";
import { isTestChain } from "../../protocol/chains";
import { secureUrl } from "../../protocol/game/manifest";
import { parseTime } from "../../protocol/input/time";
import { floorAmount } from "../../protocol/layer2/wireFormat";
import { chainFrom, postgresUrl, resolveConfig } from "../../relayer/app/loadConfig";
import type { ChainConfig, RelayerConfig, RollupConfig } from "../../relayer/config/config";
import { documentSchema, httpUrl, publicHttpUrl, type ConfigFile } from "../../relayer/config/configSchema";
import { readDeploymentFile, type Deployed } from "../../relayer/config/deploymentFile";
import { RESTORE_MARKER } from "../../runtime/backup/restoreMarker";
import type { VisitorRpcConfig } from "../../runtime/chain/endpoints/visitorRpc";
import type { KeySource } from "../../runtime/config/keystore";
import { configError, loadSettings, parseSettings } from "../../runtime/config/settings";
import { addressSetting, nativeAmount, textSetting } from "../../runtime/config/values";
import type { Listening } from "../../runtime/http/listen";
import type { BotsConfig } from "../bots/botsConfig";
import { BOTS } from "../bots/declaration";
import { FILES } from "../files/declaration";
import type { FilesConfig } from "../files/filesConfig";
import { IDENTITY } from "../identity/declaration";
import type { IdentityConfig } from "../identity/identityConfig";
import { sequencerBytesOf } from "../../relayer/app/checks/diskChecks";
import { INDEXER } from "../indexer/declaration";
import { indexerChainOf, type IndexerConfig } from "../indexer/indexerConfig";
import { KEEPER } from "../keeper/declaration";
import type { KeeperConfig } from "../keeper/keeperConfig";
import { LIVE } from "../live/declaration";
import type { LiveConfig } from "../live/liveConfig";
import { NOSTR } from "../nostr/declaration";
import type { StorageConfig, NostrConfig } from "../nostr/nostrConfig";
import { PROXY } from "../proxy/declaration";
import { PUSH } from "../push/declaration";
import type { PushConfig } from "../push/pushConfig";
import { SEQUENCER } from "../sequencer/declaration";
import { SPONSOR } from "../sponsor/declaration";
import { WEB } from "../web/declaration";
import { ESSENTIAL_CONTRACTS } from "../web/essentialCalls";
import { WEB_APP_DIRECTORY, type WebConfig } from "../web/webConfig";
import type { SponsorConfig } from "../sponsor/sponsorConfig";
import { SUPERVISOR } from "./declaration";
import { hostOn, layoutOf, machinesSchema, type Layout } from "./machines";
import { requireSeparateOrigins } from "./siteOrigins";
import { visitorProviders, type VisitorProvider } from "./visitorProviders";
import { variableValue } from "../../protocol/input/variable";

/** The entries of a site's directory that belong to no service. `siteData.ts` lists everything that a site stores. */
export const SITE_FILES = { facts: "facts.json", launch: "launch.sqlite", proxy: "proxy" } as const;
/** The SQLite file of each service in a site's directory. `siteMoves.ts` lists those that PostgreSQL can replace. */
export const SQLITE_FILES = {
  sequencer: "sequencer/store.sqlite",
  sponsor: "sponsor/store.sqlite",
  keeper: "keeper/store.sqlite",
  indexer: "indexer/indexer.sqlite",
  nostr: "nostr/chat.sqlite",
  identity: "identity/identity.sqlite",
  bots: "bots/bots.sqlite",
  invitations: "web/invitations.sqlite",
  push: "push/push.sqlite",
} as const;

const LOOPBACK = "127.0.0.1";
const postgres = z.string().min(1).optional();
const label = z.string().min(1).max(40);
const publicOrigin = secureUrl.refine(
  (url) => URL.parse(url)?.origin === url,
  "expected an origin without a path, such as https://play.example",
);
const { chains, peers, logLevel, rollup } = documentSchema.shape;

const token = z.strictObject({
  symbol: label,
  decimals: z.int().min(0).max(36),
  asset: z.int().positive().optional(),
  contracts: z.array(
    z.strictObject({ chainId: z.int().positive(), address: addressSetting, exchange: addressSetting.optional() }),
  ),
});

const tournament = z
  .strictObject({
    game: z.union([z.int().positive(), z.enum(GAMES)], `expected a game's number, or one of ${GAMES.join(", ")}`),
    from: textSetting((text) => Number(parseTime(text)), "expected a time such as 2027-01-31T18:00:00Z"),
    minutes: z.int().min(1).max(1_440),
  })
  .transform(({ game, from, minutes }) => ({ gameId: game, from, until: from + 60 * minutes }));

const wagers = z.strictObject({
  enabled: z.boolean("expected true or false").default(true),
  minimumAge: z.int("expected an age in years, such as 18").min(1).max(99).optional(),
});

const link = z.url({ protocol: /^https$/, error: "expected a URL that starts with https://" }).max(300);
const links = z.strictObject({
  terms: link.optional(),
  contact: z
    .union([link, z.email().transform((email) => `mailto:${email}`)], "expected an email address or an https:// URL")
    .optional(),
  developerGuide: link.optional(),
  source: link.optional(),
});

export const siteChainSchema = chains.element.extend({
  title: label.optional(),
  nativeSymbol: label.optional(),
  walletRpc: publicHttpUrl.optional(),
  visitorRpcUrl: httpUrl.optional(),
  lockboxes: z.array(addressSetting).default([]),
});

/** Schema of `site.yaml`, documented in `../config.example.yaml`. */
export const siteSchema = z.strictObject({
  name: label.optional(),
  origin: publicOrigin.optional(),
  filesOrigin: publicOrigin.optional(),
  tokenSecretFile: z.string().min(1).optional(),
  chains: z.array(siteChainSchema).min(1, "must list at least the home chain").max(255),
  directory: z.string().min(1).default("data/site"),
  postgres,
  machines: machinesSchema,
  stake: nativeAmount.transform(floorAmount).prefault(0.001),
  certifiedAbove: nativeAmount.prefault(0.1),
  wagers: wagers.prefault({}),
  links: links.prefault({}),
  games: z.record(z.enum(GAMES), z.int().positive()).optional(),
  tournaments: z.array(tournament).max(20).default([]),
  shopkeeper: addressSetting.optional(),
  tokens: z.array(token).default([]),
  monitor: SUPERVISOR.settings,
  web: WEB.settings,
  proxy: PROXY.settings,
  sequencer: SEQUENCER.settings,
  indexer: INDEXER.settings,
  sponsor: SPONSOR.settings,
  keeper: KEEPER.settings,
  files: FILES.settings,
  nostr: NOSTR.settings,
  identity: IDENTITY.settings,
  push: PUSH.settings,
  bots: BOTS.settings,
  live: LIVE.settings,
  pollMs: rollup.unwrap().shape.pollMs,
  snapshotHours: rollup.unwrap().shape.snapshotHours,
  peers: peers.unwrap().default({ static: [], fromRegistry: true }),
  logLevel,
});

export type SiteFile = z.output<typeof siteSchema>;

/** Reads a site's configuration file, and passes its values to `use`, whose errors then name the file and the line. */
export const withSiteFile = <Result>(path: string, use: (file: SiteFile) => Result): Result =>
  loadSettings(path, "site", (text) => use(parseSettings(siteSchema, text)));

/** A site's configuration of one chain, with the chain's deployment file. */
export interface SiteChain
  extends ChainConfig, Pick<SiteFile["chains"][number], "title" | "nativeSymbol" | "walletRpc" | "visitorRpcUrl"> {
  readonly deploymentFile: Deployed;
}

/** IDs of the sample games in `GameRegistry`. */
export type SiteGames = Readonly<Record<GameName, number>>;

/**
 * A site's configuration file, resolved into a configuration for each service. These do not include the sample games'
 * IDs yet, because those have to be read from the chain.
 */
export interface SiteConfig extends Pick<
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
  /** Undefined if this machine runs no sequencer. */
  readonly sequencer: RelayerConfig | undefined;
  readonly sponsor: Omit<SponsorConfig, "games">;
  /** Undefined if no keeper key is configured. */
  readonly keeper: KeeperConfig | undefined;
  readonly indexer: IndexerConfig;
  readonly files: FilesConfig;
  readonly nostr: NostrConfig & StorageConfig & Listening;
  readonly identity: IdentityConfig & Listening;
  readonly push: PushConfig;
  readonly bots: BotsConfig;
  readonly live: LiveConfig;
  /**
   * Highest wager, in wei, at which the web app reveals a player's secret without waiting for the validators' batch
   * certificate.
   */
  readonly certifiedAbove: bigint;
  readonly web: Omit<WebConfig, "network">;
}

/** Returns the URL at which a local process can reach a server. */
export function urlOf({ host, port }: Listening): string {
  const reached = host === "0.0.0.0" || host === "::" ? LOOPBACK : host;
  return `http://${isIP(reached) === 6 ? `[${reached}]` : reached}:${port}`;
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
  const storeAt = (key: string, url?: string) =>
    url === undefined ? undefined : { postgres: postgresUrl(key, url, folder) };
  const shared = storeAt("postgres", file.postgres);
  const storeOf = (name: keyof typeof SQLITE_FILES) => shared ?? { sqlite: join(directory, SQLITE_FILES[name]) };
  const place = (offset: number, given: { readonly host?: string; readonly port?: number | undefined }) => ({
    host: hostOn(layout, given.host),
    port: given.port ?? file.web.port + offset,
  });
  const tokenSecretFile = resolve(folder, file.tokenSecretFile ?? join(directory, "token-secret"));
  const behindWeb = { proxies: [LOOPBACK], tokenSecretFile };
  const providers = visitorProviders(chains, file.web.totalCallsPerSecond);
  const visitorRpc = providers[0] as VisitorProvider;
  const relayerOf = relayerConfigs(file, folder, directory, tokenSecretFile);
  const own = typeof file.sequencer === "string" ? undefined : file.sequencer;
  const sequencer = own && layout.sequencer && relayerOf("sequencer", own, layout.sequencer);
  const sequencerUrl = sequencerUrlOf(file, layout);
  // The services that run on all web machines at once share the limit. The others are active on only one machine.
  const perMachine = providers.map(({ url, totalCallsPerSecond }) => ({
    url,
    totalCallsPerSecond: totalCallsPerSecond / layout.webServers.length,
  }));
  const sharedRpc = perMachine[0] as VisitorRpcConfig;
  const sequencerBytes = sequencerBytesOf(sequencer);
  const indexer: IndexerConfig = {
    ...file.indexer,
    sequencerBytes,
    ...place(3, file.indexer),
    ...behindWeb,
    peers: file.peers,
    chains: chains.map((chain, at) =>
      indexerChainOf(chain, file.chains[at]?.lockboxes ?? [], perMachine[at] as VisitorRpcConfig),
    ),
    store: storeOf("indexer"),
    directory: join(directory, "indexer"),
  };
  const sponsor = {
    ...file.sponsor,
    stake: file.stake,
    sequencer: sequencerUrl,
    visitorRpc: sharedRpc,
    relayer: relayerOf(
      "sponsor",
      file.sponsor,
      place(4, file.sponsor),
      storeAt("sponsor.postgres", file.sponsor.postgres) ?? shared,
    ),
    restoreMarker: join(directory, "sponsor", RESTORE_MARKER),
    ...sponsorContracts(chains[0].deploymentFile),
  };
  const files = { ...filesOf(file, folder, directory), ...place(5, file.files), ...behindWeb, sequencerBytes };
  const nostr = {
    ...nostrOf(file, chains[0], folder, directory),
    ...place(6, file.nostr),
    ...behindWeb,
    visitorRpc,
    sequencer: sequencerUrl,
    rollup: (sponsor.relayer.rollup as RollupConfig).address,
    store: storeOf("nostr"),
    directory,
    sequencerBytes,
  };
  const identity = {
    ...identityOf(file, folder),
    ...place(8, file.identity),
    ...behindWeb,
    files: urlOf(files),
    chainId: nostr.chainId,
    store: storeOf("identity"),
    secretsKeyFile: nostr.keyFile,
  };
  const push = {
    ...place(11, file.push),
    ...behindWeb,
    origin: file.origin,
    sequencer: sequencerUrl,
    web: urlOf(file.web),
    indexer: urlOf(indexer),
    hosts: file.push.hosts,
    store: storeOf("push"),
    secretsKeyFile: nostr.keyFile,
    invitations: storeOf("invitations"),
  };
  const live = liveOf(file, layout, tokenSecretFile);
  const web = {
    live: urlOf(live),
    push: urlOf(push),
    nostr: urlOf(nostr),
    identity: urlOf(identity),
    tokenSecretFile,
    ownsSequencer: own !== undefined,
    ...(file.keeper && { keeper: urlOf(place(7, file.keeper)) }),
    bots: urlOf(place(10, file.bots)),
    store: push.invitations,
    fallback: { peers: files.peers, denylist: files.denylist },
    ...webOf(file, chains, perMachine, folder),
    sequencer: sequencerUrl,
    indexer: urlOf(indexer),
    sponsor: urlOf(sponsor.relayer.api),
    files: urlOf(files),
  };
  return {
    ...file,
    path: resolve(path),
    directory,
    tokenSecretFile,
    chains,
    monitor: place(1, file.monitor),
    rollup: sponsor.relayer.rollup as RollupConfig,
    sequencer,
    sponsor,
    indexer,
    files,
    nostr,
    identity,
    web,
    visitorRpc,
    visitorProviders: providers,
    layout,
    push,
    live,
    bots: botsOf({ ...file.bots, ...place(10, file.bots), ...behindWeb }, web, nostr, directory, storeOf("bots")),
    keeper:
      file.keeper && keeperOf(relayerOf("keeper", file.keeper, place(7, file.keeper)), chains[0], web, visitorRpc),
  };
}

/** Completes a site's configuration file with the environment variables and this machine's entry. */
function completeSiteFile(
  given: SiteFile,
  env: NodeJS.ProcessEnv,
): { readonly file: SiteFile; readonly layout: Layout } {
  requireSeparateOrigins(given);
  const layout = layoutOf(given, env);
  const { web, sequencer, sponsor, indexer } = given;
  // Any machine may forward a visitor's request. A connection to a loopback address comes from 127.0.0.1.
  const proxies = [
    ...layout.machines.map(({ address }) => address),
    ...(layout.localHost === LOOPBACK ? [] : [LOOPBACK]),
  ];
  const log =
    variableValue(env.SEQUENCER_DATABASE_URL) ?? (typeof sequencer === "string" ? undefined : sequencer.postgres);
  const file: SiteFile = {
    ...given,
    postgres: variableValue(env.DATABASE_URL) ?? given.postgres,
    keeper: layout.machine?.keeper ?? given.keeper,
    web: { ...web, host: layout.machine?.address ?? web.host, proxies: [...web.proxies, ...proxies] },
    sequencer:
      typeof sequencer === "string"
        ? sequencer
        : { ...sequencer, postgres: log, proxies: [...sequencer.proxies, ...proxies] },
    sponsor: { ...sponsor, postgres: variableValue(env.SPONSOR_DATABASE_URL) ?? sponsor.postgres },
    indexer: { ...indexer, follow: indexer.follow && layout.follows },
  };
  if (layout.roles.every((role) => role === "proxy")) {
    throw configError(["machines: this machine has only the role proxy, so it runs only `site proxy`."]);
  }
  if (layout.webServers.length > 1 && file.postgres === undefined) {
    throw configError(["postgres: several web machines need a shared database. Set this, or set DATABASE_URL."]);
  }
  if (layout.sequencers.length > 1 && layout.sequencer !== undefined && log === undefined) {
    throw configError([
      "sequencer.postgres: sequencers on several machines need a shared log, or they would accept conflicting " +
        "transactions. Set this, or set SEQUENCER_DATABASE_URL.",
    ]);
  }
  return { file, layout };
}

/** Returns the URL at which this machine's services reach the sequencer, or the leader of several. */
function sequencerUrlOf({ sequencer }: SiteFile, { leader, sequencers }: Layout): string {
  const given = typeof sequencer === "string" ? sequencer : sequencer.url;
  return given?.replace(/\/+$/, "") ?? urlOf(leader ?? (sequencers[0] as Listening));
}

/** Resolves the web server's settings that do not depend on the other services. */
function webOf(file: SiteFile, chains: SiteConfig["chains"], rpcs: readonly VisitorRpcConfig[], folder: string) {
  const { web, origin, filesOrigin } = file;
  const [home, ...others] = rpcs as [VisitorRpcConfig, ...VisitorRpcConfig[]];
  const { contracts } = chains[0].deploymentFile;
  return {
    ...web,
    origin,
    filesOrigin,
    rpcUrl: home.url,
    totalCallsPerSecond: home.totalCallsPerSecond,
    essentialContracts: ESSENTIAL_CONTRACTS.flatMap((name) => contracts[name]?.address.toLowerCase() ?? []),
    otherChains: Object.fromEntries(others.map((rpc, at) => [`${chains[at + 1]?.chainId}`, rpc])),
    appDirectory: web.appDirectory === undefined ? WEB_APP_DIRECTORY : resolve(folder, web.appDirectory),
    airdrops: web.airdrops && resolve(folder, web.airdrops),
  };
}

/** Resolves the file service's settings that do not depend on the other services. */
function filesOf({ files }: SiteFile, folder: string, directory: string) {
  const s3 = files.s3 && { ...files.s3, secretFile: resolve(folder, files.s3.secretFile) };
  return { ...files, s3, directory: join(directory, "files") };
}

/** Resolves the chat relay's settings that do not depend on the other services. */
function nostrOf({ nostr, origin }: SiteFile, home: SiteChain, folder: string, directory: string) {
  return {
    ...nostr,
    names: nostr.names.length > 0 || origin === undefined ? nostr.names : [new URL(origin).hostname],
    chainId: Number(home.chainId),
    assets: home.deploymentFile.contracts.GameAssets?.address as string,
    keyFile: resolve(folder, nostr.keyFile ?? join(directory, "nostr/key-server.key")),
  };
}

function botsOf(
  own: Pick<BotsConfig, "maxSeats" | "host" | "port" | "proxies" | "tokenSecretFile">,
  web: Listening & Pick<BotsConfig, "sequencer" | "sponsor" | "ownsSequencer">,
  { chainId, rollup, keyFile: secretsKeyFile }: Pick<SiteConfig["nostr"], "chainId" | "rollup" | "keyFile">,
  directory: string,
  store: BotsConfig["store"],
): BotsConfig {
  const { sequencer, sponsor, ownsSequencer } = web;
  const keyFile = join(directory, "bots/bots.key");
  const venue = { chainId: BigInt(chainId), rollup };
  return { ...own, sequencer, sponsor, ownsSequencer, web: urlOf(web), keyFile, secretsKeyFile, store, venue };
}

function liveOf(file: SiteFile, layout: Layout, tokenSecretFile: string): LiveConfig {
  // A machine without the role web runs no referee, so any entry will do there.
  const at = Math.max(
    layout.referees.findIndex(({ host }) => host === layout.machine?.address),
    0,
  );
  return {
    ...file.live,
    ...(layout.referees[at] as Listening),
    machine: at + 1,
    tokenSecretFile,
    sequencer: sequencerUrlOf(file, layout),
    web: urlOf(file.web),
  };
}

const sponsorContracts = ({ contracts }: Deployed) => ({
  vault: contracts.RollupVault?.address as string,
  names: contracts.Names?.address,
  quests: contracts.GameQuests?.address as string,
});

function keeperOf(
  { sender, store, api }: RelayerConfig,
  chain: SiteChain,
  { indexer, sequencer }: Pick<KeeperConfig, "indexer" | "sequencer">,
  visitorRpc: VisitorRpcConfig,
): KeeperConfig {
  return {
    host: api.host,
    port: api.port,
    chain,
    sender: sender as KeySource,
    indexer,
    sequencer,
    ...(store as { readonly sqlite: string }),
    contracts: chain.deploymentFile.contracts,
    visitorRpc,
  };
}

/**
 * Completes a chain's configuration with the data from its deployment file. `at` is the chain's position in the
 * configuration file.
 */
export function siteChainOf(
  { deployment, ...given }: SiteFile["chains"][number],
  at: number,
  folder: string,
): SiteChain {
  const deploymentFile = readDeploymentFile(resolve(folder, deployment), `chains.${at}.deployment`);
  return {
    ...given,
    ...chainFrom({ ...given, chainId: BigInt(deploymentFile.chainId), contracts: deploymentFile.contracts }),
    deploymentFile,
  };
}

function identityOf({ origin, identity }: SiteFile, folder: string): SiteFile["identity"] & Pick<SiteFile, "origin"> {
  const { google, apple } = identity;
  if (origin === undefined && (google ?? apple) !== undefined) {
    throw configError([
      "origin: set this to the web app's origin. Google and Apple redirect players there after login.",
    ]);
  }
  const found = <Given extends { secretFile: string }>(given?: Given) =>
    given && { ...given, secretFile: resolve(folder, given.secretFile) };
  return { ...identity, origin, google: found(google), apple: found(apple) };
}

function chainsOf(file: SiteFile, folder: string): SiteConfig["chains"] {
  const chains = file.chains.map((chain, at) => siteChainOf(chain, at, folder));
  const [home] = chains as [SiteChain];
  const { gift, dailyGifts, ipPercent } = file.sponsor;
  const nameOf = (key?: SiteFile["sponsor"]["sender"]) =>
    key !== undefined && "rpc" in key ? key.address.toLowerCase() : JSON.stringify(key);
  const otherKeys = [file.sponsor, file.sequencer].map((each) => typeof each === "object" && nameOf(each.sender));
  const problems = [
    otherKeys.includes(nameOf(file.keeper?.sender)) &&
      "keeper.sender: the keeper needs its own key, which no other service uses.",
    home.deploymentFile.contracts.RollupVault === undefined &&
      "chains.0.deployment: the first entry must be the home chain's deployment file.",
    new Set(chains.map(({ chainId }) => chainId)).size < chains.length &&
      "chains: two deployment files are for the same chain. Remove one.",
    isTestChain(home.chainId) &&
      gift < file.stake &&
      "sponsor.gift: must be at least the value of stake, or new players cannot afford a game.",
    isTestChain(home.chainId) &&
      100 * Number(gift) > Number(dailyGifts) * ipPercent &&
      "sponsor.dailyGifts: the share for one IP address is less than one gift. Raise dailyGifts or ipPercent.",
  ].filter((problem) => problem !== false);
  if (problems.length > 0) throw configError(problems);
  return [home, ...chains.slice(1)];
}

/** Returns a function that configures a service as a relayer of the home chain. */
function relayerConfigs(file: SiteFile, folder: string, directory: string, tokenSecretFile: string) {
  const NO_ROLES = documentSchema.shape.roles.parse({});
  return (
    name: "sequencer" | "sponsor" | "keeper",
    given: Exclude<SiteFile["sequencer"], string> | Pick<SiteFile["sponsor"], "sender">,
    { host, port }: Listening,
    store: ConfigFile["store"] = { sqlite: join(directory, SQLITE_FILES[name]) },
  ): RelayerConfig => {
    const sequencer =
      "batch" in given
        ? { ...given, origin: file.origin, wagers: file.wagers.enabled, directory: join(directory, name, "log") }
        : undefined;
    // Local requests come from the address that the server listens on, so that address is trusted as a proxy too.
    const proxies = [LOOPBACK, ...(isIP(host) === 0 ? [] : [host]), ...(sequencer?.proxies ?? [])];
    const config = resolveConfig(
      {
        operator: name,
        send: true,
        sender: given.sender,
        store,
        peers: file.peers,
        logLevel: file.logLevel,
        submitEvidence: false,
        roles: { ...NO_ROLES, sequencer: name === "sequencer", challenger: name === "sponsor" },
        chains: file.chains.slice(0, 1),
        rollup: {
          ...rollup.parse({}),
          pollMs: file.pollMs,
          snapshotHours: file.snapshotHours,
          sequencer,
          directory: join(directory, name, "state"),
          snapshots: join(directory, name, "snapshots"),
        },
        api: { host, port, proxies, channels: false },
      },
      folder,
    );
    return { ...config, api: { ...config.api, tokenSecretFile } };
  };
}
