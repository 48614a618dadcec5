import { readFile } from "node:fs/promises";
import { dirname } from "node:path";
import * as z from "zod";
import { decodeText } from "../../protocol/input/decodeText";
import { FIRST_VERSION, versionOfJson } from "../../protocol/storedVersion";
import { unlessMissing } from "../../runtime/files/unlessMissing";
import type { Secrets } from "../../sdk/games/gameBoard";
import { createFolder, nodeFileSystem, replaceFile, type FileSystem } from "../../sdk/store/fileSystem";
import { createIgnoredFolder } from "../../sdk/store/gitIgnore";
import { TaskError } from "../taskError";
import { changeFiles } from "../fileChanges";

type SavedSecrets = Readonly<Record<string, string>>;

const secretsSchema = z.record(z.string(), z.string());

/**
 * Returns a store that saves commitment secrets in a file. Each secret is flushed to disk before its commitment is
 * used. Git ignores the file's whole folder.
 */
export function secretsIn(file: string, fs = nodeFileSystem): Secrets {
  return {
    async keep(publicValue, secret) {
      // Earlier secrets are preserved, because a move that appeared to fail can still be mined later.
      const saved = { ...(await readAll(file)), [publicValue]: secret };
      await changeFiles(`save a secret in ${file}`, () => write(fs, file, saved));
    },
    async find(publicValue) {
      return (await readAll(file))[publicValue];
    },
  };
}

async function write(fs: FileSystem, file: string, saved: SavedSecrets): Promise<void> {
  const text = `${JSON.stringify(saved, undefined, 2)}\n`;
  createIgnoredFolder(dirname(file), 0o700);
  await createFolder(fs, dirname(file), 0o700);
  await replaceFile(fs, file, text, { temporary: `${file}.${process.pid}.tmp`, mode: 0o600 });
}

/** @throws `TaskError` unless the file is missing or has secrets in this format, because a save would replace it. */
async function readAll(file: string): Promise<SavedSecrets> {
  const bytes = await unlessMissing(readFile(file));
  if (bytes === undefined) return {};
  const text = decodeText(bytes);
  if (versionOfJson(text) > FIRST_VERSION) {
    throw new TaskError(`A newer release wrote the game secrets in ${file}. They were not changed. Use that release.`);
  }
  try {
    return secretsSchema.parse(JSON.parse(text));
  } catch (error) {
    throw new TaskError(
      `${file} is not a file of game secrets, and was not changed. Repair it, or move it away.`,
      error,
    );
  }
}
