import { randomUUID } from "node:crypto";
import type { Stats } from "node:fs";
import { chmod, chown, realpath, stat } from "node:fs/promises";
import { dirname } from "node:path";
import { nodeFileSystem as fs, syncFolder } from "../../sdk/store/fileSystem";
import { requireUsable, unusableFile } from "./unusableFile";

/** Tells `chown` to keep a file's user. */
const SAME_USER = -1;
const PERMISSION_BITS = 0o777;

const codeOf = (error: unknown): string | undefined => (error as NodeJS.ErrnoException).code;

/**
 * Creates a file that only its owner can read, and that survives a power loss once this has resolved. A failed write
 * leaves no file, because the next run would mistake it for a complete one. It does not link a draft into place, because
 * keys may be written to a USB drive without hard links.
 * @returns False if the file exists, in which case it is not changed.
 */
export async function createPrivateFile(path: string, text: string): Promise<boolean> {
  try {
    await fs.writeFile(path, text, { flag: "wx", mode: 0o600, flush: true });
  } catch (error) {
    if (codeOf(error) === "EEXIST") return false;
    // If the file could not be opened, it is not this process's to delete.
    const wasOpened = (error as NodeJS.ErrnoException).syscall !== "open";
    if (wasOpened) await fs.rm(path, { force: true }).catch(() => undefined);
    throw error;
  }
  await syncFolder(fs, dirname(path));
  return true;
}

/**
 * Replaces the text of an operator's file atomically. It follows a symbolic link, and keeps the file's permissions.
 * @throws FILE_UNUSABLE if the file cannot be written. It then has its old text.
 */
export async function rewriteFile(given: string, text: string): Promise<void> {
  const path = await realpath(given);
  const draft = `${path}.${randomUUID()}`;
  // A rename would also replace a read-only file.
  requireUsable("write", path);
  try {
    await createPrivateFile(draft, text);
    await copyAccess(await stat(path), draft);
    await fs.rename(draft, path);
  } catch (error) {
    await fs.rm(draft, { force: true }).catch(() => undefined);
    throw unusableFile([path, draft], error);
  }
  await syncFolder(fs, dirname(path));
}

/** Keeps a file readable for the program that uses it. Only root can give a file to another user. */
async function copyAccess({ uid, gid, mode }: Stats, path: string): Promise<void> {
  const user = process.getuid?.() === 0 ? uid : SAME_USER;
  const unlessRefused = (error: unknown): void => {
    if (codeOf(error) !== "EPERM" && codeOf(error) !== "ENOTSUP") throw error;
  };
  await chown(path, user, gid).catch(unlessRefused);
  await chmod(path, mode & PERMISSION_BITS).catch(unlessRefused);
}
