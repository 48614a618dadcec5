import { existsSync } from "node:fs";
import { basename, dirname } from "node:path";
import { createFolder, syncFolder } from "../../sdk/store/fileSystem";
import { keepOutOfGit } from "../../sdk/store/gitIgnore";
import type { ArchivedFile } from "./archive";
import type { BulkFileSystem } from "./bulkFileSystem";

/** The size up to which a file is written in one piece. A larger one is written as it is read. */
const SMALL_BYTES = 1_048_576;
/** Fewer files are flushed one by one, because flushing a whole disk also waits for what other programs have written. */
const MANY_FILES = 200;

export const draftOf = (target: string): string => `${target}.restoring`;

/** Writes the files of a restore under temporary names, and gives them their own once all are on disk. */
export class Drafts {
  /**
   * The folders of all files, each with whether it is new. They include those that an interrupted restore has written
   * to, because it may not have flushed them.
   */
  private readonly folders = new Map<string, boolean>();
  private readonly unpublished = new Set<string>();

  constructor(private readonly fs: BulkFileSystem) {}

  /** Creates the folder of a file, and keeps the file out of Git. */
  async prepareFolder(target: string): Promise<void> {
    const folder = dirname(target);
    // Git ignores a new folder as a whole.
    if (this.folders.get(folder) === true) return;
    const isNew = !existsSync(folder);
    // Deployment files are public, and their folder belongs in Git.
    if (basename(folder) !== "deployments") keepOutOfGit(target, 0o700);
    if (!this.folders.has(folder)) await createFolder(this.fs, folder, 0o700);
    this.folders.set(folder, isNew);
  }

  async write(target: string, { size, bytes }: ArchivedFile): Promise<void> {
    const content = size > SMALL_BYTES ? bytes : Buffer.concat(await Array.fromAsync(bytes));
    this.unpublished.add(target);
    if (this.folders.get(dirname(target)) !== true) await this.fs.rm(draftOf(target), { force: true });
    await this.fs.writeFile(draftOf(target), content, { flag: "wx", mode: 0o600 });
  }

  /** Flushes the drafts of some files, and then renames them. */
  async publish(targets: readonly string[]): Promise<void> {
    const areFlushed = targets.length >= MANY_FILES && this.fs.flushDisks?.([...this.folders.keys()]) === true;
    if (!areFlushed) for (const target of targets) await this.flush(draftOf(target));
    for (const target of targets) {
      await this.fs.rename(draftOf(target), target);
      this.unpublished.delete(target);
    }
    for (const folder of this.folders.keys()) await syncFolder(this.fs, folder);
  }

  /** Deletes the drafts that were not published. */
  async discard(): Promise<void> {
    for (const target of this.unpublished) await this.fs.rm(draftOf(target), { force: true });
  }

  private async flush(path: string): Promise<void> {
    const file = await this.fs.open(path, "r+");
    try {
      await file.sync();
    } finally {
      await file.close();
    }
  }
}
