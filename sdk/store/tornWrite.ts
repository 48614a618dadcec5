import { basename, dirname, join } from "node:path";
import { crc32 } from "node:zlib";
import { replaceFile, type FileSystem } from "./fileSystem";

/**
 * Cuts a torn write off the end of an append-only file. It first saves the bytes in a `torn-*` file in the same folder,
 * because some damage to acknowledged data looks exactly like a torn write. The caller must flush the shortened file.
 * Needs Node.
 *
 * @param content The file's current content.
 * @param end The length of its intact part.
 */
export async function cutTornWrite(fs: FileSystem, path: string, content: Uint8Array, end: number): Promise<void> {
  if (end === content.length) return;
  const torn = content.subarray(end);
  // The name depends on the bytes, so that a repeated attempt makes no second copy and a later crash replaces none.
  const copy = join(dirname(path), `torn-${basename(path)}-${end}-${crc32(torn).toString(16)}`);
  await replaceFile(fs, copy, torn, { mode: 0o600 });
  // This uses the path, because Windows cannot truncate a file through a handle that was opened for appending.
  await fs.truncate(path, end);
}
