import { existsSync, mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { Kysely, SqliteDialect, SqliteDriver, type SqliteDatabase } from "kysely";
import LibsqlDatabase from "libsql";
import { isBusy } from "../files/fileLock";
import { requireNotMoved } from "../files/movedData";
import { requireUsable } from "../files/unusableFile";
import type { SqlEngine } from "./sqlEngine";

/** Time that a statement may block this thread for another process's lock; longer waits are asynchronous. */
const BUSY_TIMEOUT_MS = 50;
/** Attempts to begin a transaction while another connection writes, 5 ms apart in addition to the busy timeout. */
const BEGIN_ATTEMPTS = 500;

/** Kysely's driver, with transactions that take the write lock at once. */
class ImmediateDriver extends SqliteDriver {
  constructor(private readonly database: LibsqlDatabase.Database) {
    super({ database: database as SqliteDatabase });
  }

  // These do not use prepared statements, because a failed one keeps its snapshot until it is garbage collected.
  override async beginTransaction(): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        this.database.exec("begin immediate");
        return;
      } catch (error) {
        if (!isBusy(error) || attempt === BEGIN_ATTEMPTS) throw error;
        await delay(5);
      }
    }
  }

  override async commitTransaction(): Promise<void> {
    this.database.exec("commit");
  }

  override async rollbackTransaction(): Promise<void> {
    // On a full disk, SQLite has already rolled back. A second rollback would fail and hide the real cause.
    if (this.database.inTransaction) this.database.exec("rollback");
  }
}

/** Returns the paths of a SQLite database file and of the `-wal` and `-shm` files that exist while it is open. */
export const sqliteFiles = (path: string): [string, string, string] => [path, `${path}-wal`, `${path}-shm`];

/** Opens or creates a SQLite file; commits survive a power failure. Throws DATA_MOVED if PostgreSQL has replaced it. */
export function openSqlite<Tables>(path: string): SqlEngine<Tables> {
  requireNotMoved(path);
  mkdirSync(dirname(path), { recursive: true });
  const database = new LibsqlDatabase(path, { timeout: BUSY_TIMEOUT_MS });
  for (const pragma of ["journal_mode = WAL", "synchronous = FULL", "foreign_keys = ON"]) database.pragma(pragma);
  return engineOf(database);
}

/** Opens an existing SQLite file read-only, without creating companion files. */
export function readSqlite<Tables>(path: string): SqlEngine<Tables> {
  requireNotMoved(path);
  for (const file of sqliteFiles(path).filter(existsSync)) requireUsable("read", file);
  // If there is no WAL file, no process has the database open, and a normal read would create one owned by this user.
  const mode = existsSync(`${path}-wal`) ? "mode=ro" : "immutable=1";
  return engineOf(new LibsqlDatabase(`${pathToFileURL(path).href}?${mode}`, { timeout: BUSY_TIMEOUT_MS }));
}

function engineOf<Tables>(database: LibsqlDatabase.Database): SqlEngine<Tables> {
  database.defaultSafeIntegers(true);
  const dialect = new SqliteDialect({ database: database as SqliteDatabase });
  dialect.createDriver = () => new ImmediateDriver(database);
  const db = new Kysely<Tables>({ dialect });
  return { kind: "sqlite", db, close: () => db.destroy() };
}
