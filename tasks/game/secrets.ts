import { mkdir, open, readFile, rename } from "node:fs/promises";
import { dirname } from "node:path";
import type { Secrets } from "../../sdk/games/gameBoard";

type SavedSecrets = Readonly<Record<string, string>>;

/**
 * Returns a store that saves commitment secrets in a file. Each secret is flushed to disk before its commitment is
 * used.
 */
export function secretsIn(file: string): Secrets {
  return {
    async keep(publicValue, secret) {
      // Earlier secrets are preserved, because a move that appeared to fail can still be mined later.
      await write(file, { ...(await readAll(file)), [publicValue]: secret });
    },
    async find(publicValue) {
      return (await readAll(file))[publicValue];
    },
  };
}

async function write(file: string, saved: SavedSecrets): Promise<void> {
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  const draft = `${file}.${process.pid}.tmp`;
  const handle = await open(draft, "w", 0o600);
  try {
    await handle.writeFile(`${JSON.stringify(saved, undefined, 2)}\n`);
    await handle.sync();
  } finally {
    await handle.close();
  }
  await rename(draft, file);
}

async function readAll(file: string): Promise<SavedSecrets> {
  try {
    return JSON.parse(await readFile(file, "utf8")) as SavedSecrets;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return {};
    throw error;
  }
}
