import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { buffer } from "node:stream/consumers";
import * as z from "zod";
import { dirname, join } from "node:path";
import type { RollupTarget } from "../../../../protocol/layer2/batches/certificate";
import { FREE_SEAT, encodeLeaf, type Seat } from "../../../../protocol/layer2/ledger/leaves";
import type { Ledger } from "../../../../protocol/layer2/ledger/ledger";
import { MAX_PLAYERS } from "../../../../protocol/layer2/transition/seats";
import { MAX_STATE_BYTES } from "../../../../protocol/game/gameCall";
import { TimeSlices } from "../../../../runtime/async/timeSlices";
import { toJson, uint64 } from "../../../../runtime/json";
import { RelayerError } from "../../../../runtime/errors";
import { requireKnownFormat } from "../../../../runtime/version";
import { nodeFileSystem, replaceFile } from "../../../../sdk/store/fileSystem";
import { batchCodec, uint32 } from "../../replica/batchJson";
import type { KnownBatch } from "../../replica/knownBatch";
import { MAX_ENTRY_BYTES } from "../nodeMessages";

/*
 * A snapshot of the layer 2 state consists of the following parts, in this order. Integers are big-endian.
 * - The magic bytes, which include the format version. Later formats must start with `COSL2/<version>\n` too.
 * - The header, as a u32 length followed by JSON.
 * - Each leaf in ascending index order, as a u32 index, a u16 length and the leaf's bytes.
 * - Each L1 queue entry, as a u16 length and the entry's bytes.
 * - The SHA-256 hash of all preceding bytes.
 *
 * When a snapshot is loaded, its batch is checked against the chain before any leaf is read. After the last leaf, the
 * leaves are checked against the batch's state root.
 */

const VERSION = 1;
const MAGIC = Buffer.from(`COSL2/${VERSION}\n`, "latin1");
const CHECKSUM_BYTES = 32;
const MAX_HEADER_BYTES = 16_384;
const WRITE_BYTES = 1_048_576;
/** The number of leaves that are written to a ledger at once when loading a snapshot. */
const LEAVES_AT_ONCE = 4_096;
/**
 * The maximum number of L1 queue entries in a snapshot. A node that loads a snapshot fetches any further ones
 * individually.
 */
export const MAX_ENTRIES = 100_000;
/**
 * The maximum size of an encoded leaf. The largest leaf is a full game session with the largest game state. In a
 * waiting session, the setup, invited players and items together take less space than that state.
 */
const MAX_LEAF_BYTES = encodeLeaf({
  kind: "Session",
  game: 0,
  stake: 0n,
  players: MAX_PLAYERS,
  joined: 0,
  phase: 0,
  moveSeconds: 0,
  lifeSeconds: 0,
  deadline: 0n,
  endsBy: 0n,
  items: [],
  opening: 0n,
  startBy: 0n,
  extensions: 0,
  guests: new Uint8Array(),
  seats: new Array<Seat>(MAX_PLAYERS).fill(FREE_SEAT),
  state: new Uint8Array(MAX_STATE_BYTES),
}).length;

const headerCodec = z.strictObject({
  chainId: uint64,
  rollup: z.string(),
  hash: z.string().regex(/^0x[0-9a-f]{64}$/),
  batch: batchCodec,
  leaves: uint32,
  entries: z.int().min(0).max(MAX_ENTRIES),
  queueBlock: uint64,
});

/** Header of a snapshot. */
export interface SnapshotHeader extends RollupTarget, KnownBatch {
  /** Number of non-empty leaves. */
  readonly leaves: number;
  /**
   * The number of L1 queue entries in the snapshot. They start with the first entry that the batch has not consumed.
   */
  readonly entries: number;
  /** The layer 1 block up to which the snapshot's L1 queue entries are complete. */
  readonly queueBlock: bigint;
}

export interface Snapshot extends SnapshotHeader {
  readonly queued: ReadonlyMap<bigint, Uint8Array>;
}

const reject = (reason: string, cause?: unknown): RelayerError =>
  new RelayerError("SNAPSHOT_REJECTED", `The snapshot was rejected: ${reason}`, { retriable: true, cause });

