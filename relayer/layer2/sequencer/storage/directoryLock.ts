import { join } from "node:path";
import { RelayerError } from "../../../../runtime/errors";
import { FileLock } from "../../../../runtime/files/fileLock";

/**
 * Locks a directory for this process.
 * @throws `LOG_LOCKED` if another process holds the lock.
 */
export function lockDirectory(directory: string): FileLock {
  const message =
    "Another process is using the sequencer's write-ahead log. Stop it, or give each process its own directory.";
  return FileLock.take(
    join(directory, "lock.sqlite"),
    (cause) => new RelayerError("LOG_LOCKED", message, { context: { directory }, cause }),
  );
}
