import { access, constants, mkdir, open, rename, rm, truncate, writeFile } from "node:fs/promises";
import { dirname, resolve } from "node:path";

/** The content of a file, whole or in chunks. */
export type FileContent = string | Uint8Array | Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

/** The part of Node's `FileHandle` that is needed to write a file. */
export interface OpenFile {
  readonly fd: number;
  write(bytes: Uint8Array, offset: number, length: number, position: number): Promise<{ bytesWritten: number }>;
  sync(): Promise<void>;
  datasync(): Promise<void>;
  close(): Promise<void>;
}

/**
 * The functions of `node:fs/promises` with which durable data is written. Tests pass an implementation that simulates a
 * power loss.
 */
export interface FileSystem {
  /** False on Windows, where Node cannot flush a folder. A rename is still atomic, but a power loss may undo it. */
  readonly canSyncFolders: boolean;
  open(path: string, flags: string, mode?: number): Promise<OpenFile>;
  writeFile(
    path: string,
    content: FileContent,
    options?: { flag?: string; mode?: number | undefined; flush?: boolean },
  ): Promise<void>;
  truncate(path: string, length: number): Promise<void>;
  rename(from: string, to: string): Promise<void>;
  rm(path: string, options?: { force: boolean }): Promise<void>;
  mkdir(path: string, options: { recursive: true; mode?: number | undefined }): Promise<unknown>;
}

/** The real file system. Needs Node. */
export const nodeFileSystem: FileSystem = {
  canSyncFolders: process.platform !== "win32",
  open,
  writeFile,
  truncate,
  rename,
  rm,
  mkdir,
};

/** Flushes a folder to disk, so that creating, renaming or deleting a file in it survives a power loss. */
export async function syncFolder(fs: FileSystem, folder: string): Promise<void> {
  if (!fs.canSyncFolders) return;
  const handle = await fs.open(folder, "r");
  try {
    await handle.sync();
  } catch (error) {
    // Some file systems, such as network shares, have no way to flush a folder. Any other error is a failed write.
    const { code } = error as NodeJS.ErrnoException;
    if (code !== "EINVAL" && code !== "ENOTSUP") throw error;
  } finally {
    await handle.close();
  }
}

/**
 * Creates a folder and any missing parents, so that they survive a power loss. It also flushes the parents of a folder
 * that exists already, because whatever created the folder may not have done so.
 */
export async function createFolder(fs: FileSystem, folder: string, mode?: number): Promise<void> {
  await fs.mkdir(folder, { recursive: true, mode });
  for (let child = resolve(folder); child !== dirname(child); child = dirname(child)) {
    // This user cannot have created anything in a folder that it cannot write to.
    if (!(await isReadableAndWritable(dirname(child)))) return;
    await syncFolder(fs, dirname(child));
  }
}

function isReadableAndWritable(folder: string): Promise<boolean> {
  return access(folder, constants.R_OK | constants.W_OK).then(
    () => true,
    () => false,
  );
}

/**
 * Creates or replaces a file atomically. A power loss leaves either the old or the new content, and always the new
 * content once this has resolved.
 *
 * @param options `temporary` is the path to which the content is written first. It must be in the same folder, and
 *   defaults to the file's path followed by `.new`. `mode` sets the file's permissions.
 */
export async function replaceFile(
  fs: FileSystem,
  path: string,
  content: FileContent,
  options: { readonly temporary?: string; readonly mode?: number } = {},
): Promise<void> {
  const { temporary = `${path}.new`, mode } = options;
  try {
    await fs.writeFile(temporary, content, { mode, flush: true });
    await fs.rename(temporary, path);
  } catch (error) {
    await fs.rm(temporary, { force: true }).catch(() => undefined);
    throw error;
  }
  await syncFolder(fs, dirname(path));
}
