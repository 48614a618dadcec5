import { mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { stringify } from "yaml";
import type { LocalNetwork, LocalNetworkOptions } from "../network";
import { startRelayerProcess, type RelayerProcess } from "../relayerProcess";

interface LocalIndexOptions {
  /** Folder of the network, with its deployment records. */
  readonly directory: string;
  readonly port: number;
  /** Lockboxes of the home chain. */
  readonly lockboxes: readonly string[];
  readonly endpointsOf?: LocalNetworkOptions["endpointsOf"];
}

/** Starts the index of a local network. */
export async function startLocalIndex(
  { home, away, relayers }: LocalNetwork,
  { directory, port, lockboxes, endpointsOf }: LocalIndexOptions,
): Promise<RelayerProcess> {
  const folder = join(directory, "index");
  mkdirSync(folder, { recursive: true });
  const endpoints = await Promise.all([home, away].map(async (chain) => endpointsOf?.("index", chain)));
  const chains = [home, away].map(({ name, node, votes }, at) => ({
    name,
    deployment: resolve(directory, `${name}.json`),
    endpoints: endpoints[at] ?? [node.url],
    epochLength: votes?.epochLength,
    lockboxes: name === home.name ? lockboxes : [],
  }));
  // All visitors of a local network have one address, and its clock can be moved by years.
  const local = { requestsPerSecond: 1_000, layer2Days: 36_500 };
  const config = { port, chains, ...local, peers: { static: relayers.map(({ url }) => url) } };
  return startRelayerProcess(
    stringify(config),
    { name: "index", url: `http://127.0.0.1:${port}`, directory: folder },
    "index",
  );
}
