import { openSync, unlinkSync } from "node:fs";

/**
 * Creates a file and removes its name, so that the operating system frees it however the process ends.
 * @returns A file descriptor for reading and writing.
 */
export function openTemporaryFile(path: string): number {
  const file = openSync(path, "w+");
  unlinkSync(path);
  return file;
}
