import { randomUUID } from "node:crypto";
import { mkdirSync, rmSync } from "node:fs";
import { mkdir, readFile, readdir, rename, rm, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { full, type Bucket, type StoredObject } from "./bucket";

/** The subfolder for objects that are still being written. */
export const PARTIALS = "partial";
/** How many files a listing examines together. Requests wait for the same threads. */
const STATS_AT_ONCE = 128;

function absent(error: NodeJS.ErrnoException): undefined {
  if (error.code !== "ENOENT") throw error;
}

/**
 * Opens a local directory as a bucket, and deletes any partial files left by a crash. Only one process may use the
 * directory.
 */
export function diskBucket(root: string): Bucket {
  const partials = join(root, PARTIALS);
  rmSync(partials, { recursive: true, force: true });
  mkdirSync(partials, { recursive: true });
  return {
    async list(folder) {
      const names = (await readdir(join(root, folder)).catch(absent)) ?? [];
      const describe = async (name: string): Promise<StoredObject[]> => {
        const file = await stat(join(root, folder, name)).catch(absent);
        return file === undefined ? [] : [{ name, size: file.size, writtenAt: file.mtimeMs }];
      };
      const found: StoredObject[] = [];
      for (let at = 0; at < names.length; at += STATS_AT_ONCE) {
        found.push(...(await Promise.all(names.slice(at, at + STATS_AT_ONCE).map(describe))).flat());
      }
      return found;
    },
    sizeOf: async (path) => (await stat(join(root, path)).catch(absent))?.size,
    get: (path) => readFile(join(root, path)).catch(absent),
    async put(path, bytes) {
      const partial = join(partials, randomUUID());
      try {
        await mkdir(dirname(join(root, path)), { recursive: true });
        await writeFile(partial, bytes, { flush: true });
        await rename(partial, join(root, path));
      } catch (error) {
        await rm(partial, { force: true });
        throw ["ENOSPC", "EDQUOT"].includes(`${(error as NodeJS.ErrnoException).code}`)
          ? full("Tell its operator that the disk is full.")
          : error;
      }
    },
    delete: (path) => rm(join(root, path), { force: true }),
  };
}
