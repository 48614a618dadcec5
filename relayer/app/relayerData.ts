import { existsSync } from "node:fs";
import { join } from "node:path";
import type { BackupPlan } from "../../runtime/backup/createBackup";
import { database, plainFiles, rebuildable, type DataItem, type LocalData } from "../../runtime/backup/dataItems";
import { checkDatabase, withSchemas, type DatabaseContent } from "../../runtime/sql/checkDatabase";
import { followsRollup, type RelayerConfig, type RollupConfig, type SequencerConfig } from "../config/config";
import { snapshotFilesOf } from "../layer2/follower/snapshots/snapshotFiles";
import { REPLICA_FILES } from "../layer2/replica/replicaDatabase";
import { replicaContent } from "../layer2/replica/replicaSchema";
import { sequencerData } from "../layer2/sequencer/storage/logBackup";
import { logScope } from "../layer2/sequencer/storage/logPort";
import { LOG_SCHEMA } from "../layer2/sequencer/storage/postgres/logSchema";
import type { Schema } from "../store/schema";
import { STORE_SCHEMA } from "../store/storeSchema";
import { loadConfig, type ConfigEnvironment } from "./loadConfig";
import { relayerStoreChoice } from "./storeChoice";

/**
 * Lists everything that a relayer with this configuration stores.
 * @param content Describes the store of a service that keeps its own tables in it.
 */
export function relayerData(
  config: RelayerConfig,
  content: DatabaseContent<Schema> = withSchemas(STORE_SCHEMA),
): readonly DataItem[] {
  const { store, rollup } = config;
  if (rollup === undefined) return database(store, content);
  const log = rollup.sequencer;
  const hasLogInStore = "postgres" in store && store.postgres === log?.postgres;
  const withLog: DatabaseContent<Schema> = { ...content, schemas: (kind) => [...content.schemas(kind), LOG_SCHEMA] };
  return [
    // The database is copied before the log, so that it holds no transaction for a batch that the log's copy lacks.
    ...database(store, hasLogInStore ? withLog : content),
    ...(log === undefined ? [] : logData(log, logScope(rollup.chainId, rollup.address), hasLogInStore)),
    followsRollup(config) ? replicaData(rollup) : rebuildable(rollup.directory),
    ...newestSnapshot(rollup),
  ];
}

/** The sequencer's log. With PostgreSQL, the directory holds at most the files that were imported from it. */
function logData({ directory, postgres }: SequencerConfig, scope: string, isInStore: boolean): readonly DataItem[] {
  if (postgres === undefined) return sequencerData(directory, scope);
  return [...(isInStore ? [] : database({ postgres }, withSchemas(LOG_SCHEMA))), rebuildable(directory)];
}

/** The re-executed state of layer 2, which a backup leaves out. */
function replicaData({ directory, chainId, address }: RollupConfig): DataItem {
  const sqlite = join(directory, REPLICA_FILES.state);
  const content = replicaContent(sqlite, { chainId, rollup: address });
  return { ...rebuildable(directory), check: () => checkDatabase({ sqlite }, content) };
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
  // A password file that only the environment names is kept apart on purpose, so the backup does not look for it.
  const config = loadConfig(path, environment.DATABASE_URL ? { DATABASE_URL: environment.DATABASE_URL } : {});
  const { signer, nextSigner, sender } = config;
  const notes = Object.entries({ signer, nextSigner, sender }).flatMap(([name, key]) =>
    key !== undefined && "keystore" in key && key.passwordFile === undefined
      ? [`${name}.passwordFile is not set, so keep the password of that key yourself.`]
      : [],
  );
  if ("sqlite" in config.store && !existsSync(config.store.sqlite)) {
    notes.push(
      `The backup has no database, because ${config.store.sqlite} does not exist. If the relayer has run with ` +
        "DATABASE_URL, give this command that variable too.",
    );
  }
  return {
    program: "relayer",
    config: path,
    items: relayerData(config),
    choices: [relayerStoreChoice(path, config)],
    notes,
  };
}
