import { spawnSync } from "node:child_process";
import { renameSync, statfsSync, writeFileSync } from "node:fs";
import { nodeFileSystem, type FileSystem } from "../../sdk/store/fileSystem";

/** Linux's numbers for ext4, XFS and Btrfs. Other file systems, such as those of FUSE, may ignore `syncfs`. */
const SYNCABLE_TYPES: ReadonlySet<number> = new Set([0xef53, 0x5846_5342, 0x9123_683e]);

/** A file system for a command that writes many files and has nothing else to do meanwhile. */
export interface BulkFileSystem extends FileSystem {
  /** Flushes all files on the disks of some folders at once. Returns false if each file must be flushed instead. */
  flushDisks?(folders: readonly string[]): boolean;
}

/** For a small file, a call through Node's thread pool and a flush each take longer than writing it. */
export const bulkFileSystem: BulkFileSystem = {
  ...nodeFileSystem,
  async writeFile(path, content, options) {
    if (content instanceof Uint8Array) writeFileSync(path, content, options);
    else await nodeFileSystem.writeFile(path, content, options);
  },
  rename: async (from, to) => renameSync(from, to),
  flushDisks(folders) {
    if (process.platform !== "linux" || !folders.every((folder) => SYNCABLE_TYPES.has(statfsSync(folder).type))) {
      return false;
    }
    // Node.js has no function for `syncfs`.
    return spawnSync("sync", ["-f", ...folders], { stdio: "ignore" }).status === 0;
  },
};
