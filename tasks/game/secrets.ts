import { readFile } from "node:fs/promises";
import { dirname } from "node:path";
import type { Secrets } from "../../sdk/games/gameBoard";
import { createFolder, nodeFileSystem, replaceFile, type FileSystem } from "../../sdk/store/fileSystem";

type SavedSecrets = Readonly<Record<string, string>>;

/**
 * Returns a store that saves commitment secrets in a file. Each secret is flushed to disk before its commitment is
 * used.
 */
export function secretsIn(file: string, fs = nodeFileSystem): Secrets {
  return {
    async keep(publicValue, secret) {
      // Earlier secrets are preserved, because a move that appeared to fail can still be mined later.
      await write(fs, file, { ...(await readAll(file)), [publicValue]: secret });
    },
    async find(publicValue) {
      return (await readAll(file))[publicValue];
    },
  };
}

async function write(fs: FileSystem, file: string, saved: SavedSecrets): Promise<void> {
  const text = `${JSON.stringify(saved, undefined, 2)}\n`;
  await createFolder(fs, dirname(file), 0o700);
  await replaceFile(fs, file, text, { temporary: `${file}.${process.pid}.tmp`, mode: 0o600 });
}

async function readAll(file: string): Promise<SavedSecrets> {
  try {
    return JSON.parse(await readFile(file, "utf8")) as SavedSecrets;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return {};
    throw error;
  }
}
