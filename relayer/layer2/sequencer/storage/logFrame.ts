import { crc32 } from "node:zlib";
import { requireKnownFormat } from "../../../../runtime/version";

/**
 * Size of a log file's header.
 *
 * A log file consists of a 16-byte header (magic, version, random salt, checksum) followed by frames. Each frame is
 * written and synced as a unit. It contains a u32 magic, a u32 length, a u64 count of the bytes that were durable
 * before it, a u32 checksum, and then the records, each prefixed with a u32 length. The checksum is salted so that
 * stale disk content is never mistaken for a frame.
 */
export const HEAD_BYTES = 16;
const FRAME_HEAD = 20;
const FILE_MAGIC = 0x47_4e_57_4c;
const FRAME_MAGIC = 0x57_41_4c_46;
const VERSION = 1;
/**
 * Format of a frame and its records in PostgreSQL, where it is stored with each frame. A standby of the previous release
 * has to read what the leader writes, so write a new format only one release after the one that can first read it.
 */
export const FRAME_FORMAT = 1;
const LENGTH_BYTES = 4;

export function fileHead(salt: number): Uint8Array {
  const head = new Uint8Array(HEAD_BYTES);
  const view = new DataView(head.buffer);
  view.setUint32(0, FILE_MAGIC);
  view.setUint32(4, VERSION);
  view.setUint32(8, salt);
  view.setUint32(12, crc32(head.subarray(0, 12)));
  return head;
}

/**
 * Throws DATA_TOO_NEW if a log file's header is intact and has a newer version. Later formats must keep the header's
 * magic, version and checksum in place, so that a damaged version is not mistaken for a newer one.
 */
export function requireKnownLogFile(path: string, head: Buffer): void {
  if (head.readUInt32BE(0) !== FILE_MAGIC || head.readUInt32BE(12) !== crc32(head.subarray(0, 12))) return;
  requireKnownFormat(`The sequencer's log file ${path}`, head.readUInt32BE(4), VERSION);
}

/** Returns the salt from a log file's header, or undefined if the header is invalid. */
export function readFileHead(bytes: Uint8Array): number | undefined {
  if (bytes.length < HEAD_BYTES) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, HEAD_BYTES);
  if (view.getUint32(0) !== FILE_MAGIC || view.getUint32(4) !== VERSION) return undefined;
  return view.getUint32(12) === crc32(bytes.subarray(0, 12)) ? view.getUint32(8) : undefined;
}

/** @param durable Bytes of the file that are known to be on disk. */
export function encodeFrame(records: readonly Uint8Array[], durable: number, salt: number): Uint8Array {
  const length = records.reduce((sum, record) => sum + LENGTH_BYTES + record.length, 0);
  const frame = new Uint8Array(FRAME_HEAD + length);
  const view = new DataView(frame.buffer);
  view.setUint32(0, FRAME_MAGIC);
  view.setUint32(4, length);
  view.setBigUint64(8, BigInt(durable));
  let offset = FRAME_HEAD;
  for (const record of records) {
    view.setUint32(offset, record.length);
    frame.set(record, offset + LENGTH_BYTES);
    offset += LENGTH_BYTES + record.length;
  }
  view.setUint32(16, checksum(frame, salt));
  return frame;
}

export interface Frame {
  readonly records: readonly Uint8Array[];
  readonly durable: number;
  /** Offset after the frame. */
  readonly end: number;
}

/** Reads the frame at `offset`; undefined if it is incomplete or damaged. */
export function readFrame(file: Uint8Array, offset: number, salt: number): Frame | undefined {
  if (offset + FRAME_HEAD > file.length) return undefined;
  const view = new DataView(file.buffer, file.byteOffset, file.byteLength);
  const end = offset + FRAME_HEAD + view.getUint32(offset + 4);
  if (view.getUint32(offset) !== FRAME_MAGIC || end > file.length) return undefined;
  if (view.getUint32(offset + 16) !== checksum(file.subarray(offset, end), salt)) return undefined;
  const records: Uint8Array[] = [];
  for (let at = offset + FRAME_HEAD; at < end;) {
    const next = at + LENGTH_BYTES + view.getUint32(at);
    if (next > end) return undefined;
    records.push(file.subarray(at + LENGTH_BYTES, next));
    at = next;
  }
  return { records, durable: Number(view.getBigUint64(offset + 8)), end };
}

/**
 * Returns true if a later frame proves that the data at `offset` was already durable. In that case, an unreadable frame
 * at `offset` is corruption and not a write torn by a crash.
 */
export function isRotten(file: Uint8Array, offset: number, salt: number): boolean {
  const buffer = Buffer.from(file.buffer, file.byteOffset, file.byteLength);
  const magic = Buffer.alloc(4);
  magic.writeUInt32BE(FRAME_MAGIC);
  for (let at = buffer.indexOf(magic, offset + 1); at !== -1; at = buffer.indexOf(magic, at + 1)) {
    const frame = readFrame(file, at, salt);
    if (frame !== undefined && frame.durable > offset) return true;
  }
  return false;
}

/** Computes a frame's checksum over all of its bytes except the checksum field. */
function checksum(frame: Uint8Array, salt: number): number {
  return crc32(frame.subarray(FRAME_HEAD), crc32(frame.subarray(0, 16), salt));
}
