import { join } from "node:path";
import type { Closable, Work } from "../../../runtime/lifecycle";
import type { Log } from "../../../runtime/log/log";
import type { Clock } from "../../../runtime/ports";
import { KzgThreads } from "../../../relayer/layer2/kzg/kzgThreads";
import { createLedgerCrypto } from "../../../relayer/layer2/signatures/ledgerCrypto";
import { warnOfSlowRecovery } from "../../../relayer/layer2/speed/slowRecoveryWarning";
import { ReplicaFile } from "../../../relayer/layer2/replica/replicaFile";
import type { ReplicaStorage } from "../../../relayer/layer2/replica/replicaStorage";
import { RollupRunner } from "../../../relayer/layer2/runFollower";
import { Store } from "../../../relayer/store/store";
import { recordBatch } from "./batchRecorder";
import type { DiskGuard } from "./diskGuard";
import type { ChainSource } from "../chainSource";
import { knowsGames } from "../gameVersions";
import { QUEUE_FILE, type IndexerConfig } from "../indexerConfig";
import type { IndexerStore } from "../indexerStore";

const CACHE_BYTES = 256_000_000;

interface Layer2Deps {
  readonly config: IndexerConfig;
  readonly store: IndexerStore;
  readonly disk: Pick<DiskGuard, "paused">;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * Sets up the task that follows a chain's rollup from its first batch and indexes each batch. Returns an empty list if
 * the chain has no rollup.
 * @param closables Receives the opened resources, in the order in which they must be closed.
 */
export async function followLayer2(
  { config: { chainId, contracts }, reader, gateway }: ChainSource,
  { config, store, disk, clock, log }: Layer2Deps,
  closables: Closable[],
): Promise<Work[]> {
  if (contracts.Rollup === undefined) return [];
  const { directory, pollMs } = config;
  const rollup = { chainId: BigInt(chainId), rollup: contracts.Rollup.address };
  warnOfSlowRecovery(log);
  const crypto = await createLedgerCrypto();
  const file = new ReplicaFile({ directory, rollup, clock, crypto, provesFinal: false, cacheBytes: CACHE_BYTES });
  closables.unshift({ name: "replica", close: () => file.close() });
  const queue = await Store.open({ sqlite: join(directory, QUEUE_FILE) });
  const blobProver = new KzgThreads(1);
  closables.unshift({ name: "queue", close: () => queue.close() }, { name: "blobs", close: () => blobProver.close() });
  const awaitGames = async (gameIds: readonly number[], block: number, signal: AbortSignal): Promise<void> => {
    while (!(await knowsGames(store, gameIds, chainId, block))) {
      signal.throwIfAborted();
      await clock.sleep(pollMs, signal);
    }
  };
  const runner: RollupRunner = new RollupRunner({
    rollup,
    gateway,
    reader,
    crypto,
    blobProver,
    clock,
    pollMs: 2 * pollMs,
    directory,
    store: queue,
    startBlock: BigInt(contracts.Rollup.block),
    storage: await notAheadOf(store, file),
    // No peers, because syncing from a peer's snapshot would skip transactions.
    peers: () => [],
    emit(event) {
      if (event.kind === "failed") log.warn({ part: event.part, error: event.error }, "failed to read layer 2");
      if (event.kind === "catching_up") log.info(event, "catching up with layer 2");
    },
    async beforeBatch(batch, replica, signal) {
      while (disk.paused !== "nothing") {
        signal.throwIfAborted();
        await clock.sleep(pollMs, signal);
      }
      const deps = { store, blobProver, clock, config, awaitGames, readers: runner.readers };
      return recordBatch(deps, batch, replica, signal);
    },
  });
  return [(signal) => runner.run(signal)];
}

/**
 * Wraps the replica's storage to ignore a saved state that is ahead of the indexer's database, so that the missing
 * batches are executed again.
 */
async function notAheadOf(store: IndexerStore, file: ReplicaFile): Promise<ReplicaStorage> {
  let isAhead = (await store.entity("execution", file.open()?.journal.last.hash ?? "")) === undefined;
  return {
    open: () => (isAhead ? undefined : file.open()),
    clear: () => file.clear(),
    begin(at) {
      isAhead = false;
      return file.begin(at);
    },
  };
}
