import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Wallet } from "ethers";
import { stringify } from "yaml";
import { LOCAL } from "../../devnet/differences";
import { ACCOUNTS, chainFile, deployLocalNetwork } from "../../devnet/network";
import type { LocalChains, LocalNetwork, LocalNetworkOptions } from "../../devnet/network";
import { freePort } from "../../devnet/nodes/nodes";
import { startRelayerProcess, type RelayerProcess } from "../../devnet/relayerProcess";
import { placeSafeContracts } from "../../devnet/safeContracts";
import { until } from "../../devnet/site/passTime";
import { createLinkedToken, type LinkedToken } from "../../devnet/tokens";
import { TOTAL_CALLS_PER_SECOND } from "../../runtime/chain/endpoints/visitorRpc";
import { mined } from "../../sdk/chain/mined";
import { SequencerApi } from "../../sdk/layer2/sequencerApi";
import { urlOf } from "../../services/site/serverUrl";
import { launch } from "../../services/supervisor/launch";
import { SERVICES } from "../../services/supervisor/services";
import { loadSiteConfig, type SiteConfig } from "../../services/supervisor/siteConfig";
import { servicesOf } from "../../services/supervisor/siteServices";
import { SequencerPair } from "./failover/sequencerPair";
import { startSharedLog, type SharedLog } from "./failover/sharedLog";

/** The name of the sequencer's service. With a standby, its processes are `sequencer-1` and `sequencer-2`. */
export const SEQUENCER = "sequencer";

/** The tokens that are bridged between the chains. */
export interface Tokens {
  readonly gold: LinkedToken;
  /**
   * A token whose counterpart on the remote chain is paused. Its bridge transfers fail there and are reclaimed on the
   * home chain.
   */
  readonly frost: LinkedToken;
}

/**
 * A local network that includes a site. Each service runs in its own process, so it has its own RPC endpoints and log,
 * and can be restarted independently.
 */
export interface ChaosNetwork extends LocalNetwork {
  /** The URL of the only sequencer, or of the reverse proxy that passes connections to the leader. */
  readonly sequencerUrl: string;
  readonly sequencers: readonly RelayerProcess[];
  /** The two sequencers. Both this and `postgres`, the URL of their database, are set only in a run with a standby. */
  readonly pair: SequencerPair | undefined;
  readonly postgres: string | undefined;
  /** The site's services other than the sequencer. */
  readonly services: readonly RelayerProcess[];
  readonly site: SiteConfig;
  /** URL of the web server. */
  readonly origin: string;
  readonly tokens: Tokens;
}

type Options = LocalNetworkOptions & { readonly sitePort: number };

/**
 * Starts the chains, the relayers and a site, and resolves when all of them respond. If startup fails, anything that
 * was already started stops when this process exits.
 */
export async function startChaosNetwork(
  given: LocalNetworkOptions & { readonly standby: boolean },
  signal: AbortSignal,
): Promise<ChaosNetwork> {
  const options = { ...given, sitePort: await freePort() };
  const shared = given.standby ? await startSharedLog(options.sitePort) : undefined;
  const deployed = await deployLocalNetwork(options);
  const gold = await createLinkedToken(deployed, "GOLD", "Game Gold");
  const frost = await createLinkedToken(deployed, "FROST", "Frozen Gold");
  await mined(frost.remote.pause());
  await placeSafeContracts((method, params) => deployed.home.node.rpc(method, params));
  const [network, started] = await Promise.all([deployed.start(), startSite(deployed, options, shared, signal)]);
  const { site, sequencers, services } = started;
  const sequencerUrl = site.web.sequencer;
  const pair = sequencers.length === 2 ? new SequencerPair(sequencers) : undefined;
  if (pair !== undefined) await until("a leader and a standby", async () => (await pair.roles()) !== undefined);
  const api = new SequencerApi(sequencerUrl, fetch);
  await until("the sequencer", async () => (await api.info().catch(() => undefined)) !== undefined);
  return {
    ...network,
    ...started,
    origin: urlOf(site.web),
    tokens: { gold, frost },
    sequencerUrl,
    pair,
    postgres: shared?.postgres,
    async stop() {
      await Promise.all([...sequencers, ...services].map((service) => service.stop()));
      await Promise.all([network.stop(), shared?.stop()]);
    },
  };
}

/**
 * Starts each service of the site in its own process. The configuration sets only chains, keys, ports, a proxy and
 * an easy proof of work, so all limits and timings are the defaults for a public site with a spare RPC provider.
 */
async function startSite(deployed: LocalChains, options: Options, shared: SharedLog | undefined, signal: AbortSignal) {
  const { directory, preload, onProgress } = options;
  const parts: Record<string, object> = {
    web: { proxies: ["127.0.0.1"], tokenDifficulty: 1, totalCallsPerSecond: TOTAL_CALLS_PER_SECOND },
  };
  for (const name of ["sequencer", "sponsor", "keeper"] as const) {
    parts[name] = { sender: { privateKey: (deployed.home.account(ACCOUNTS[name]).signer as Wallet).privateKey } };
  }
  for (const name of Object.keys(SERVICES)) {
    parts[name] = { ...parts[name], port: name === SEQUENCER ? options.sitePort : await freePort() };
  }
  if (shared !== undefined) parts.sequencer = { ...parts.sequencer, postgres: shared.postgres, url: shared.url };
  const fileOf = async (name: string, own: object = {}): Promise<string> => {
    const chains = (["home", "remote"] as const).map(async (key) => ({
      ...(await chainFile(name, deployed[key], options)),
      ...LOCAL.chains.names[key],
      walletRpc: deployed[key].node.url,
    }));
    return stringify({ directory, chains: await Promise.all(chains), ...parts, ...own });
  };
  const path = join(directory, "site.yaml");
  writeFileSync(path, await fileOf("site"));
  const site = loadSiteConfig(path);
  await launch(site, onProgress, signal);
  const start = async (service: string, name: string, url: string, own?: object): Promise<RelayerProcess> => {
    const place = { name, url, directory: join(directory, name), preload };
    mkdirSync(place.directory, { recursive: true });
    return startRelayerProcess(await fileOf(name, own), place, "site", [service]);
  };
  // As on separate machines, each sequencer of a pair has its own data directory, and the site's token secret.
  const startPaired = (name: string, port: number): Promise<RelayerProcess> =>
    start(SEQUENCER, name, `http://127.0.0.1:${port}`, {
      directory: join(directory, name),
      tokenSecretFile: site.tokenSecretFile,
      sequencer: { ...parts.sequencer, port },
    });
  const others = servicesOf(site).filter(({ name }) => name !== SEQUENCER);
  const [sequencers, services] = await Promise.all([
    shared === undefined
      ? Promise.all([start(SEQUENCER, SEQUENCER, site.web.sequencer)])
      : Promise.all([startPaired("sequencer-1", shared.ports[0]), startPaired("sequencer-2", shared.ports[1])]),
    Promise.all(others.map(({ name, ...server }) => start(name, name, urlOf(server)))),
  ]);
  return { site, sequencers, services };
}
