import { randomInt } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { RelayerError } from "../../../../runtime/errors";
import { nodeFileSystem, syncFolder, type FileSystem, type OpenFile } from "../../../../sdk/store/fileSystem";
import { cutTornWrite } from "../../../../sdk/store/tornWrite";
import { HEAD_BYTES, encodeFrame, fileHead, isRotten, readFileHead, readFrame } from "./logFrame";
import { readOwnManifest, writeManifest, type Manifest } from "./logManifest";
import type { Checkpoint, LogSection, SequencerLog } from "./logPort";
import { writeChunks } from "./stateFile";
import { removeUnnamed, requireNoRecords } from "./unnamedFiles";

interface Tail {
  readonly name: string;
  readonly handle: OpenFile;
  readonly salt: number;
  size: number;
}

interface LogFile {
  readonly bytes: Uint8Array;
  readonly records: readonly Uint8Array[];
  readonly salt: number;
  /** Offset after the last intact frame. */
  readonly end: number;
}

/**
 * A durable, append-only log of records. Records appended since the last flush are written and synced together.
 *
 * A manifest lists the valid files and is replaced atomically, so rewriting the end of the log, adding a file or
 * writing a checkpoint either completes or has no effect. Only one process may use a log at a time (see
 * `lockDirectory`).
 */
export class WriteAheadLog implements SequencerLog {
  private buffer: Uint8Array[] = [];
  private flushing: Promise<void> | undefined;
  private queued: Promise<void> | undefined;
  private failure: unknown;
  private stem = Date.now();

  private constructor(
    private readonly fs: FileSystem,
    private readonly directory: string,
    private manifest: Manifest,
    private tail: Tail,
  ) {}

  /**
   * Opens the log in a directory and moves any partially written data at its end to a `torn-*` file. Returns undefined
   * if the directory has no log yet.
   * @throws The errors of `readOwnManifest`, or LOG_CORRUPT if the log is damaged, before any change.
   */
  static async open(directory: string, scope: string, fs = nodeFileSystem): Promise<WriteAheadLog | undefined> {
    const manifest = await readOwnManifest(directory, scope);
    if (manifest === undefined) {
      await requireNoRecords(directory);
      return undefined;
    }
    // A process that was killed may have left its last manifest and its last frame in the page cache only.
    await syncFolder(fs, directory);
    const tail = await reopen(fs, directory, manifest.files.at(-1) as string);
    // Remove files that were created just before a crash and never made it into the manifest.
    await removeUnnamed(fs, directory, manifest);
    return new WriteAheadLog(fs, directory, manifest, tail);
  }

  /**
   * Creates a log that starts from the state after `batch` and replaces any existing log in the directory. The state is
   * written immediately.
   * @returns A function that writes the initial records. The new log exists only once that function has resolved.
   */
  static async create(
    directory: string,
    scope: string,
    batch: bigint,
    state: Iterable<Uint8Array>,
    fs = nodeFileSystem,
  ): Promise<(records: readonly Uint8Array[]) => Promise<WriteAheadLog>> {
    const stem = Date.now();
    const file = `state-${batch}-${stem}.bin`;
    await writeChunks(fs, join(directory, file), state);
    return async (records) => {
      const tail = await create(fs, directory, `log-${stem}-0.wal`, records);
      const manifest = { scope, files: [tail.name], checkpoints: [{ batch, file, next: tail.name }] };
      await writeManifest(fs, directory, manifest);
      await removeUnnamed(fs, directory, manifest);
      return new WriteAheadLog(fs, directory, manifest, tail);
    };
  }

  get checkpoints(): readonly Checkpoint[] {
    return this.manifest.checkpoints;
  }

  /** Size of the file being written. */
  get tailBytes(): number {
    return this.tail.size;
  }

  readCheckpoint({ file }: Checkpoint): Promise<Buffer> {
    return readFile(join(this.directory, file));
  }

  /** Yields all records after a checkpoint, grouped by file, oldest first. Do not append records while reading. */
  async *read(checkpoint: Checkpoint): AsyncGenerator<LogSection> {
    const first = this.manifest.files.indexOf(checkpoint.next);
    for (const file of this.manifest.files.slice(first)) {
      yield { name: file, records: (await readLogFile(this.directory, file, file === this.tail.name)).records };
    }
  }

  /** Appends a record; it is on disk once `durable` resolves. */
  append(record: Uint8Array): void {
    this.buffer.push(record);
  }

  /** Resolves when all appended records are on disk. After a write failure, every call rejects. */
  durable(): Promise<void> {
    if (this.failure !== undefined) return Promise.reject(this.failure);
    // Check this first, so that a call between two flushes does not start a concurrent one.
    if (this.queued !== undefined) return this.queued;
    if (this.buffer.length === 0) return this.flushing ?? Promise.resolve();
    if (this.flushing === undefined) return this.flush();
    // Callers that arrive during a flush share the next one.
    this.queued = this.flushing.then(() => {
      this.queued = undefined;
      return this.flush();
    });
    return this.queued;
  }

