import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { RESTORE_MARKER } from "../../../../runtime/backup/restoreMarker";
import { unlessMissing } from "../../../../runtime/files/unlessMissing";
import { nodeFileSystem, syncFolder } from "../../../../sdk/store/fileSystem";

/*
 * A copy of a log can match layer 1 exactly while the original has acknowledged transactions that are not posted yet.
 * Only the directory itself can show that it is a copy.
 */

/** The file that records its own inode number and creation time. A copy of it gets new ones. */
const IDENTITY = "identity";
/** The empty file that an import into PostgreSQL leaves behind. */
const IMPORTED = "imported";

async function identityOf(path: string): Promise<readonly string[]> {
  const { ino, birthtimeNs } = await stat(path, { bigint: true });
  return [`${ino}`, `${birthtimeNs}`];
}

/** Returns true if a sequencer's directory was restored or copied since it was last adopted. */
export async function isCopiedDirectory(directory: string): Promise<boolean> {
  if ((await unlessMissing(readFile(join(directory, RESTORE_MARKER), "utf8"))) === "") return true;
  const path = join(directory, IDENTITY);
  const recorded = (await unlessMissing(readFile(path, "utf8")))?.split(" ");
  // Both values must differ, because some file systems keep only one of them stable, and a restart must not stop.
  return recorded !== undefined && (await identityOf(path)).every((value, at) => value !== recorded[at]);
}

/** Returns true if a directory's log may continue in PostgreSQL. */
export async function isImportedDirectory(directory: string): Promise<boolean> {
  return (await unlessMissing(stat(join(directory, IMPORTED)))) !== undefined;
}

/** Marks a directory as imported. It is still the original, so an interrupted import needs no confirmation to repeat. */
export async function markAsImported(directory: string, fs = nodeFileSystem): Promise<void> {
  await fs.writeFile(join(directory, IMPORTED), "", { flush: true });
  await syncFolder(fs, directory);
}

/** Makes a directory the original. */
export async function adoptDirectory(directory: string, fs = nodeFileSystem): Promise<void> {
  const temporary = join(directory, `${IDENTITY}.new`);
  await fs.writeFile(temporary, "");
  await fs.writeFile(temporary, (await identityOf(temporary)).join(" "), { flush: true });
  await fs.rename(temporary, join(directory, IDENTITY));
  for (const marker of [RESTORE_MARKER, IMPORTED]) await fs.rm(join(directory, marker), { force: true });
  await syncFolder(fs, directory);
}
