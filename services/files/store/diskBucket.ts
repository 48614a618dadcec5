import { randomUUID } from "node:crypto";
import { mkdirSync, rmSync } from "node:fs";
import { mkdir, readFile, readdir, rename, rm, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { full, type Bucket } from "./bucket";

/** The subfolder for objects that are still being written. */
export const PARTIALS = "partial";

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
      const found = ((await readdir(join(root, folder)).catch(absent)) ?? []).map(async (name) => {
        const file = await stat(join(root, folder, name)).catch(absent);
        return file === undefined ? [] : [{ name, size: file.size, writtenAt: file.mtimeMs }];
      });
      return (await Promise.all(found)).flat();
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
