import { setImmediate } from "node:timers/promises";
import { RelayerError } from "../../../../../runtime/errors";
import { requireKnownFormat } from "../../../../../runtime/version";
import { FRAME_FORMAT, encodeFrame, readFrame } from "../logFrame";
import type { Checkpoint, FinishLog, LogSection, SequencerLog } from "../logPort";
import type { LogClaim } from "./logClaim";
import { PAGE_FRAMES, READ, UNREFERENCED, WRITE } from "./statements";

/** Identifies a frame, and with it all frames before it, because a term never writes a position twice. */
export interface FrameId {
  readonly position: bigint;
  readonly term: number;
}

/** A row of `READ.frames`. If there are no frames, there is one row without a position. */
type FrameRow = { isAnchored: boolean } & (
  | { position: null }
  | { position: string; term: number; format: number; tailBytes: string; bytes: Buffer }
);

/** Maximum size of one row of a checkpoint. */
const PART_BYTES = 1 << 20;
/** Size at which an imported log file is split into frames. */
const IMPORTED_FRAME_BYTES = 262_144;

/**
 * The sequencer's log in PostgreSQL, as one session sees it.
 *
 * A frame is a row, and its section name is its position. A checkpoint's `next` is the position of the frame that
 * follows it, and its `file` is the term in which it was written.
 */
export class PostgresLog implements SequencerLog {
  checkpoints: readonly Checkpoint[] = [];
  tailBytes = 0;
  /** The last frame that this session has read or written. */
  last: FrameId | undefined;
  /** Position of the next frame. */
  private next = 1n;
  private buffer: Uint8Array[] = [];
  private flushing: Promise<void> = Promise.resolve();
  private isQueued = false;
  /** Uploads and deletions, which run in the background one at a time. */
  private chores: Promise<void> = Promise.resolve();

  constructor(private readonly claim: LogClaim) {}

  /** Reads the list of checkpoints. Resolves to undefined if there is no log yet. */
  async open(): Promise<this | undefined> {
    const rows = await this.claim.query<{ position: string; term: number; batch: string }>(READ.checkpoints);
    this.checkpoints = rows.map(({ position, term, batch }) => ({
      batch: BigInt(batch),
      file: `${term}`,
      next: position,
    }));
    return rows.length === 0 ? undefined : this;
  }

  /** See `LogSession.create`. */
  async create(batch: bigint, state: Iterable<Uint8Array>): Promise<FinishLog> {
    const position = await this.skipOldFrames();
    await this.upload(position, state);
    return async (records) => {
      await this.writeFrame(WRITE.create, records, batch);
      await this.open();
      this.collectGarbage();
      return this;
    };
  }

  /** Copies another log into an empty database. The copy becomes visible with the last statement. */
  async import(source: SequencerLog): Promise<number> {
    const first = await this.skipOldFrames();
    const positions = new Map<string, bigint>();
    let count = 0;
    for (const oldest of source.checkpoints.slice(0, 1)) {
      for await (const { name, records } of source.read(oldest)) {
        positions.set(name, this.next);
        this.tailBytes = 0;
        for (const frame of split(records)) await this.writeFrame(WRITE.append, frame, this.next === first);
        count += records.length;
      }
    }
    const starts = source.checkpoints.map(({ next }) => positions.get(next));
    for (const [at, each] of source.checkpoints.entries()) {
      await this.upload(starts[at], [await source.readCheckpoint(each)]);
    }
    const batches = source.checkpoints.map(({ batch }) => batch);
    await this.claim.write(WRITE.publish, starts, batches, -1);
    return count;
  }

  async readCheckpoint({ file, next }: Checkpoint): Promise<Buffer> {
    const parts: Buffer[] = [];
    for (;;) {
      const [row] = await this.claim.query<{ bytes: Buffer }>(READ.part, file, next, parts.length);
      if (row === undefined) break;
      parts.push(row.bytes);
    }
    // Parts are deleted only after their checkpoint, so none was missing if the checkpoint still exists.
    await this.open();
    if (!this.checkpoints.some((each) => each.file === file && each.next === next)) throw this.claim.end("replaced");
    return Buffer.concat(parts);
  }

  async *read(checkpoint: Checkpoint, follows?: () => Promise<boolean>): AsyncGenerator<LogSection> {
    let term = Number(checkpoint.file);
    let isAtCheckpoint = true;
    this.next = BigInt(checkpoint.next);
    for (;;) {
      const rows: readonly FrameRow[] = await this.claim.query(READ.frames, this.next, term, isAtCheckpoint);
      for (const row of rows) {
        if (!row.isAnchored) throw this.claim.end("replaced");
        if (row.position === null) break;
        if (BigInt(row.position) !== this.next) throw await this.gap();
        const records = recordsOf(row);
        term = row.term;
        isAtCheckpoint = false;
        this.tailBytes = Number(row.tailBytes);
        this.last = { position: this.next++, term };
        yield { name: row.position, records };
      }
      if (rows.length < PAGE_FRAMES && (await follows?.()) !== true) break;
    }
    await this.open();
    if (this.checkpoints.at(-1)?.next === `${this.next}`) this.tailBytes = 0;
    if (this.claim.term !== undefined) this.collectGarbage();
  }

