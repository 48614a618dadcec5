import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { RelayerError } from "../../../../runtime/errors";
import { unlessMissing } from "../../../../runtime/files/unlessMissing";
import type { FileSystem } from "../../../../sdk/store/fileSystem";
import { HEAD_BYTES } from "./logFrame";
import { MANIFEST, filesOf, type Manifest } from "./logManifest";

/**
 * Removes log and state files that are not listed in the manifest. If a listed file is missing, it removes nothing,
 * because the manifest may then be damaged or older than the files.
 */
export async function removeUnnamed(fs: FileSystem, directory: string, manifest: Manifest): Promise<void> {
  const named = filesOf(manifest);
  const present = await readdir(directory);
  if (!named.every((name) => present.includes(name))) return;
  for (const name of present) {
    if (/^(log|state)-/.test(name) && !named.includes(name)) await fs.rm(join(directory, name)).catch(() => undefined);
  }
}

/**
 * Throws LOG_CORRUPT if a directory without a manifest has log records, which a new log would delete. A directory's
 * first log starts without records, so a crash during its creation leaves none.
 */
export async function requireNoRecords(directory: string): Promise<void> {
  const present = (await unlessMissing(readdir(directory))) ?? [];
  for (const file of present.filter((name) => name.startsWith("log-"))) {
    if ((await stat(join(directory, file))).size <= HEAD_BYTES) continue;
    throw new RelayerError(
      "LOG_CORRUPT",
      `The write-ahead log has records, but its ${MANIFEST} is missing. Restore the directory from a backup, or use ` +
        "an empty directory to recover from the chain.",
      { alert: true, context: { directory, file } },
    );
  }
}
