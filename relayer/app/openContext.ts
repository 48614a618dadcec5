import { Wallet } from "ethers";
import { isBsc } from "../../protocol/chains";
import { followsRollup, type ChainConfig, type RelayerConfig } from "../config/config";
import { RelayerError } from "../../runtime/errors";
import type { Closable } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { Metrics } from "../../runtime/metrics/metrics";
import { PeerList } from "../role/peerList";
import { systemClock } from "../../runtime/systemClock";
import { requireUsable } from "../../runtime/files/unusableFile";
import { EndpointQuorum } from "../../runtime/chain/endpointQuorum";
import { endpointObserver } from "../../runtime/chain/endpoints/observeEndpoints";
import type { Context, Reader } from "../role/role";
import { Store } from "../store/store";
import { lockStore } from "../store/storeLock";
import { pollingOf } from "./polling";
import { txManagersOf } from "./txManagers";
import { KeySigner, loadPrivateKey, type KeyOptions } from "../../runtime/config/keystore";

/**
 * Opens the resources that all roles share. These are the keys, the database, and each chain's reader and transaction
 * manager.
 * @param closables A list to which each opened resource is added, in the order in which they must be closed.
 */
export async function openContext(
  config: RelayerConfig,
  log: Log,
  prompt: KeyOptions["prompt"],
  closables: Closable[],
): Promise<Context> {
  const { signer, wallet } = await loadKeys(config, { prompt, warn: (message, context) => log.warn(context, message) });
  requireTrustedBlocks(config);
  const followed = followsRollup(config) ? config.rollup : undefined;
  for (const folder of [followed?.directory, followed?.snapshots, followed?.sequencer?.directory]) {
    if (folder !== undefined) requireUsable("write", folder);
  }
  const lock = lockStore(config.store);
  if (lock !== undefined) closables.unshift({ name: "store lock", close: async () => lock.release() });
  const store = await Store.open(config.store, (error) => log.warn({ error }, "store connection failed"));
  closables.unshift({ name: "store", close: () => store.close() });
  const metrics = new Metrics();
  metrics.watchProcess();
  for (const [role, on] of Object.entries(config.roles)) metrics.role.set({ role }, on ? 1 : 0);
  return {
    ...{ config, log, metrics, clock: systemClock, store, signer },
    peers: new PeerList(config),
    readers: new Map(config.chains.map((chain) => [chain.chainId, readerOf(config, chain, { store, log, metrics })])),
    txManagers: wallet === undefined ? new Map() : txManagersOf(config, { wallet, store, log, metrics }),
  };
}

interface Keys {
  readonly signer: KeySigner | undefined;
  readonly wallet: Wallet | undefined;
}

/** Loads the keys that the roles need. */
async function loadKeys({ roles, send, signer, sender }: RelayerConfig, options: KeyOptions): Promise<Keys> {
  const { attestor, certifier, deliverer, watchtower, challenger, sequencer } = roles;
  const signs = attestor || certifier;
  const sends = send && (deliverer || watchtower || certifier || challenger || sequencer);
  return {
    signer: signs && signer !== undefined ? new KeySigner(await loadPrivateKey(signer, options)) : undefined,
    wallet: sends && sender !== undefined ? new Wallet(await loadPrivateKey(sender, options)) : undefined,
  };
}

/**
 * Throws CONFIG_INVALID if a BSC chain has no trusted block. The relayer never trusts BSC's RPC endpoints and instead
 * verifies validator votes starting from that block. A process without roles is exempt, because it does not read any
 * chain.
 */
function requireTrustedBlocks({ roles, chains }: RelayerConfig): void {
  if (!Object.values(roles).some(Boolean)) return;
  for (const { name, chainId, votes } of chains) {
    if (votes !== undefined || !isBsc(chainId)) continue;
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
  { store, log, metrics }: Pick<Context, "store" | "log" | "metrics">,
): Reader {
  return new EndpointQuorum({
    chainId: chain.chainId,
    endpoints: chain.endpoints,
    quorum: chain.quorum,
    finality: chain.finality,
    votes: chain.votes && {
      ...chain.votes,
      memory: store.followedEpochs.memoryOf(chain.chainId),
      clock: systemClock,
    },
    polling: pollingOf(config, chain, systemClock),
    logRange: chain.logRange,
    timeoutMs: chain.requestTimeoutMs,
    observe: endpointObserver(chain, { log, metrics }),
  });
}
