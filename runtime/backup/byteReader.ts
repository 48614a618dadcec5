import { RelayerError } from "../errors";

export const damagedBackup = (reason: string, cause?: unknown): RelayerError =>
  new RelayerError(
    "BACKUP_DAMAGED",
    `The backup cannot be used, because ${reason}. Nothing was restored. Use another copy or an earlier backup.`,
    { cause },
  );

/** Reads a stream in pieces of chosen sizes. */
export class ByteReader {
  private rest: Uint8Array = new Uint8Array();
  private readonly iterator: AsyncIterator<Uint8Array>;

  constructor(stream: AsyncIterable<Uint8Array>) {
    this.iterator = stream[Symbol.asyncIterator]();
  }

  /** Reads `length` bytes, or fewer if the stream ends. */
  async upTo(length: number): Promise<Buffer> {
    const parts: Uint8Array[] = [];
    for (let missing = length; missing > 0;) {
      if (this.rest.length === 0) {
        const next = await this.iterator.next();
        if (next.done === true) break;
        this.rest = next.value;
      }
      const part = this.rest.subarray(0, missing);
      this.rest = this.rest.subarray(part.length);
      missing -= part.length;
      parts.push(part);
    }
    const [only] = parts;
    return parts.length === 1 && Buffer.isBuffer(only) ? only : Buffer.concat(parts);
  }

  /** Reads `length` bytes. Throws BACKUP_DAMAGED if the stream ends before that. */
  async exactly(length: number): Promise<Buffer> {
    const bytes = await this.upTo(length);
    if (bytes.length < length) throw damagedBackup("it is truncated");
    return bytes;
  }
}