/** Encodes a snapshot as a sequence of chunks. The ledger must not change until the last chunk has been produced. */
function* snapshotBytes(
  header: Omit<SnapshotHeader, "entries">,
  ledger: Ledger,
  entries: readonly Uint8Array[],
): Generator<Uint8Array> {
  const { chainId, rollup, hash, batch, queueBlock, leaves } = header;
  const counts = { leaves, entries: entries.length };
  const json = JSON.stringify(toJson({ chainId, rollup, hash, queueBlock, ...counts, batch }));
  const head = Buffer.alloc(MAGIC.length + 4);
  MAGIC.copy(head);
  head.writeUInt32BE(Buffer.byteLength(json), MAGIC.length);
  yield Buffer.concat([head, Buffer.from(json)]);
  for (let index = 1; index < batch.state.nextLeaf; index++) {
    const leaf = ledger.bytes(index);
    if (leaf === undefined) continue;
    const part = Buffer.alloc(6 + leaf.length);
    part.writeUInt32BE(index);
    part.writeUInt16BE(leaf.length, 4);
    part.set(leaf, 6);
    yield part;
  }
  for (const entry of entries) {
    const part = Buffer.alloc(2 + entry.length);
    part.writeUInt16BE(entry.length);
    part.set(entry, 2);
    yield part;
  }
}

/** Counts the non-empty leaves. It lets other work run meanwhile, because a sequencer renews its lease in this thread. */
async function countLeaves(ledger: Ledger, nextLeaf: number): Promise<number> {
  const slices = new TimeSlices();
  let leaves = 0;
  for (let index = 1; index < nextLeaf; index++) {
    if (ledger.bytes(index) !== undefined) leaves++;
    if (index % LEAVES_AT_ONCE === 0) await slices.next();
  }
  return leaves;
}

/** Writes a snapshot to a file, atomically and durably. */
export async function writeSnapshot(
  path: string,
  header: Omit<SnapshotHeader, "leaves" | "entries">,
  ledger: Ledger,
  entries: readonly Uint8Array[],
  fs = nodeFileSystem,
): Promise<void> {
  // Always use the same temporary name, so that the next snapshot overwrites any file left by a crash.
  const temporary = join(dirname(path), "snapshot.partial");
  const leaves = await countLeaves(ledger, header.batch.state.nextLeaf);
  await replaceFile(fs, path, withChecksum(snapshotBytes({ ...header, leaves }, ledger, entries)), { temporary });
}

/**
 * Combines small parts into chunks that are large enough to write efficiently, and appends the SHA-256 hash of all the
 * data.
 */
function* withChecksum(parts: Iterable<Uint8Array>): Generator<Uint8Array> {
  const hash = createHash("sha256");
  const waiting: Uint8Array[] = [];
  let bytes = 0;
  for (const part of parts) {
    waiting.push(part);
    bytes += part.length;
    if (bytes < WRITE_BYTES) continue;
    const chunk = Buffer.concat(waiting.splice(0));
    hash.update(chunk);
    bytes = 0;
    yield chunk;
  }
  const rest = Buffer.concat(waiting);
  yield* [rest, hash.update(rest).digest()];
}

/** Reads exact numbers of bytes from a stream, and hashes them for the checksum. */
class Pieces {
  private buffer: Buffer = Buffer.alloc(0);
  private readonly iterator: AsyncIterator<Uint8Array>;
  readonly hash = createHash("sha256");

  constructor(pieces: AsyncIterable<Uint8Array>) {
    this.iterator = pieces[Symbol.asyncIterator]();
  }

  async take(length: number, isHashed = true): Promise<Buffer> {
    const parts: Buffer[] = [this.buffer];
    let found = this.buffer.length;
    while (found < length) {
      const next = await this.iterator.next();
      if (next.done === true) throw reject("it is truncated");
      parts.push(Buffer.from(next.value));
      found += next.value.length;
    }
    const all = parts.length === 1 ? (parts[0] as Buffer) : Buffer.concat(parts);
    this.buffer = all.subarray(length);
    const taken = all.subarray(0, length);
    if (isHashed) this.hash.update(taken);
    return taken;
  }

  /** Reads `length` bytes. Rejects the snapshot without reading them if `length` exceeds `max`. */
  async takeCounted(length: number, max: number): Promise<Uint8Array> {
    if (length > max) throw reject(`${length} bytes, at most ${max} are allowed`);
    return Uint8Array.from(await this.take(length));
  }

