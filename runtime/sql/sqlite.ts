import { existsSync, mkdirSync } from "node:fs";
import { dirname } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import { pathToFileURL } from "node:url";
import { Kysely } from "kysely";
import { requireNotMoved } from "../files/movedData";
import { closeSqlite, connectSqlite, isCorrupt } from "../files/sqliteConnection";
import { requireUsable, unusableFile } from "../files/unusableFile";
import type { SqlEngine } from "./sqlEngine";
import { sqliteDialect } from "./sqliteDialect";

/** Time that a statement may block this thread for another process's lock; longer waits are asynchronous. */
const BUSY_TIMEOUT_MS = 50;

/** Returns the paths of a SQLite database file and of the `-wal` and `-shm` files that exist while it is open. */
export const sqliteFiles = (path: string): [string, string, string] => [path, `${path}-wal`, `${path}-shm`];

/** Opens or creates a SQLite file; commits survive a power failure. Throws DATA_MOVED if PostgreSQL has replaced it. */
export function openSqlite<Tables>(path: string): SqlEngine<Tables> {
  requireNotMoved(path);
  mkdirSync(dirname(path), { recursive: true });
  const setUp = "pragma journal_mode = WAL; pragma synchronous = FULL; pragma foreign_keys = ON";
  return engineOf(connectSqlite(path, { timeout: BUSY_TIMEOUT_MS }, setUp));
}

/** Opens an existing SQLite file read-only, without creating companion files. */
export function readSqlite<Tables>(path: string): SqlEngine<Tables> {
  requireNotMoved(path);
  for (const file of sqliteFiles(path).filter(existsSync)) requireUsable("read", file);
  // If there is no WAL file, no process has the database open, and a normal read would create one owned by this user.
  const mode = existsSync(`${path}-wal`) ? "mode=ro" : "immutable=1";
  const location = `${pathToFileURL(path).href}?${mode}`;
  try {
    // SQLite notices that a file is damaged only when it reads it.
    return engineOf(connectSqlite(location, { timeout: BUSY_TIMEOUT_MS }, "select count(*) from sqlite_schema"));
  } catch (error) {
    throw isCorrupt(error) ? unusableFile([path], error) : error;
  }
}

function engineOf<Tables>(database: DatabaseSync): SqlEngine<Tables> {
  const db = new Kysely<Tables>({ dialect: sqliteDialect(database) });
  const close = async (): Promise<void> => {
    await db.destroy();
    // Kysely closes only a connection that it has used.
    closeSqlite(database);
  };
  return { kind: "sqlite", db, close };
}
