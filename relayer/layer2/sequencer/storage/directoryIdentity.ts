import { readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { RESTORE_MARKER } from "../../../../runtime/backup/restoreMarker";
import { unlessMissing } from "../../../../runtime/files/unlessMissing";
import { syncFolder } from "../../../../sdk/store/syncFolder";

/*
 * A copy of a log can match layer 1 exactly while the original has acknowledged transactions that are not posted yet.
 * Only the directory itself can show that it is a copy.
 */

/** The file that records its own inode number and creation time. A copy of it gets new ones. */
const IDENTITY = "identity";

async function identityOf(path: string): Promise<readonly string[]> {
  const { ino, birthtimeNs } = await stat(path, { bigint: true });
  return [`${ino}`, `${birthtimeNs}`];
}

/** Returns true if a sequencer's directory was restored, copied or marked as a copy since it was last adopted. */
export async function isCopiedDirectory(directory: string): Promise<boolean> {
  if ((await unlessMissing(readFile(join(directory, RESTORE_MARKER), "utf8"))) === "") return true;
  const path = join(directory, IDENTITY);
  const recorded = (await unlessMissing(readFile(path, "utf8")))?.split(" ");
  // Both values must differ, because some file systems keep only one of them stable, and a restart must not stop.
  return recorded !== undefined && (await identityOf(path)).every((value, at) => value !== recorded[at]);
}

/** Marks a directory as a copy, because its log continues elsewhere. */
export async function markAsCopy(directory: string): Promise<void> {
  await writeFile(join(directory, RESTORE_MARKER), "", { flush: true });
  await syncFolder(directory);
}

/** Makes a directory the original. */
export async function adoptDirectory(directory: string): Promise<void> {
  const temporary = join(directory, `${IDENTITY}.new`);
  await writeFile(temporary, "");
  await writeFile(temporary, (await identityOf(temporary)).join(" "), { flush: true });
  await rename(temporary, join(directory, IDENTITY));
  await rm(join(directory, RESTORE_MARKER), { force: true });
  await syncFolder(directory);
}
