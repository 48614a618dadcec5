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
import { createLinkedToken } from "../../devnet/tokens";
import { launch } from "../../services/supervisor/launch";
import { SERVICES, servicesOf } from "../../services/supervisor/services";
import { loadSiteConfig, urlOf, type SiteConfig } from "../../services/supervisor/siteConfig";
import type { Tokens } from "./actors/messenger";

/**
 * A local network that includes a site. Each service runs in its own process, so it has its own RPC endpoints and log,
 * and can be restarted independently.
 */
export interface ChaosNetwork extends LocalNetwork {
  readonly sequencer: RelayerProcess;
  /** All services of the site, including the sequencer. */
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
export async function startChaosNetwork(given: LocalNetworkOptions, signal: AbortSignal): Promise<ChaosNetwork> {
  const options = { ...given, sitePort: await freePort() };
  const deployed = await deployLocalNetwork(options);
  const gold = await createLinkedToken(deployed, "GOLD", "Game Gold");
  const frost = await createLinkedToken(deployed, "FROST", "Frozen Gold");
  await (await frost.remote.pause()).wait();
  await placeSafeContracts((method, params) => deployed.home.node.rpc(method, params));
  const [network, { site, services }] = await Promise.all([deployed.start(), startSite(deployed, options, signal)]);
  return {
    ...{ ...network, site, services, origin: urlOf(site.web), tokens: { gold, frost } },
    sequencer: services.find(({ name }) => name === "sequencer") as RelayerProcess,
    async stop() {
      await Promise.all(services.map((service) => service.stop()));
      await network.stop();
    },
  };
}

/**
 * Starts each service of the site in its own process. The configuration sets only chains, keys, ports, a proxy and
 * an easy proof of work, so all limits and timings are the defaults for a public site.
 */
async function startSite(deployed: LocalChains, options: Options, signal: AbortSignal) {
  const { directory, preload, onProgress } = options;
  const parts: Record<string, object> = { web: { proxies: ["127.0.0.1"], tokenDifficulty: 1 } };
  for (const name of ["sequencer", "sponsor", "keeper"] as const) {
    parts[name] = { sender: { privateKey: (deployed.home.account(ACCOUNTS[name]).signer as Wallet).privateKey } };
  }
  for (const name of Object.keys(SERVICES)) {
    parts[name] = { ...parts[name], port: name === "sequencer" ? options.sitePort : await freePort() };
  }
  const fileOf = async (name: string): Promise<string> => {
    const chains = (["home", "remote"] as const).map(async (key) => ({
      ...(await chainFile(name, deployed[key], options)),
      ...{ ...LOCAL.chains.names[key], walletRpc: deployed[key].node.url },
    }));
    return stringify({ directory, chains: await Promise.all(chains), ...parts });
  };
  const path = join(directory, "site.yaml");
  writeFileSync(path, await fileOf("site"));
  const site = loadSiteConfig(path);
  await launch(site, onProgress, signal);
  const starting = servicesOf(site).map(async ({ name, ...server }) => {
    const place = { name, url: urlOf(server), directory: join(directory, name), preload };
    mkdirSync(place.directory, { recursive: true });
    return startRelayerProcess(await fileOf(name), place, "site", [name]);
  });
  return { site, services: await Promise.all(starting) };
}
