import { join } from "node:path";
import { REPLICA_FILES } from "../../relayer/layer2/replica/replicaDatabase";
import { database, rebuildable, type DataItem } from "../../runtime/backup/dataItems";
import { QUEUE_FILE, type IndexerConfig } from "./indexerConfig";

/**
 * Lists the indexer's data for a backup. Its database holds signed marketplace orders, which are on no chain. Its replica
 * cannot start from a snapshot, so rebuilding it needs blobs and logs that nodes may have deleted.
 */
export const indexerData = ({ directory, store }: IndexerConfig): readonly DataItem[] => [
  // The replica is copied first, because the indexer discards a replica that is ahead of its database.
  ...[REPLICA_FILES.state, QUEUE_FILE].flatMap((name) => database({ sqlite: join(directory, name) })),
  ...database(store),
  ...[REPLICA_FILES.lock, `${REPLICA_FILES.lock}-journal`].map((name) => rebuildable(join(directory, name))),
];