  append(record: Uint8Array): void {
    this.buffer.push(record);
  }

  /** One frame is written at a time, and the callers that arrive meanwhile share the next one. */
  durable(): Promise<void> {
    if (this.buffer.length === 0 || this.isQueued) return this.flushing;
    this.isQueued = true;
    this.flushing = this.flushing.then(() => {
      this.isQueued = false;
      return this.writeFrame(WRITE.append, this.buffer.splice(0), false);
    });
    return this.flushing;
  }

  /** Resolves once the state is copied to memory. The upload continues while the sequencer executes transactions. */
  async checkpoint(batch: bigint, oldest: bigint, state: Iterable<Uint8Array>): Promise<void> {
    await this.durable();
    const position = this.next;
    const parts = new Array<Uint8Array>();
    for (const part of state) parts.push(await setImmediate(part));
    this.tailBytes = 0;
    this.inBackground(async () => {
      await this.upload(position, parts);
      await this.claim.write(WRITE.publish, [position], [batch], oldest);
    });
    this.collectGarbage();
  }

  async rewrite(section: string, records: readonly Uint8Array[]): Promise<void> {
    this.next = BigInt(section);
    this.last = undefined;
    await this.writeFrame(WRITE.rewrite, records);
  }

  close(): Promise<void> {
    return this.durable();
  }

  private async writeFrame(text: string, records: readonly Uint8Array[], ...values: readonly unknown[]): Promise<void> {
    const frame = encodeFrame(records, 0, 0);
    const tailBytes = this.tailBytes + frame.length;
    await this.claim.write(text, this.next, FRAME_FORMAT, tailBytes, frame, ...values);
    this.tailBytes = tailBytes;
    this.last = { position: this.next++, term: this.claim.term ?? 0 };
  }

  /** Continues after all existing frames. The gap tells a standby that the next frame does not follow its last one. */
  private async skipOldFrames(): Promise<bigint> {
    const [row] = await this.claim.query<{ position: string }>(READ.end);
    this.next = BigInt(row?.position ?? 0) + 2n;
    this.tailBytes = 0;
    return this.next;
  }

  /** Returns the error for a missing frame that later frames follow. */
  private async gap(): Promise<unknown> {
    await this.open();
    return this.checkpoints.some(({ next }) => BigInt(next) <= this.next)
      ? corrupt("missing", this.next)
      : this.claim.end("replaced");
  }

  private async upload(position: bigint | undefined, state: Iterable<Uint8Array>): Promise<void> {
    let part = 0;
    for (const chunk of state) {
      for (let at = 0; at < chunk.length; at += PART_BYTES) {
        const bytes = chunk.subarray(at, at + PART_BYTES);
        await this.claim.query(UNREFERENCED.putPart, this.claim.term, position, part++, bytes);
      }
    }
  }

  /** Deletes pruned frames, and the parts of checkpoints that were pruned or never completed. */
  private collectGarbage(): void {
    const { claim, next } = this;
    this.inBackground(async () => {
      while ((await claim.query(UNREFERENCED.deleteFrames)).length > 0);
      while ((await claim.query(UNREFERENCED.deleteParts, claim.term, next)).length > 0);
    });
  }

  private inBackground(chore: () => Promise<void>): void {
    // A statement fails only when the session ends, and the next leader cleans up after it.
    this.chores = this.chores.then(chore).catch(() => undefined);
  }
}

function recordsOf({ position, format, bytes }: FrameRow & { position: string }): readonly Uint8Array[] {
  requireKnownFormat(`Frame ${position} of the sequencer's log`, format, FRAME_FORMAT);
  // The records are views of the frame, and their decoder expects `slice` to copy, which a Buffer's does not.
  const frame = readFrame(new Uint8Array(bytes), 0, 0);
  if (frame === undefined) throw corrupt("damaged", BigInt(position));
  return frame.records;
}

/** Divides records into at least one frame. */
function* split(records: readonly Uint8Array[]): Generator<readonly Uint8Array[]> {
  let start = 0;
  let bytes = 0;
  for (const [at, record] of records.entries()) {
    bytes += record.length;
    if (bytes < IMPORTED_FRAME_BYTES) continue;
    yield records.slice(start, at + 1);
    start = at + 1;
    bytes = 0;
  }
  yield records.slice(start);
}

const corrupt = (how: "missing" | "damaged", position: bigint): RelayerError =>
  new RelayerError(
    "LOG_CORRUPT",
    `Frame ${position} of the sequencer's log in PostgreSQL is ${how}. Restore the database from a backup, or use an ` +
      "empty database to recover from the chain.",
    { alert: true, context: { position } },
  );
