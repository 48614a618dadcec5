import { cpSync, existsSync, mkdtempDisposableSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { FileLock } from "../../runtime/files/fileLock";

const LOCK_POLL_MS = 100;

/** Returns the path of the file that a process locks while it replaces `folder`. */
export const lockOf = (folder: string): string => join(dirname(folder), `.${basename(folder)}.lock`);

async function waitForLock(path: string): Promise<FileLock> {
  const held = new Error("Another process holds the lock");
  for (;;) {
    try {
      return FileLock.take(path, () => held);
    } catch (error) {
      if (error !== held) throw error;
      await delay(LOCK_POLL_MS);
    }
  }
}

/**
 * Makes `folder` a copy of a build. Another process may be packing the folder, so it is left alone if it is current.
 * @param manifest The text of the copy's `package.json`, which identifies the build.
 */
export async function publishCopy(built: string, folder: string, manifest: string): Promise<void> {
  const lock = await waitForLock(lockOf(folder));
  try {
    const current = join(folder, "package.json");
    if (existsSync(current) && readFileSync(current, "utf8") === manifest) return;
    using temporary = mkdtempDisposableSync(join(dirname(folder), ".package-"));
    const draft = join(temporary.path, "package");
    cpSync(built, draft, { recursive: true, filter: (file) => !basename(file).startsWith(".") });
    writeFileSync(join(draft, "package.json"), manifest);
    rmSync(folder, { recursive: true, force: true });
    renameSync(draft, folder);
  } finally {
    lock.release();
  }
}
