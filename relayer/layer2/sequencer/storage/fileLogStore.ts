import { join } from "node:path";
import type { FileLock } from "../../../../runtime/files/fileLock";
import { createFolder, nodeFileSystem } from "../../../../sdk/store/fileSystem";
import { adoptDirectory, isCopiedDirectory, isImportedDirectory } from "./directoryIdentity";
import { lockDirectory } from "./directoryLock";
import { loanFiles } from "./loanFiles";
import { LOANS, readManifest } from "./logManifest";
import type { LogSession, LogStore } from "./logPort";
import { WriteAheadLog } from "./writeAheadLog";

/** Keeps the log in a directory. The process that holds the directory's lock is the leader, and there is no standby. */
export class FileLogStore implements LogStore {
  readonly isShared = false;
  private lock: FileLock | undefined;

  constructor(
    private readonly directory: string,
    private readonly scope: string,
    private readonly fs = nodeFileSystem,
  ) {}

  async begin(): Promise<LogSession> {
    const { directory, scope, fs } = this;
    await createFolder(fs, directory);
    this.lock ??= lockDirectory(directory);
    // The manifest's version also covers the directory's other files, so it is checked before they are read.
    await readManifest(directory);
    return {
      term: 0,
      isCurrent: true,
      ended: new AbortController().signal,
      isCopy: (await isCopiedDirectory(directory)) || (await isImportedDirectory(directory)),
      loans: loanFiles(join(directory, LOANS), fs),
      open: () => WriteAheadLog.open(directory, scope, fs),
      create: (batch, state) => WriteAheadLog.create(directory, scope, batch, state, fs),
      acquire: async () => true,
      hasStandby: async () => false,
      successor: async () => undefined,
      handOver: () => undefined,
      adopt: () => adoptDirectory(directory, fs),
      close: async () => undefined,
    };
  }

  async close(): Promise<void> {
    this.lock?.release();
    this.lock = undefined;
  }
}
