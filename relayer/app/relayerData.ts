import type { BackupPlan } from "../../runtime/backup/createBackup";
import {
  absentDatabase,
  database,
  plainFiles,
  rebuildable,
  type DataItem,
  type LocalData,
} from "../../runtime/backup/dataItems";
import type { RelayerConfig, RollupConfig, SequencerConfig } from "../config/config";
import { snapshotFilesOf } from "../layer2/follower/snapshots/snapshotFiles";
import { sequencerData } from "../layer2/sequencer/storage/logBackup";
import { loadConfig, type ConfigEnvironment } from "./loadConfig";

/** Lists everything that a relayer with this configuration stores. */
export function relayerData({ store, rollup }: RelayerConfig): readonly DataItem[] {
  return [
    // The database is copied before the log, so that it holds no transaction for a batch that the log's copy lacks.
    ...database(store),
    ...(rollup?.sequencer === undefined ? [] : logData(rollup.sequencer, store)),
    ...(rollup === undefined ? [] : [rebuildable(rollup.directory)]),
    ...(rollup === undefined ? [] : newestSnapshot(rollup)),
  ];
}

/** The sequencer's log. With PostgreSQL, the directory holds at most the files that were imported from it. */
function logData({ directory, postgres }: SequencerConfig, store: RelayerConfig["store"]): readonly DataItem[] {
  if (postgres === undefined) return sequencerData(directory);
  const isInStore = "postgres" in store && store.postgres === postgres;
  return [...(isInStore ? [] : database({ postgres })), rebuildable(directory)];
}

/**
 * The newest snapshot of layer 2. The state cannot always be rebuilt without it, because the database no longer has the
 * L1 queue entries that a snapshot includes, and RPC providers delete old logs and blobs.
 */
function newestSnapshot(rollup: RollupConfig): readonly DataItem[] {
  const files = snapshotFilesOf(rollup);
  if (files === undefined) return [];
  const copy: LocalData["copy"] = async function* (others) {
    const [newest] = await files.paths();
    if (newest !== undefined) yield* plainFiles(newest).copy?.(others) ?? [];
  };
  return [{ path: files.directory, copy }];
}

/** Plans the backup of the relayer that has this configuration file. Throws CONFIG_INVALID if the file is invalid. */
export function relayerBackupPlan(path: string, environment: ConfigEnvironment): BackupPlan {
  // A password file that only the environment names is kept apart on purpose, so it stays out of the backup.
  const config = loadConfig(path, environment.DATABASE_URL ? { DATABASE_URL: environment.DATABASE_URL } : {});
  const { signer, nextSigner, sender } = config;
  const notes = Object.entries({ signer, nextSigner, sender }).flatMap(([name, key]) =>
    key !== undefined && "keystore" in key && key.passwordFile === undefined
      ? [`The password of the ${name} key is not in the backup, because ${name}.passwordFile is not set.`]
      : [],
  );
  return {
    program: "relayer",
    config: path,
    items: relayerData(config),
    notes: [...absentDatabase(config.store), ...notes],
  };
}
