import type { BackupPlan } from "../../runtime/backup/createBackup";
import { absentDatabase, database, rebuildable, type DataItem } from "../../runtime/backup/dataItems";
import type { RelayerConfig } from "../config/config";
import { sequencerData } from "../layer2/sequencer/storage/logBackup";
import { loadConfig, type ConfigEnvironment } from "./loadConfig";

/** Lists everything that a relayer with this configuration stores. */
export function relayerData({ store, rollup }: RelayerConfig): readonly DataItem[] {
  return [
    // The database is copied before the log, so that it holds no transaction for a batch that the log's copy lacks.
    ...database(store),
    ...(rollup?.sequencer === undefined ? [] : sequencerData(rollup.sequencer.directory)),
    ...[rollup?.directory, rollup?.snapshots].flatMap((path) => (path === undefined ? [] : [rebuildable(path)])),
  ];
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
