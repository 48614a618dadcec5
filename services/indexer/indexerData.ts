import { join } from "node:path";
import { REPLICA_FILES } from "../../relayer/layer2/replica/replicaDatabase";
import { replicaSchema } from "../../relayer/layer2/replica/replicaSchema";
import { STORE_SCHEMA } from "../../relayer/store/storeSchema";
import { database, rebuildable, type DataItem } from "../../runtime/backup/dataItems";
import { withSchemas } from "../../runtime/sql/checkDatabase";
import { databaseStorage, type ServiceStorage } from "../site/serviceStorage";
import { APPS } from "./apps/apps";
import { INDEXER } from "./declaration";
import { QUEUE_FILE, type IndexerConfig, INDEXER_CONNECTIONS } from "./indexerConfig";
import { indexerSchemas } from "./indexerSchema";

const DATABASE = databaseStorage(INDEXER, { schemas: (kind) => indexerSchemas(kind, APPS) }, INDEXER_CONNECTIONS);

export const STORAGE: ServiceStorage<IndexerConfig> = {
  ...DATABASE,
  data: indexerData,
  // A shared database is copied at its first entry, which must follow the indexer's replica.
  backupOrder: -1,
};

/**
 * Lists the indexer's data. A backup needs its database, which holds signed marketplace orders that are on no chain. Its
 * replica cannot start from a snapshot, so rebuilding it needs blobs and logs that nodes may have deleted.
 */
export function indexerData({ directory, store }: IndexerConfig): readonly DataItem[] {
  const replica = join(directory, REPLICA_FILES.state);
  return [
    // The replica is copied first, because the indexer discards a replica that is ahead of its database.
    ...database({ sqlite: replica }, withSchemas(replicaSchema(replica))),
    ...database({ sqlite: join(directory, QUEUE_FILE) }, withSchemas(STORE_SCHEMA)),
    // The indexer checks its own identity, because a changed contract must not keep the other services from starting.
    ...DATABASE.data({ store }),
    ...[REPLICA_FILES.lock, `${REPLICA_FILES.lock}-journal`].map((name) => rebuildable(join(directory, name))),
  ];
}
