import { createRequire } from "node:module";
import { join } from "node:path";
import type { RollupContracts } from "../../../deploy/deploymentFile/deployedContracts";
import type { RollupDeps } from "../../../relayer/layer2/runFollower";
import type { Store } from "../../../relayer/store/store";
import { TaskError } from "../../taskError";
import { loadDeploymentFile, openDeployment } from "../../openDeployment";
import { parseUrl } from "../../parseValues";
import type { Session } from "../../session";
import type * as storeModule from "../../../relayer/store/store";
import type * as endpointQuorumModule from "../../../runtime/chain/endpointQuorum";
import type * as nodePeerModule from "../../../relayer/layer2/peers/nodePeer";
import type * as ledgerCryptoModule from "../../../relayer/layer2/signatures/ledgerCrypto";
import type * as kzgThreadsModule from "../../../relayer/layer2/kzg/kzgThreads";
import type * as systemClockModule from "../../../runtime/systemClock";

/** Loads a module when the task runs. In a task, `import()` cannot load TypeScript. */
const load = createRequire(__filename);

/** Parameters that say where a task reads the chain. */
export interface ChainDataArgs {
  readonly rpcUrls?: string;
  readonly node?: string;
}

export const RPC_URLS_HELP =
  "Comma-separated RPC URLs to read layer 1 from. A majority must agree (default: the network's RPC URL)";
export const NODE_HELP =
  "URL of a rollup node to download the latest final state from (default: re-execute from the first batch)";

const POLL_MS = 500;

/** Runs `use` with all that re-executing layer 2 needs; the store is open while it runs. */
export async function withChainData<Result>(
  session: Session,
  contracts: RollupContracts,
  args: ChainDataArgs,
  use: (deps: Omit<RollupDeps, "emit" | "challenger"> & { readonly store: Store }) => Promise<Result>,
): Promise<Result> {
  // Hardhat loads every task at every start: what only these need waits until then.
  const { Store: Stores } = load("../../../relayer/store/store") as typeof storeModule;
  const { EndpointQuorum } = load("../../../runtime/chain/endpointQuorum") as typeof endpointQuorumModule;
  const { NodePeer } = load("../../../relayer/layer2/peers/nodePeer") as typeof nodePeerModule;
  const { createLedgerCrypto } = load("../../../relayer/layer2/signatures/ledgerCrypto") as typeof ledgerCryptoModule;
  const { KzgThreads } = load("../../../relayer/layer2/kzg/kzgThreads") as typeof kzgThreadsModule;
  const { systemClock } = load("../../../runtime/systemClock") as typeof systemClockModule;
  const { chainId, live } = session;
  const rollup = (await contracts.rollup.getAddress()).toLowerCase();
  const endpoints = endpointsOf(session, args.rpcUrls);
  const peers = args.node === undefined ? [] : [new NodePeer(parseUrl("node", args.node))];
  const { gateway } = await openDeployment(session);
  const deploymentFile = await loadDeploymentFile(session);
  // The salt of a commitment outlives a crash; a local chain does not.
  const folder = join(session.hre.config.paths.root, ".data", "challenges");
  const store = await Stores.open({ sqlite: live ? join(folder, `${chainId}-${rollup}.sqlite`) : ":memory:" });
  const blobProver = new KzgThreads(1);
  try {
    return await use({
      rollup: { chainId, rollup },
      gateway: (await gateway.getAddress()).toLowerCase(),
      startBlock: BigInt(deploymentFile.contracts.Rollup?.block ?? 0),
      pollMs: POLL_MS,
      reader: new EndpointQuorum({
        chainId,
        endpoints,
        quorum: Math.floor(endpoints.length / 2) + 1,
        finality: live ? "finalized" : "latest",
      }),
      store,
      crypto: await createLedgerCrypto(),
      blobProver,
      clock: systemClock,
      peers: () => peers,
    });
  } finally {
    await blobProver.close();
    await store.close();
  }
}

function endpointsOf({ hre, network }: Session, given: string | undefined): readonly string[] {
  if (given !== undefined) {
    // One that is named twice is still one.
    return [...new Set(given.split(",").map((url) => parseUrl("rpc-urls", url.trim())))];
  }
  const { config } = hre.network;
  if ("url" in config && config.url !== undefined) return [config.url];
  throw new TaskError(`The network ${network} has no RPC URL. Pass one or more as --rpc-urls.`);
}
