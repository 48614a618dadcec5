import { basename, dirname, join, resolve } from "node:path";
import { loadSettings, parseSettings } from "../../runtime/config/settings";
import { databaseChoice, recordNextTo, type StoreChoice } from "../../runtime/backup/storeChoice";
import { followsRollup, type RelayerConfig } from "../config/config";
import { DEFAULT_SQLITE, documentSchema } from "../config/configSchema";
import { REPLICA_FILES } from "../layer2/replica/replicaDatabase";

/** Returns the SQLite file that a configuration file gives a relayer unless PostgreSQL is selected. */
export function configuredSqlite(path: string): string {
  const { store } = loadSettings(path, "relayer", (text) => parseSettings(documentSchema, text));
  return resolve(dirname(path), "sqlite" in store ? store.sqlite : DEFAULT_SQLITE);
}

/** Describes where the relayer with the configuration file at `path` keeps its database. */
export function relayerStoreChoice(path: string, config: RelayerConfig): StoreChoice {
  const sqlite = configuredSqlite(path);
  const followed = followsRollup(config) ? config.rollup : undefined;
  const signOfUse = followed && join(followed.directory, REPLICA_FILES.state);
  const choice = { ...databaseChoice(sqlite, config.store), signOfUse };
  if (sqlite !== resolve(dirname(path), DEFAULT_SQLITE)) return choice;
  // The systemd unit and the containers can write only to `data`, and several configurations may share that folder.
  return { ...choice, record: recordNextTo(resolve(dirname(path), "data", basename(path))) };
}
