import { accessSync, constants, existsSync, statSync, statfsSync } from "node:fs";
import { dirname } from "node:path";
import { RelayerError, describeError } from "../errors";

/** Free disk space in bytes below which a full disk is reported as the cause. */
const MIN_FREE_BYTES = 1_000_000;

/** Nearest existing folder above `path`. */
export function existingFolder(path: string): string {
  const folder = dirname(path);
  return existsSync(folder) || folder === path ? folder : existingFolder(folder);
}

/** Explains why this process cannot read or write a path, with the remedy; undefined if it can. */
export function whyNot(what: "read" | "write", path: string): string | undefined {
  const there = existsSync(path) ? path : existingFolder(path);
  if (there !== path && !statSync(there).isDirectory()) return `${there} is a file, not a folder. Choose another path.`;
  try {
    accessSync(there, what === "read" ? constants.R_OK : constants.W_OK);
    return undefined;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EROFS") {
      return `${there} is on a read-only disk. Mount the disk as writable.`;
    }
    const { uid } = statSync(there);
    const own = process.getuid?.();
    // Windows has no numeric users, and no chmod or chown.
    if (own === undefined) {
      return `This process is not allowed to ${what} ${there}. Check its permissions and read-only attribute.`;
    }
    if (uid === own) {
      return `${there} may not be ${what === "read" ? "read" : "written"} by its owner. Run: chmod u+rw ${there}`;
    }
    const remedy = what === "read" ? "" : `, or change its owner (chown ${own} ${there})`;
    return (
      `${there} belongs to user ${uid}, and this process runs as user ${own}, who may not ${what} it. ` +
      `Run as user ${uid}${remedy}.`
    );
  }
}

/** FILE_UNUSABLE error with cause and remedy. The first of `files` is the one that was opened. */
export function unusableFile(files: readonly [string, ...string[]], cause: unknown): RelayerError {
  const [path] = files;
  const { bavail, bsize } = statfsSync(existingFolder(path));
  const isFull = bavail * bsize < MIN_FREE_BYTES || /\bfull\b|ENOSPC/i.test(String(cause));
  const reason =
    files.map((file) => whyNot("write", file)).find((each) => each !== undefined) ??
    (isFull
      ? `${path} cannot be written: the disk is full. Free up disk space.`
      : `${path} cannot be used (${describeError(cause)}). Check the disk. ` +
        "If the file is damaged, restore it from a backup.");
  return new RelayerError("FILE_UNUSABLE", reason, { context: { path }, cause });
}

/** Throws FILE_UNUSABLE if this process cannot read, write or create a path. */
export function requireUsable(what: "read" | "write", path: string): void {
  const why = whyNot(what, path);
  if (why !== undefined) throw new RelayerError("FILE_UNUSABLE", why, { context: { path } });
}
