import { WireReader, WireWriter } from "../../../../protocol/layer2/wireFormat";
import type { BatchHeader } from "../execution/engine";

/**
 * One step of the execution engine, as stored in the write-ahead log. Replaying all steps in order restores the state.
 * The ends of segments and batches are logged too, because a newer version could place them differently in a posted
 * batch.
 */
export type LogRecord =
  | { readonly kind: "open"; readonly header: BatchHeader }
  /** The number of L1 queue entries that were consumed in the current segment. */
  | { readonly kind: "entries"; readonly count: number }
  /** A signed transaction that was applied. */
  | { readonly kind: "transaction"; readonly bytes: Uint8Array }
  /** End of a segment. */
  | { readonly kind: "cut" }
  | { readonly kind: "seal"; readonly number: bigint; readonly stateHash: Uint8Array }
  /**
   * A transaction that the sequencer had acknowledged, but could not apply when re-executing it on a different parent
   * batch.
   */
  | { readonly kind: "dropped"; readonly result: number; readonly bytes: Uint8Array };

const TYPES = { open: 1, entries: 2, transaction: 3, cut: 4, seal: 5, dropped: 6 } as const;
const HASH_BYTES = 32;

export function encodeRecord(record: LogRecord): Uint8Array {
  switch (record.kind) {
    case "open": {
      const { number, time, queueTime, movesHalt, entries } = record.header;
      const writer = new WireWriter()
        .write("u8", TYPES.open)
        .writeAll(HEADER, { number, time, queueTime, entries: entries.length })
        .writeAll(HALT, movesHalt);
      for (const entry of entries) writer.write("bytes16", entry);
      return writer.bytes();
    }
    case "entries":
      return Uint8Array.of(TYPES.entries, record.count);
    case "transaction":
      return prefixed([TYPES.transaction], record.bytes);
    case "cut":
      return Uint8Array.of(TYPES.cut);
    case "seal": {
      const head = new WireWriter().write("u8", TYPES.seal).write("u64", record.number).bytes();
      return prefixed(head, record.stateHash);
    }
    case "dropped":
      return prefixed([TYPES.dropped, record.result], record.bytes);
  }
}

function prefixed(head: ArrayLike<number>, rest: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(head.length + rest.length);
  bytes.set(head, 0);
  bytes.set(rest, head.length);
  return bytes;
}

/**
 * Decodes a log record.
 * @throws A `RangeError` if the record is invalid. Its checksum was correct, so this means that a different program
 * wrote it.
 */
export function decodeRecord(bytes: Uint8Array): LogRecord {
  const reader = new WireReader(bytes, 1);
  const record = read(bytes[0], reader);
  if (record === undefined || reader.left !== 0) {
    throw new RangeError(`Unknown write-ahead log record type ${bytes[0]}`);
  }
  return record;
}

const HEADER = { number: "u64", time: "u64", queueTime: "u64", entries: "u32" } as const;
const HALT = { from: "u64", to: "u64", before: "u64" } as const;

function read(type: number | undefined, reader: WireReader): LogRecord | undefined {
  switch (type) {
    case TYPES.open: {
      const head = reader.readAll(HEADER);
      const movesHalt = reader.readAll(HALT);
      if (head === undefined || movesHalt === undefined) return undefined;
      const entries: Uint8Array[] = [];
      for (let i = 0; i < head.entries; i++) {
        const entry = reader.read("bytes16") as Uint8Array | undefined;
        if (entry === undefined) return undefined;
        entries.push(entry.slice());
      }
      return { kind: "open", header: { ...head, movesHalt, entries } };
    }
    case TYPES.entries: {
      const count = reader.read("u8") as number | undefined;
      return count === undefined ? undefined : { kind: "entries", count };
    }
    case TYPES.transaction:
      return { kind: "transaction", bytes: (reader.take(reader.left) as Uint8Array).slice() };
    case TYPES.cut:
      return { kind: "cut" };
    case TYPES.seal: {
      const number = reader.read("u64") as bigint | undefined;
      const stateHash = reader.take(HASH_BYTES)?.slice();
      return number === undefined || stateHash === undefined ? undefined : { kind: "seal", number, stateHash };
    }
    case TYPES.dropped: {
      const result = reader.read("u8") as number | undefined;
      if (result === undefined) return undefined;
      return { kind: "dropped", result, bytes: (reader.take(reader.left) as Uint8Array).slice() };
    }
    default:
      return undefined;
  }
}
