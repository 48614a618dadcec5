import { resolve } from "node:path";
import { databaseMove } from "../../runtime/move/databaseMove";
import type { Move } from "../../runtime/move/moveToPostgres";
import type { StoreSchema } from "../../runtime/sql/migrate";
import type { RelayerConfig } from "../config/config";
import { logMove } from "../layer2/sequencer/storage/logMove";
import { STORE_SCHEMA } from "../store/storeSchema";
import { loadConfig, type ConfigEnvironment } from "./loadConfig";
import { configuredSqlite } from "./storeChoice";

/**
 * Lists the local data that PostgreSQL replaces in a relayer's configuration. The sequencer's log comes last, because a
 * sequencer refuses to start until that is marked as moved.
 * @param sqlite The file that the store would use without PostgreSQL.
 * @param more The schemas of a service that keeps its own tables in the store.
 */
export function relayerMoves(
  { store, rollup }: RelayerConfig,
  sqlite: string,
  more: readonly StoreSchema[] = [],
): readonly Move[] {
  const schemas = () => [STORE_SCHEMA, ...more];
  const log = rollup && logMove(rollup);
  return [
    ...("postgres" in store ? [databaseMove({ path: sqlite, ...store, schemas })] : []),
    ...(log === undefined ? [] : [log]),
  ];
}

/**
 * Plans the move of the relayer that has this configuration file. Throws CONFIG_INVALID if the file is invalid.
 * @param sqlite The store's SQLite file. Default: the one in the configuration, or else the default of that setting.
 */
export function planRelayerMove(path: string, environment: ConfigEnvironment, sqlite?: string): readonly Move[] {
  const config = loadConfig(path, environment);
  return relayerMoves(config, sqlite === undefined ? configuredSqlite(path) : resolve(sqlite));
}
