import { writeSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { SdkError } from "../errors";
import { createFolder, nodeFileSystem, replaceFile, syncFolder, type FileSystem, type OpenFile } from "./fileSystem";
import { FolderLock } from "./folderLock";
import { decodeJournal, encodeLine, isEncodable } from "./journalFormat";
import type { StateStore } from "./stateStore";
import { cutTornWrite } from "./tornWrite";

export const JOURNAL = "channels.journal";
/** Only the owner may read the journal, because a record can hold a session key. */
const JOURNAL_MODE = 0o600;
const LOCK = "lock";
const COMPACT_ABOVE_BYTES = 8 * 1024 * 1024;

/**
 * The failure that a saved record survives. `process` covers a crash of the process. `power` also covers a crash of the
 * machine, at the cost of syncing each write to disk.
 */
export type Durability = "process" | "power";

interface Waiting {
  readonly channelId: string;
  readonly record: string;
  resolve(): void;
  reject(error: unknown): void;
}

/**
 * A `StateStore` for Node.js. It keeps all channels in one append-only journal file, with a checksum for each record.
 *
 * Records that are saved during a write are batched into the next write, so that many channels share one `fdatasync`.
 * A file per channel would need two syncs per move. The journal is compacted into a new file when it grows large.
 */
export class FileStore implements StateStore {
  private readonly records = new Map<string, string>();
  private waiting: Waiting[] = [];
  private writing: Promise<void> | undefined;
  private bytes = 0;
  private liveBytes = 0;
  private batches = 0;
  private failure: unknown;

  private constructor(
    private readonly fs: FileSystem,
    private readonly folder: string,
    private readonly durability: Durability,
    private readonly lock: FolderLock,
    private journal: OpenFile,
    private readonly compactAboveBytes: number,
  ) {}

  /**
   * Opens or creates a store in a folder, and locks it against use by other processes. An incomplete last write from a
   * crash is moved to a `torn-*` file in the folder. If the disk is too full for that, the store opens, but every `save`
   * fails. Converted line ends and a byte order mark are accepted.
   *
   * @param options `durability` defaults to `power`. `compactAboveBytes` is the journal size above which it may be
   *   compacted, and defaults to 8 MiB.
   * @throws `STORE_LOCKED` if a running process has the store open, `DATA_TOO_NEW` if a newer SDK wrote the journal, or
   *   `STORE_CORRUPT` if the journal is otherwise unreadable. The journal is unchanged in all of these cases.
   */
  static async open(
    folder: string,
    options: {
      readonly durability?: Durability;
      readonly compactAboveBytes?: number;
      /** @internal */
      readonly fs?: FileSystem;
    } = {},
  ): Promise<FileStore> {
    const { durability = "power", compactAboveBytes = COMPACT_ABOVE_BYTES, fs = nodeFileSystem } = options;
    await createFolder(fs, folder);
    const lock = await FolderLock.take(join(folder, LOCK));
    if (lock === undefined) throw new SdkError("STORE_LOCKED", { context: { folder } });
    try {
      const path = join(folder, JOURNAL);
      const data = await readFile(path).catch(emptyIfMissing);
      const { records, end, batches, isConverted } = decodeJournal(path, data);
      // Lines that are appended after a torn write would be unreadable.
      const failure = await cutTornWrite(fs, path, data, end).catch(ifDiskFull);
      const journal = await fs.open(path, "a", JOURNAL_MODE);
      await journal.datasync();
      await syncFolder(fs, folder);
      const store = new FileStore(fs, folder, durability, lock, journal, compactAboveBytes);
      store.bytes = end;
      store.batches = batches;
      for (const [channelId, record] of records) store.remember(channelId, record);
      store.failure = failure;
      if (isConverted && failure === undefined) await store.compact();
      return store;
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  /** Returns a channel's record, or `undefined` if none is stored. */
  async load(channelId: string): Promise<string | undefined> {
    return this.records.get(channelId);
  }

  /** Returns the IDs of all channels that have a record. */
  async channels(): Promise<readonly string[]> {
    return [...this.records.keys()];
  }

  /**
   * Replaces a channel's record, and resolves once it is written with the configured durability. After one write fails,
   * all later writes fail too, because the contents of the file are unknown.
   *
   * @throws `RangeError` if the ID contains a space, or either argument contains a line break.
   */
  save(channelId: string, record: string): Promise<void> {
    if (!isEncodable(channelId, record)) {
      return Promise.reject(new RangeError("a channel ID cannot contain spaces, and a record must be a single line"));
    }
    this.remember(channelId, record);
    return new Promise((resolve, reject) => {
      this.waiting.push({ channelId, record, resolve, reject });
      this.writing ??= this.write();
    });
  }

  /** Waits for pending writes, closes the journal, and releases the lock. */
  async close(): Promise<void> {
    await this.writing;
    await this.journal.close();
    await this.lock.release();
  }

  private remember(channelId: string, record: string): void {
    const before = this.records.get(channelId);
    this.liveBytes += record.length - (before === undefined ? 0 : before.length);
    this.records.set(channelId, record);
  }

  private async write(): Promise<void> {
    while (this.waiting.length > 0) {
      const batch = this.waiting;
      this.waiting = [];
      try {
        // After a failed write, the contents of the file are unknown, so all later writes fail too.
        if (this.failure !== undefined) throw this.failure;
        const number = ++this.batches;
        await this.append(batch.map(({ channelId, record }) => encodeLine(number, channelId, record)).join(""));
        for (const { resolve } of batch) resolve();
      } catch (error) {
        this.failure = error;
        for (const { reject } of batch) reject(error);
      }
    }
    this.writing = undefined;
  }

  private async append(lines: string): Promise<void> {
    const data = Buffer.from(lines);
    // Write synchronously, because a write to the page cache takes only microseconds, and going through the thread pool
    // would take several times as long.
    for (let written = 0; written < data.length;) written += writeSync(this.journal.fd, data, written);
    if (this.durability === "power") await this.journal.datasync();
    this.bytes += data.length;
    if (this.bytes > this.compactAboveBytes && this.bytes > 2 * this.liveBytes) await this.compact();
  }

  private async compact(): Promise<void> {
    const path = join(this.folder, JOURNAL);
    // Give each line its own batch number, so that corruption here is not mistaken for a partly written last batch.
    const lines = [...this.records].map(([channelId, record]) => encodeLine(++this.batches, channelId, record));
    const data = Buffer.from(lines.join(""));
    // Windows does not replace a file that is open.
    await this.journal.close();
    await replaceFile(this.fs, path, data, { mode: JOURNAL_MODE });
    this.journal = await this.fs.open(path, "a");
    this.bytes = data.length;
  }
}

function emptyIfMissing(error: NodeJS.ErrnoException): Buffer {
  if (error.code === "ENOENT") return Buffer.alloc(0);
  throw error;
}

/** Returns the error of a full disk, which must not keep a dispute from loading its signed states. Throws any other. */
function ifDiskFull(error: NodeJS.ErrnoException): Error {
  if (error.code !== "ENOSPC" && error.code !== "EDQUOT") throw error;
  return error;
}
