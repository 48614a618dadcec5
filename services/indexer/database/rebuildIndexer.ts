import { rm } from "node:fs/promises";
import { join } from "node:path";
import { REPLICA_FILES } from "../../../relayer/layer2/replica/replicaDatabase";
import { RelayerError } from "../../../runtime/errors";
import { FileLock } from "../../../runtime/files/fileLock";
import { sqliteFiles } from "../../../runtime/sql/sqlite";
import { newestEvent } from "../api/queries/events";
import { APPS } from "../apps/apps";
import { LAYER2, type Entities } from "../entities";
import { QUEUE_FILE, type IndexerConfig } from "../indexerConfig";
import { identityOf } from "../indexerIdentity";
import { indexerTables } from "../indexerSchema";
import { IndexerStore } from "../indexerStore";
import type { ChainContracts } from "../sources";

/** What a part of the database consists of. */
interface Part {
  readonly tables: readonly string[];
  readonly kinds: readonly (keyof Entities)[];
}

/** The data that no chain has. */
const KEPT: Part = { tables: ["indexer_identity", "indexer_entities"], kinds: ["order", "made"] };

/** The data that executing layer 2 produces, except for its cursor. Nodes delete the blobs from which it comes. */
const OF_LAYER2: Part = {
  tables: ["indexer_leaves", "indexer_pages", "indexer_terms", "indexer_replays"],
  kinds: [
    "head",
    "execution",
    "gameStats",
    "gamePlayer",
    "collection",
    "result",
    "played",
    "rating",
    "rank",
    "points",
    "pair",
    "sitters",
    "guestGame",
  ],
};

/**
 * Deletes what the indexer has read from the chains, so that its next start reads them again. The signed orders stay.
 * Layer 2's data stays too, unless `withLayer2` is set or the rollup's address has changed.
 * @returns True if layer 2's data was deleted.
 * @throws STORE_LOCKED if an indexer is following layer 2 in the same directory.
 */
export async function rebuildIndexer(
  config: Pick<IndexerConfig, "store" | "directory" | "chains">,
  withLayer2: boolean,
): Promise<boolean> {
  const { directory, chains } = config;
  const running = (cause: unknown): Error =>
    new RelayerError("STORE_LOCKED", "The indexer is running. Stop the site, and try again.", { cause });
  const lock = FileLock.take(join(directory, REPLICA_FILES.lock), running);
  try {
    return await IndexerStore.replace(config.store, identityOf(chains), APPS, async (store) => {
      const deletesLayer2 = withLayer2 || (await hasOtherRollup(store, chains));
      await deleteIndexed(store, deletesLayer2);
      // If the transaction fails after this, the indexer executes again the batches that its replica lacks.
      if (deletesLayer2) await deleteReplica(directory);
      return deletesLayer2;
    });
  } finally {
    lock.release();
  }
}

async function hasOtherRollup(store: IndexerStore, chains: readonly ChainContracts[]): Promise<boolean> {
  const posted = await newestEvent(store, { name: "BatchPosted" });
  if (posted === undefined) return false;
  return !chains.some(
    ({ chainId, contracts }) => chainId === posted.chainId && contracts.Rollup?.address === posted.emitter,
  );
}

async function deleteIndexed(store: IndexerStore, deletesLayer2: boolean): Promise<void> {
  const kept = deletesLayer2 ? [KEPT] : [KEPT, OF_LAYER2];
  for (const table of indexerTables(APPS)) {
    if (!kept.some(({ tables }) => tables.includes(table))) await store.query(`delete from ${table}`);
  }
  const kinds = kept.flatMap((part) => part.kinds);
  const isDeleted = `kind not in (${kinds.map(() => "?").join()})`;
  const exception = deletesLayer2 ? "" : ` and not (kind = 'cursor' and id = '${LAYER2}')`;
  await store.query(`delete from indexer_entities where ${isDeleted}${exception}`, kinds);
}

async function deleteReplica(directory: string): Promise<void> {
  const files = [REPLICA_FILES.state, QUEUE_FILE].flatMap((name) => sqliteFiles(join(directory, name)));
  for (const file of files) await rm(file, { force: true });
}