  /**
   * Writes a checkpoint and continues the log in a new file. Deletes the checkpoints and log files that precede the
   * latest checkpoint at or before batch `oldest`.
   */
  async checkpoint(batch: bigint, oldest: bigint, state: Iterable<Uint8Array>): Promise<void> {
    await this.durable();
    const file = `state-${batch}-${this.nextStem()}.bin`;
    await writeChunks(this.fs, join(this.directory, file), state);
    const next = await create(this.fs, this.directory, this.newName());
    const files = [...this.manifest.files, next.name];
    const all = [...this.manifest.checkpoints, { batch, file, next: next.name }];
    const firstRetained = Math.max(
      0,
      all.findLastIndex((each) => each.batch <= oldest),
    );
    const checkpoints = all.slice(firstRetained);
    const from = files.indexOf((checkpoints[0] as Checkpoint).next);
    await this.become({ ...this.manifest, files: files.slice(from), checkpoints }, next);
  }

  /** Atomically replaces `file` and all later log files with one file that contains `records`. */
  async rewrite(file: string, records: readonly Uint8Array[]): Promise<void> {
    await this.durable();
    const from = this.manifest.files.indexOf(file);
    const retained = this.manifest.files.slice(0, from);
    const dropped = new Set(this.manifest.files.slice(from));
    const next = await create(this.fs, this.directory, this.newName(), records);
    // Drop checkpoints within the replaced part. A checkpoint directly before it now points to the new file.
    const checkpoints = this.manifest.checkpoints
      .filter((each) => !dropped.has(each.next) || each.next === file)
      .map((each) => (each.next === file ? { ...each, next: next.name } : each));
    await this.become({ ...this.manifest, files: [...retained, next.name], checkpoints }, next);
  }

  async close(): Promise<void> {
    try {
      // An empty frame at the end shows that everything before it was durable.
      if (this.failure === undefined) {
        await this.durable();
        await this.write([]);
      }
    } finally {
      await this.tail.handle.close();
    }
  }

  private async flush(): Promise<void> {
    const records = this.buffer;
    this.buffer = [];
    this.flushing = this.write(records).finally(() => {
      this.flushing = undefined;
    });
    return this.flushing;
  }

  private async write(records: readonly Uint8Array[]): Promise<void> {
    const { handle, salt, size } = this.tail;
    const frame = encodeFrame(records, size, salt);
    try {
      await writeAll(handle, frame, size);
      await handle.datasync();
    } catch (error) {
      // After a failed sync, the content on disk is unknown, so nothing more may be acknowledged.
      this.failure = new RelayerError("LOG_FAILED", "The write-ahead log cannot be written. Check the disk.", {
        alert: true,
        context: { directory: this.directory, file: this.tail.name },
        cause: error,
      });
      throw this.failure;
    }
    this.tail.size = size + frame.length;
  }

  private async become(manifest: Manifest, tail: Tail): Promise<void> {
    await writeManifest(this.fs, this.directory, manifest);
    await this.tail.handle.close();
    this.manifest = manifest;
    this.tail = tail;
    await removeUnnamed(this.fs, this.directory, manifest);
  }

  private newName(): string {
    return `log-${this.nextStem()}-${this.manifest.files.length}.wal`;
  }

  private nextStem(): number {
    this.stem = Math.max(this.stem + 1, Date.now());
    return this.stem;
  }
}

async function writeAll(handle: OpenFile, bytes: Uint8Array, position: number): Promise<void> {
  for (let done = 0; done < bytes.length;) {
    const { bytesWritten } = await handle.write(bytes, done, bytes.length - done, position + done);
    done += bytesWritten;
  }
}

async function create(
  fs: FileSystem,
  directory: string,
  name: string,
  records: readonly Uint8Array[] = [],
): Promise<Tail> {
  const handle = await fs.open(join(directory, name), "wx+");
  const salt = randomInt(2 ** 32);
  await writeAll(handle, fileHead(salt), 0);
  let size = HEAD_BYTES;
  if (records.length > 0) {
    const frame = encodeFrame(records, size, salt);
    await writeAll(handle, frame, size);
    size += frame.length;
  }
  await handle.sync();
  return { name, handle, salt, size };
}

async function reopen(fs: FileSystem, directory: string, name: string): Promise<Tail> {
  const { bytes, salt, end } = await readLogFile(directory, name, true);
  await cutTornWrite(fs, join(directory, name), bytes, end);
  const handle = await fs.open(join(directory, name), "r+");
  await handle.sync();
  return { name, handle, salt, size: end };
}

/** @param last Whether this is the last log file, whose end may be partially written after a crash. */
async function readLogFile(directory: string, name: string, last: boolean): Promise<LogFile> {
  const bytes = await readFile(join(directory, name));
  const salt = readFileHead(bytes);
  const corrupt = (offset: number): RelayerError =>
    new RelayerError(
      "LOG_CORRUPT",
      "A part of the write-ahead log that was already flushed to disk is damaged. Restore the directory from a " +
        "backup.",
      {
        alert: true,
        context: { directory, file: name, offset },
      },
    );
  if (salt === undefined) throw corrupt(0);
  const records: Uint8Array[] = [];
  let end = HEAD_BYTES;
  while (end < bytes.length) {
    const frame = readFrame(bytes, end, salt);
    if (frame === undefined) {
      if (!last || isRotten(bytes, end, salt)) throw corrupt(end);
      break;
    }
    for (const record of frame.records) records.push(record);
    end = frame.end;
  }
  return { bytes, records, salt, end };
}
