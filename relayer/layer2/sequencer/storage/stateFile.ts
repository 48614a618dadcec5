import { crc32 } from "node:zlib";
import { readFile } from "node:fs/promises";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { decodeLeaf, type Leaf } from "../../../../protocol/layer2/ledger/leaves";
import { Ledger } from "../../../../protocol/layer2/ledger/ledger";
import { RelayerError } from "../../../../runtime/errors";
import { TimeSlices } from "../../../../runtime/async/timeSlices";
import { requireKnownFormat } from "../../../../runtime/version";
import { nodeFileSystem, type FileSystem } from "../../../../sdk/store/fileSystem";

/** State after a batch. */
export interface StoredState {
  readonly ledger: Ledger;
  readonly number: bigint;
  readonly time: bigint;
}

/**
 * A file starts with three magic bytes and a byte for its format, and ends with a checksum. Later formats must keep all
 * three in place. The format's byte is `T` for version 1, and counts up from there.
 */
const MAGIC = 0x47_4e_53_54;
const VERSION = 1;
const HEAD_BYTES = 72;
const CHUNK_BYTES = 1 << 20;
const LEAVES_IN_COMMIT = 4_096;
/** Placeholder for restoring an empty leaf. It is appended to occupy the index and then removed. */
const FILLER: Leaf = { kind: "Balance", account: 0, asset: 0, amount: 0n };

/**
 * Writes a committed state to a new file. The file contains a header with the state root, each leaf prefixed with its
 * length, and a checksum.
 */
export function writeState(path: string, state: StoredState): Promise<void> {
  return writeChunks(nodeFileSystem, path, encodeState(state));
}

/** Writes the result of `encodeState` to a new file, and flushes its content to disk. */
export function writeChunks(fs: FileSystem, path: string, chunks: Iterable<Uint8Array>): Promise<void> {
  return fs.writeFile(path, chunks, { flag: "wx", flush: true });
}

/** Encodes a committed state in chunks of at most 1 MB. The state must not change until the last one has been read. */
export function* encodeState({ ledger, number, time }: StoredState): Generator<Uint8Array> {
  const { root, nextLeaf, queue, work } = ledger.state();
  const head = new Uint8Array(HEAD_BYTES);
  const view = new DataView(head.buffer);
  view.setUint32(0, MAGIC);
  view.setUint32(4, nextLeaf);
  view.setBigUint64(8, queue);
  view.setBigUint64(16, number);
  view.setBigUint64(24, time);
  head.set(root, 32);
  view.setBigUint64(64, work);
  yield head;
  let sum = crc32(head);
  let chunk = Buffer.alloc(CHUNK_BYTES);
  let used = 0;
  const filled = (): Uint8Array => {
    const bytes = chunk.subarray(0, used);
    sum = crc32(bytes, sum);
    return bytes;
  };
  for (let index = 1; index < nextLeaf; index++) {
    const bytes = ledger.bytes(index) ?? new Uint8Array();
    if (used + 2 + bytes.length > CHUNK_BYTES) {
      yield filled();
      chunk = Buffer.alloc(CHUNK_BYTES);
      used = 0;
    }
    used = chunk.writeUInt16BE(bytes.length, used);
    chunk.set(bytes, used);
    used += bytes.length;
  }
  yield filled();
  const end = Buffer.alloc(4);
  end.writeUInt32BE(sum);
  yield end;
}

/**
 * Throws DATA_TOO_NEW if a state file is intact and has a newer format.
 * @param head At least the first four bytes of the file. The rest is read only if they indicate a newer format.
 */
export async function requireKnownStateFile(path: string, head: Buffer): Promise<void> {
  if (looksNewer(head)) requireKnownState(path, await readFile(path));
}

const looksNewer = (head: Buffer): boolean =>
  head.readUInt32BE(0) >>> 8 === MAGIC >>> 8 && head.readUInt32BE(0) > MAGIC;

function requireKnownState(name: string, bytes: Buffer): void {
  if (!looksNewer(bytes) || crc32(bytes.subarray(0, -4)) !== bytes.readUInt32BE(bytes.length - 4)) return;
  requireKnownFormat(`The sequencer's checkpoint ${name}`, VERSION + bytes.readUInt32BE(0) - MAGIC, VERSION);
}

/** Reads a state from a file. It throws the same errors as `decodeState`. */
export async function readState(path: string, crypto: LedgerCrypto): Promise<StoredState> {
  return decodeState(path, await readFile(path), crypto);
}

/**
 * Decodes a state. Throws LOG_CORRUPT if it is damaged or its leaves do not match the root, and DATA_TOO_NEW if it
 * has a newer format.
 * @param name Identifies the checkpoint in errors.
 */
export async function decodeState(name: string, bytes: Buffer, crypto: LedgerCrypto): Promise<StoredState> {
  const corrupt = (): RelayerError =>
    new RelayerError(
      "LOG_CORRUPT",
      "A sequencer checkpoint is damaged. Restore the log from a backup, or use an empty directory or database " +
        "to recover from the chain.",
      {
        alert: true,
        context: { checkpoint: name },
      },
    );
  const end = bytes.length - 4;
  if (end >= 4) requireKnownState(name, bytes);
  if (end < HEAD_BYTES || bytes.readUInt32BE(0) !== MAGIC) throw corrupt();
  if (crc32(bytes.subarray(0, end)) !== bytes.readUInt32BE(end)) throw corrupt();
  const nextLeaf = bytes.readUInt32BE(4);
  const queue = bytes.readBigUInt64BE(8);
  const root = bytes.subarray(32, 64);
  const ledger = new Ledger(crypto);
  const slices = new TimeSlices();
  let offset = HEAD_BYTES;
  for (let index = 1; index < nextLeaf; index++) {
    const length = bytes.readUInt16BE(offset);
    offset += 2;
    const leaf = length === 0 ? FILLER : decodeLeaf(Uint8Array.from(bytes.subarray(offset, offset + length)));
    offset += length;
    if (leaf === undefined) throw corrupt();
    ledger.append(leaf);
    if (length === 0) ledger.put(index, undefined);
    if (index % LEAVES_IN_COMMIT !== 0) continue;
    ledger.commit(queue);
    // Hash the tree as it grows. Hashing all of it at the end would block the thread for longer than a lease lasts.
    ledger.state();
    await slices.next();
  }
  ledger.commit(queue);
  ledger.revert({ leaves: new Map(), nextLeaf, queue, work: bytes.readBigUInt64BE(64) });
  if (!root.equals(ledger.state().root)) throw corrupt();
  return { ledger, number: bytes.readBigUInt64BE(16), time: bytes.readBigUInt64BE(24) };
}
