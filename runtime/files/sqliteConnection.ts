import { DatabaseSync, type DatabaseSyncOptions } from "node:sqlite";

/** SQLite's primary result codes. An extended code has its primary code in the lowest byte. */
const SQLITE_BUSY = 5;
const SQLITE_CORRUPT = 11;
const SQLITE_NOTADB = 26;

function primaryCode(error: unknown): number | undefined {
  return error instanceof Error && "errcode" in error ? Number(error.errcode) & 255 : undefined;
}

/** True if another connection holds the lock of a SQLite file. */
export const isBusy = (error: unknown): boolean => primaryCode(error) === SQLITE_BUSY;

/** True if a SQLite file is damaged or is not a database. */
export function isCorrupt(error: unknown): boolean {
  const code = primaryCode(error);
  return code === SQLITE_CORRUPT || code === SQLITE_NOTADB;
}

/**
 * Opens a connection to a SQLite file, and runs `setUp` on it. If that fails, the connection is closed again.
 *
 * Never open the file with `node:fs` while this process has a connection to it. On POSIX systems, closing any descriptor
 * of a file releases all locks that the process has on it.
 */
export function connectSqlite(location: string, options: DatabaseSyncOptions = {}, setUp = ""): DatabaseSync {
  const database = new DatabaseSync(location, options);
  try {
    // Temporary files would go to the system's temporary folder, which may be small or read-only.
    // On macOS, only a full fsync makes the drive write its cache.
    database.exec(`pragma temp_store = memory; pragma fullfsync = on; ${setUp}`);
    return database;
  } catch (error) {
    database.close();
    throw error;
  }
}

/** Closes a connection unless it is already closed, and rolls back its transaction. */
export function closeSqlite(database: DatabaseSync): void {
  if (database.isOpen) database.close();
}
