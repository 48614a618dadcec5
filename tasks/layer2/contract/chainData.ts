import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { RollupContracts } from "../../../deploy/deploymentFile/deployedContracts";
import type { RollupDeps } from "../../../relayer/layer2/runFollower";
import type { Store } from "../../../relayer/store/store";
import { failureCode } from "../../../runtime/errors";
import { createIgnoredFolder } from "../../../sdk/store/gitIgnore";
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
import type * as replicaFileModule from "../../../relayer/layer2/replica/replicaFile";
import { isDryRun } from "../../dryRun/dryRun";

/** CLI parameters that select the RPC URLs and the rollup node from which a task reads chain data. */
export interface ChainDataArgs {
  readonly rpcUrls?: string;
  readonly node?: string;
}

export const RPC_URLS_HELP =
  "Comma-separated RPC URLs to read layer 1 from. A majority must agree (default: the network's RPC URL)";
export const NODE_HELP =
  "URL of a rollup node to download the latest final state from (default: re-execute from the first batch)";

const POLL_MS = 500;
/** The memory for the pages of a state that is kept in a file, in bytes. */
const CACHE_BYTES = 256_000_000;

/** Runs `use` with the dependencies needed to re-execute layer 2 from layer 1 data, and closes them afterwards. */
export async function withChainData<Result>(...args: Parameters<typeof openAndUse<Result>>): Promise<Result> {
  return openAndUse(...args).catch((error: Error) => {
    const isDamaged = [error, error.cause].some((each) => failureCode(each) === "STATE_DAMAGED");
    if (!isDamaged) throw error;
    const folder = folderOf(args[0]);
    const advice = `Delete the folders in ${folder}, but not its files, and run this command again.`;
    throw new TaskError(`The state that an earlier run saved is damaged. ${advice}`, error);
  });
}

const folderOf = ({ hre }: Session): string => join(hre.config.paths.root, ".data", "challenges");

async function openAndUse<Result>(
  session: Session,
  contracts: RollupContracts,
  args: ChainDataArgs,
  use: (deps: Omit<RollupDeps, "emit" | "challenger"> & { readonly store: Store }) => Promise<Result>,
): Promise<Result> {
  // Under the rules of another release, an honest batch would look invalid.
  await session.requireServed();
  // Hardhat loads task modules at startup, so these dependencies are loaded only when they are needed.
  const { Store: Stores } = require("../../../relayer/store/store") as typeof storeModule;
  const { EndpointQuorum } = require("../../../runtime/chain/endpointQuorum") as typeof endpointQuorumModule;
  const { NodePeer } = require("../../../relayer/layer2/peers/nodePeer") as typeof nodePeerModule;
  const { createLedgerCrypto } =
    require("../../../relayer/layer2/signatures/ledgerCrypto") as typeof ledgerCryptoModule;
  const { KzgThreads } = require("../../../relayer/layer2/kzg/kzgThreads") as typeof kzgThreadsModule;
  const { systemClock } = require("../../../runtime/systemClock") as typeof systemClockModule;
  const { ReplicaFile } = require("../../../relayer/layer2/replica/replicaFile") as typeof replicaFileModule;
  const { chainId, live } = session;
  const rollup = (await contracts.rollup.getAddress()).toLowerCase();
  const endpoints = endpointsOf(session, args.rpcUrls);
  const peers = args.node === undefined ? [] : [new NodePeer(parseUrl("node", args.node))];
  const { gateway } = await openDeployment(session);
  const deploymentFile = await loadDeploymentFile(session);
  // On a live chain, files keep the salt of a proof commitment and the executed batches. A local chain is temporary.
  const folder = folderOf(session);
  const directory = live && !isDryRun() ? join(folder, `${chainId}-${rollup}`) : undefined;
  if (directory !== undefined) {
    createIgnoredFolder(folder);
    mkdirSync(directory, { recursive: true });
  }
  await using opened = new AsyncDisposableStack();
  const store = await Stores.open({ sqlite: directory === undefined ? ":memory:" : `${directory}.sqlite` });
  opened.defer(() => store.close());
  const blobProver = new KzgThreads(1);
  opened.defer(() => blobProver.close());
  const shared = { rollup: { chainId, rollup }, crypto: await createLedgerCrypto(), clock: systemClock };
  const keptIn = (directory: string) => {
    const storage = new ReplicaFile({ ...shared, directory, provesFinal: true, cacheBytes: CACHE_BYTES });
    opened.defer(() => storage.close());
    return { directory, storage };
  };
  return await use({
    ...shared,
    ...(directory !== undefined && keptIn(directory)),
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
    blobProver,
    peers: () => peers,
  });
}

function endpointsOf({ hre, network }: Session, given: string | undefined): readonly string[] {
  if (given !== undefined) {
    // Remove duplicates, so that a URL counts only once toward the majority.
    return [...new Set(given.split(",").map((url) => parseUrl("rpc-urls", url.trim())))];
  }
  const { config } = hre.network;
  if ("url" in config && config.url !== undefined) return [config.url];
  throw new TaskError(`The network ${network} has no RPC URL. Pass one or more as --rpc-urls.`);
}
