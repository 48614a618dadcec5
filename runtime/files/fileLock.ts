import { mkdirSync } from "node:fs";
import { dirname } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import { closeSqlite, connectSqlite, isBusy } from "./sqliteConnection";
import { requireUsable, unusableFile } from "./unusableFile";

/**
 * An exclusive lock on a file, implemented with SQLite's file locking. The operating system releases the lock when the
 * process ends for any reason. `proper-lockfile` would treat a paused holder as dead, and `fs-ext` needs a compiler.
 */
export class FileLock {
  private constructor(private readonly database: DatabaseSync) {}

  /**
   * Takes the lock. Throws the error made by `locked` if another process holds it, FILE_UNUSABLE if the file cannot be
   * locked.
   */
  static take(path: string, locked: (cause: unknown) => Error): FileLock {
    // SQLite would open a file that it cannot write read-only, and then take no exclusive lock.
    requireUsable("write", path);
    try {
      mkdirSync(dirname(path), { recursive: true });
      return new FileLock(connectSqlite(path, { timeout: 0 }, "begin exclusive"));
    } catch (error) {
      throw isBusy(error) ? locked(error) : unusableFile([path], error);
    }
  }

  /** Releases the lock. A second call has no effect. */
  release(): void {
    closeSqlite(this.database);
  }
}
