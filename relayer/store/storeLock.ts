import { RelayerError } from "../../runtime/errors";
import { FileLock } from "../../runtime/files/fileLock";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";

/**
 * Locks the SQLite file for one running relayer; read-only commands may still open it. Throws STORE_LOCKED if another
 * relayer has it. PostgreSQL needs no lock.
 */
export function lockStore(location: StoreLocation): FileLock | undefined {
  if ("postgres" in location) return undefined;
  const { sqlite } = location;
  const message = "Another relayer is using this SQLite file. Stop it, or use PostgreSQL to share a database.";
  return FileLock.take(
    `${sqlite}.lock`,
    (cause) => new RelayerError("STORE_LOCKED", message, { context: { sqlite }, cause }),
  );
}
