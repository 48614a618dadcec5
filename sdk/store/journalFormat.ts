import { crc32 } from "node:zlib";
import { versionOfJson } from "../../protocol/storedVersion";
import { SdkError } from "../errors";
import { requireKnownVersion } from "./knownVersion";

/*
 * A journal is UTF-8 text with a line for each saved record, in the format `checksum batch channelId record`. Lines that
 * were written together have the same batch number. A later format must start with a line such as `{"version":2}`,
 * and must use a new file name, because release 3.0.0 erases a journal that it cannot read.
 * This module needs Node.
 */

const BYTE_ORDER_MARK = Buffer.from("\uFEFF");
const LF = 0x0a;
const CR = 0x0d;
const CHECKSUM_DIGITS = 8;
const LINE = /^[0-9a-f]{8} (\d+) ([^ ]*) (.*)$/s;
/** Matches every prefix of a line. */
const LINE_START = /^([0-9a-f]{0,8}$|[0-9a-f]{8} (\d*$|\d+ ))/;
const SECTOR_BYTES = 512;
/** Text in UTF-16 or UTF-32 has up to three zero bytes in a row. */
const MAX_ZEROS_IN_TEXT = 3;

/** The readable content of a journal. */
export interface Journal {
  readonly records: ReadonlyMap<string, string>;
  /** The number of the last intact line's batch. */
  readonly batches: number;
  /** The length of the journal without a torn last write, in bytes. */
  readonly end: number;
  /** True if the intact part has a byte order mark, or any line end other than one line feed. */
  readonly isConverted: boolean;
}

interface Entry {
  readonly batch: number;
  readonly channelId: string;
  readonly record: string;
}

/** A line that is not empty, without its line end. */
interface Line {
  readonly start: number;
  readonly bytes: Buffer;
}

/** Returns true if a line with this ID and record can be read back. */
export const isEncodable = (channelId: string, record: string): boolean =>
  !/[ \r\n]/.test(channelId) && !/[\r\n]/.test(record);

/** Encodes a journal line, including its line end. */
export function encodeLine(batch: number, channelId: string, record: string): string {
  const content = `${batch} ${channelId} ${record}`;
  return `${checksum(content)} ${content}\n`;
}

/**
 * Decodes a journal, and ignores a last write that a crash has torn.
 *
 * @param path Names the journal in errors.
 * @throws `DATA_TOO_NEW` if it has a newer format, or `STORE_CORRUPT` if anything else in it is unreadable.
 */
export function decodeJournal(path: string, data: Buffer): Journal {
  const lines = linesOf(data);
  requireKnownVersion(path, versionOfJson(lines[0]?.bytes.toString() ?? ""));
  const records = new Map<string, string>();
  let batches = 0;
  let end = data.length;
  let plainBytes = 0;
  for (const [index, line] of lines.entries()) {
    const entry = decodeLine(line.bytes);
    if (entry === undefined) {
      if (!isTorn(data, line) || hasLaterBatch(lines.slice(index), batches)) {
        throw unreadable(path, line, index, index === lines.length - 1);
      }
      end = line.start;
      break;
    }
    records.set(entry.channelId, entry.record);
    batches = entry.batch;
    plainBytes += line.bytes.length + 1;
  }
  const intact = data.subarray(0, end);
  const lacksLastLineEnd = end > 0 && intact.at(-1) !== LF;
  return { records, batches, end, isConverted: plainBytes !== end || lacksLastLineEnd || intact.includes(CR) };
}

function linesOf(data: Buffer): readonly Line[] {
  const lines: Line[] = [];
  let start = data.subarray(0, BYTE_ORDER_MARK.length).equals(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK.length : 0;
  for (let at = start; at <= data.length; at++) {
    if (at < data.length && data[at] !== LF && data[at] !== CR) continue;
    if (at > start) lines.push({ start, bytes: data.subarray(start, at) });
    start = at + 1;
  }
  return lines;
}

function checksum(content: string | Buffer): string {
  return crc32(content).toString(16).padStart(CHECKSUM_DIGITS, "0");
}

function decodeLine(bytes: Buffer): Entry | undefined {
  const text = bytes.toString();
  const [, batch, channelId = "", record = ""] = LINE.exec(text) ?? [];
  if (batch === undefined || !text.startsWith(checksum(bytes.subarray(CHECKSUM_DIGITS + 1)))) return undefined;
  return { batch: Number(batch), channelId, record };
}

/**
 * Returns true if a crash can explain an unreadable line. Such a line starts like any other, and then either the file
 * ends or zeros stand for sectors that were not written.
 */
function isTorn(data: Buffer, { start, bytes }: Line): boolean {
  const firstZero = bytes.indexOf(0);
  const written = firstZero === -1 ? bytes : bytes.subarray(0, firstZero);
  if (!LINE_START.test(written.toString())) return false;
  const gapStart = start + written.length;
  // If the line is whole without its last byte, that byte is a damaged line end.
  if (firstZero === -1) return gapStart === data.length && decodeLine(bytes.subarray(0, -1)) === undefined;
  let gapEnd = gapStart;
  while (data[gapEnd] === 0) gapEnd++;
  return gapEnd - gapStart > MAX_ZEROS_IN_TEXT || gapEnd % SECTOR_BYTES === 0 || gapEnd === data.length;
}

/**
 * A crash can only tear the last batch, which was never acknowledged. A later batch after a bad line therefore means
 * corruption, which may have destroyed signatures that were already sent.
 */
function hasLaterBatch(lines: readonly Line[], lastIntact: number): boolean {
  return lines.some(({ bytes }) => (decodeLine(bytes)?.batch ?? 0) > lastIntact + 1);
}

function unreadable(path: string, { start, bytes }: Line, index: number, isLast: boolean): SdkError {
  const isOtherFormat = index === 0 && !LINE.test(bytes.toString());
  const problem = isOtherFormat ? "does not start like a channel journal in UTF-8" : `is damaged in line ${index + 1}`;
  const advice = isLast && !isOtherFormat ? ". If a crash has left that last line, delete it" : "";
  const message = `${path} ${problem}, and was not changed${advice}`;
  return new SdkError("STORE_CORRUPT", { context: { message, path, offset: start } });
}
