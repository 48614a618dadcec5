import { mkdirSync } from "node:fs";
import { dirname } from "node:path";
import LibsqlDatabase from "libsql";
import { unusableFile } from "./unusableFile";

/** True if another connection holds the lock of a SQLite file. */
export const isBusy = (error: unknown): boolean =>
  error instanceof Error && "code" in error && String(error.code).startsWith("SQLITE_BUSY");

/**
 * An exclusive lock on a file, implemented with SQLite's file locking. The operating system releases the lock when the
 * process ends for any reason.
 */
export class FileLock {
  private constructor(private readonly database: LibsqlDatabase.Database) {}

  /**
   * Takes the lock. Throws the error made by `locked` if another process holds it, FILE_UNUSABLE if the file cannot be
   * locked.
   */
  static take(path: string, locked: (cause: unknown) => Error): FileLock {
    let database: LibsqlDatabase.Database | undefined;
    try {
      mkdirSync(dirname(path), { recursive: true });
      database = new LibsqlDatabase(path);
      database.exec("begin exclusive");
      return new FileLock(database);
    } catch (error) {
      database?.close();
      throw isBusy(error) ? locked(error) : unusableFile([path], error);
    }
  }

  release(): void {
    this.database.close();
  }
}