  /** Closes the underlying stream. */
  async end(): Promise<void> {
    await this.iterator.return?.();
  }
}

/**
 * Loads a snapshot into empty ledgers.
 *
 * `isTrusted` is called with the header before any leaf is read. It must compare the snapshot's batch with the chain,
 * and throw or return false if the batch is not final. It may also add ledgers to the `ledgers` array.
 * @throws SNAPSHOT_REJECTED if the snapshot is invalid or untrusted. The ledgers are unusable afterwards.
 * @throws DATA_TOO_NEW if it has a newer format. The ledgers are unchanged in that case.
 */
export async function readSnapshot(
  pieces: AsyncIterable<Uint8Array>,
  ledgers: readonly Ledger[],
  isTrusted: (header: SnapshotHeader) => Promise<boolean>,
): Promise<Snapshot> {
  const input = new Pieces(pieces);
  try {
    return await readAll(input, ledgers, isTrusted);
  } finally {
    await input.end();
  }
}

async function readAll(
  input: Pieces,
  ledgers: readonly Ledger[],
  isTrusted: (header: SnapshotHeader) => Promise<boolean>,
): Promise<Snapshot> {
  const header = await readHeader(input);
  if (!(await isTrusted(header))) throw reject(`batch ${header.batch.number} is not final on chain, or differs`);
  await readLeaves(input, header, ledgers);
  const queued = new Map<bigint, Uint8Array>();
  for (let i = 0; i < header.entries; i++) {
    const length = (await input.take(2)).readUInt16BE();
    queued.set(header.batch.state.queue + BigInt(i), await input.takeCounted(length, MAX_ENTRY_BYTES));
  }
  const expected = input.hash.digest();
  if (!expected.equals(await input.take(CHECKSUM_BYTES, false))) throw reject("its checksum does not match");
  return { ...header, queued };
}

/** Returns the format version in the first bytes of a snapshot, or 0 if they are not those of a snapshot. */
const versionIn = (head: Buffer): number => Number(/^COSL2\/(\d+)\n/.exec(head.toString("latin1"))?.[1] ?? 0);

/** Returns true if a file can be read and starts like a snapshot in this program's format. Only then may it be deleted. */
export async function isOwnSnapshot(path: string): Promise<boolean> {
  const head = await buffer(createReadStream(path, { end: MAGIC.length - 1 })).catch(() => undefined);
  return head?.equals(MAGIC) === true;
}

async function readHeader(input: Pieces): Promise<SnapshotHeader> {
  const head = await input.take(MAGIC.length + 4);
  requireKnownFormat("The snapshot", versionIn(head), VERSION);
  if (!head.subarray(0, MAGIC.length).equals(MAGIC)) throw reject("its format is not supported");
  const length = head.readUInt32BE(MAGIC.length);
  if (length > MAX_HEADER_BYTES) throw reject(`its header has ${length} bytes`);
  try {
    return headerCodec.parse(JSON.parse((await input.take(length)).toString("utf8")));
  } catch (error) {
    throw error instanceof RelayerError ? error : reject("its header is malformed", error);
  }
}

async function readLeaves(input: Pieces, header: SnapshotHeader, ledgers: readonly Ledger[]): Promise<void> {
  const { root, nextLeaf, queue, work } = header.batch.state;
  let last = 0;
  let leaves = new Map<number, Uint8Array>();
  const put = (): void => {
    for (const ledger of ledgers) {
      ledger.revert({ leaves, nextLeaf, queue, work });
      // Compute the root now to bound memory, because the tree tracks every change until then.
      ledger.state();
    }
    leaves = new Map();
  };
  for (let i = 0; i < header.leaves; i++) {
    const head = await input.take(6);
    const index = head.readUInt32BE();
    if (index <= last || index >= nextLeaf) throw reject(`leaf ${index} is out of order`);
    last = index;
    leaves.set(index, await input.takeCounted(head.readUInt16BE(4), MAX_LEAF_BYTES));
    if (leaves.size === LEAVES_AT_ONCE) put();
  }
  put();
  for (const ledger of ledgers) {
    if (!Buffer.from(root).equals(ledger.state().root)) throw reject("its leaves do not match the batch's root");
  }
}
