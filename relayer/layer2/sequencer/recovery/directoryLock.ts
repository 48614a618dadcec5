import { join } from "node:path";
import { RelayerError } from "../../../../runtime/errors";
import { FileLock } from "../../../../runtime/files/fileLock";

/** Locks a directory for this process. Throws LOG_LOCKED if another one has it. */
export function lockDirectory(directory: string): FileLock {
  const message = "another process uses this log: stop it, or give each its own directory";
  return FileLock.take(
    join(directory, "lock.sqlite"),
    (cause) => new RelayerError("LOG_LOCKED", message, { context: { directory }, cause }),
  );
}
