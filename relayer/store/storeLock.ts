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
  const message = "another relayer uses this SQLite file: stop it, or share a PostgreSQL database";
  return FileLock.take(
    `${sqlite}.lock`,
    (cause) => new RelayerError("STORE_LOCKED", message, { context: { sqlite }, cause }),
  );
}
