import { join } from "node:path";
import { isBsc } from "../../protocol/chains";
import { followsRollup, type ChainConfig, type RelayerConfig } from "../config/config";
import { RelayerError } from "../../runtime/errors";
import type { Closable } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { Metrics } from "../../runtime/metrics/metrics";
import { PeerList } from "../role/peerList";
import { systemClock } from "../../runtime/systemClock";
import { MANIFEST } from "../layer2/sequencer/storage/logManifest";
import { requireMoved } from "../../runtime/files/movedData";
import { requireUsable } from "../../runtime/files/unusableFile";
import { EndpointQuorum } from "../../runtime/chain/endpointQuorum";
import { endpointObserver } from "../../runtime/chain/endpoints/observeEndpoints";
import type { Context, Reader } from "../role/role";
import { Store } from "../store/store";
import { lockStore } from "../store/storeLock";
import { pollingOf } from "./polling";
import { txManagersOf } from "./txManagers";
import { KeySigner, type KeyOptions } from "../../runtime/config/keystore";
import { RemoteKey } from "../../runtime/signers/remoteKey";
import { SignerMonitor } from "../../runtime/signers/signerMonitor";
import { checkData } from "../../runtime/backup/checkData";
import type { EndpointScreen } from "../../runtime/chain/endpoints/endpointPool";
import { relayerData } from "./relayerData";
import { screenFor } from "../../runtime/chain/contractCheck";
import { usedContracts } from "./usedContracts";
import { checkSignerNetworks, markSigners } from "./homeNetwork/signerNetwork";

/**
 * Opens the resources that all roles share. These are the keys, the database, and each chain's reader and transaction
 * manager. It first checks all stores and contracts, so that it changes nothing if this release cannot serve them.
 * @param closables A list to which each opened resource is added, in the order in which they must be closed.
 * @param moreContracts The names of the contracts that the process uses beyond those of its roles.
 */
export async function openContext(
  config: RelayerConfig,
  log: Log,
  prompt: KeyOptions["prompt"],
  closables: Closable[],
  moreContracts: readonly string[] = [],
): Promise<Context> {
  const metrics = new Metrics();
  const signerMonitor = new SignerMonitor({ log, metrics: metrics.remoteSigners, clock: systemClock });
  const keyOptions: KeyOptions = { prompt, warn: (message, context) => log.warn(context, message) };
  const checkedSigners = await checkSignerNetworks(config, prompt);
  const { signers, senderKey } = await openKeys(config, signerMonitor, keyOptions);
  requireTrustedBlocks(config);
  const followed = followsRollup(config) ? config.rollup : undefined;
  const logDirectory = followed?.sequencer?.postgres === undefined ? followed?.sequencer?.directory : undefined;
  for (const folder of [followed?.directory, followed?.snapshots, logDirectory]) {
    if (folder !== undefined) requireUsable("write", folder);
  }
  if (followed?.sequencer?.postgres !== undefined) requireMoved([join(followed.sequencer.directory, MANIFEST)]);
  const screening = config.chains.map(async (chain) => {
    const screen = await screenFor(chain, usedContracts(config, chain, moreContracts), log);
    return [chain.chainId, screen] as const;
  });
  const screens = new Map(await Promise.all(screening));
  await checkData(relayerData(config));
  const lock = lockStore(config.store);
  if (lock !== undefined) closables.unshift({ name: "store lock", close: async () => lock.release() });
  const store = await Store.open(config.store, (error) => log.warn({ error }, "store connection failed"));
  closables.unshift({ name: "store", close: () => store.close() });
  markSigners(checkedSigners, log);
  metrics.watchProcess();
  for (const [role, on] of Object.entries(config.roles)) metrics.role.set({ role }, on ? 1 : 0);
  const peers = new PeerList(config);
  const readers = new Map(
    config.chains.map((chain) => [
      chain.chainId,
      readerOf(config, chain, { store, log, metrics, peers }, screens.get(chain.chainId)),
    ]),
  );
  return {
    config,
    log,
    metrics,
    clock: systemClock,
    store,
    signers,
    senderKey,
    signerMonitor,
    peers,
    readers,
    txManagers:
      senderKey === undefined
        ? new Map()
        : txManagersOf(config, { wallet: senderKey, readers, screens, store, log, metrics }),
  };
}

/** Opens the keys that the roles need. */
async function openKeys(
  config: RelayerConfig,
  monitor: SignerMonitor,
  options: KeyOptions,
): Promise<Pick<Context, "signers" | "senderKey">> {
  const { attestor, certifier, deliverer, watchtower, challenger, sequencer } = config.roles;
  const signers: Context["signers"][number][] = [];
  for (const name of attestor || certifier ? (["signer", "nextSigner"] as const) : []) {
    const source = config[name];
    if (source === undefined) continue;
    const key = await monitor.open(name, source, options);
    if (key.address === signers[0]?.address) {
      throw new RelayerError("CONFIG_INVALID", "signer and nextSigner are the same key. Delete nextSigner.");
    }
    signers.push(key instanceof RemoteKey ? key : new KeySigner(key.privateKey));
  }
  const { send, sender } = config;
  const sends = send && (deliverer || watchtower || certifier || challenger || sequencer);
  return {
    signers,
    senderKey: sends && sender !== undefined ? await monitor.open("sender", sender, options) : undefined,
  };
}

/**
 * Throws CONFIG_INVALID if a BSC chain has no trusted block, from which the relayer verifies validator votes. BSC's RPC
 * endpoints are trusted only if the operator sets `quorumFallback`. A process without roles is exempt, because it does
 * not read any chain.
 */
function requireTrustedBlocks({ roles, chains }: RelayerConfig): void {
  if (!Object.values(roles).some(Boolean)) return;
  for (const { name, chainId, votes, quorumFallback } of chains) {
    if (votes !== undefined || quorumFallback || !isBsc(chainId)) continue;
    throw new RelayerError(
      "CONFIG_INVALID",
      `chains[${name}].votes.trustedBlock is missing. Run \`relayer doctor\` to get a recent BSC block hash, ` +
        `verify it independently, and set it there.`,
    );
  }
}

function readerOf(
  config: RelayerConfig,
  chain: ChainConfig,
  { store, log, metrics, peers }: Pick<Context, "store" | "log" | "metrics" | "peers">,
  screen: EndpointScreen | undefined,
): Reader {
  return new EndpointQuorum({
    chainId: chain.chainId,
    endpoints: chain.endpoints,
    quorum: chain.quorum,
    finality: chain.finality,
    votes: chain.votes && {
      ...chain.votes,
      forks: chain.forks,
      onRecovered: (epochs) =>
        log.warn({ chain: chain.name, ...epochs }, "light client recovered from a pause in votes"),
      memory: store.followedEpochs.memoryOf(chain.chainId),
      clock: systemClock,
    },
    polling: pollingOf(config, chain, { peers, clock: systemClock }),
    logRange: chain.logRange,
    timeoutMs: chain.requestTimeoutMs,
    observe: endpointObserver(chain, { log, metrics }),
    screen,
  });
}
