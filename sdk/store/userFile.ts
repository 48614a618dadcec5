import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { decodeText } from "../../protocol/input/decodeText";
import { MAX_INPUT_BYTES, fileTooLarge, type InputKind } from "../../protocol/input/limits";

// Every file that a person names or edits is read through this module, so that each has a limit.

const CHUNK_BYTES = 65_536;

/**
 * Yields the bytes of a file in chunks. Its size is checked before anything is read, or while it is read if it is a
 * pipe or a device.
 * @throws An `InputError` that names the limit, or the errors of the file system.
 */
export function* userFileChunks(path: string, kind: InputKind): Generator<Buffer> {
  const file = openSync(path, "r");
  try {
    const stats = fstatSync(file);
    // A device can be endless, which must show within seconds.
    const limit = stats.isFile() || MAX_INPUT_BYTES[kind] < MAX_INPUT_BYTES.data ? kind : "data";
    for (let total = 0; ;) {
      if (Math.max(total, stats.size) > MAX_INPUT_BYTES[limit]) throw fileTooLarge(limit);
      const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
      const length = readSync(file, chunk);
      if (length === 0) return;
      total += length;
      yield length === CHUNK_BYTES ? chunk : Buffer.copyBytesFrom(chunk, 0, length);
    }
  } finally {
    closeSync(file);
  }
}

/** Returns the bytes of a file. It throws the errors of {@link userFileChunks}. */
export const readUserFile = (path: string, kind: InputKind): Buffer => Buffer.concat([...userFileChunks(path, kind)]);

export const readUserText = (path: string, kind: InputKind): string => decodeText(readUserFile(path, kind));

export const isMissingFile = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === "ENOENT";

/** Says why a file could not be read or used, in words that can follow its path and a colon. */
export function fileProblem(error: unknown): string {
  const { syscall, code, message } = error as NodeJS.ErrnoException;
  if (code === "EISDIR") return "this is a folder, so it cannot be read. Name a file.";
  return syscall === undefined ? message : "the file cannot be read. Check its path and permissions.";
}
