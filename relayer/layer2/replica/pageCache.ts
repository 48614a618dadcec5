import type { Pages } from "../../../protocol/layer2/ledger/pages";

/** Durable pages by their set and number. */
export interface PageRows {
  read(set: number, number: number): Uint8Array | undefined;
  /** @param page Undefined deletes it. */
  write(set: number, number: number, page: Uint8Array | undefined): void;
}

/** A page in memory; an absent one has no bytes. */
interface Frame {
  readonly set: CachedPages;
  readonly number: number;
  bytes: Uint8Array;
  isChanged: boolean;
  /** True if it was used since the cache last looked for a page to drop. */
  isUsed: boolean;
}

const ABSENT = new Uint8Array();
/** Memory of a page besides its bytes. */
const FRAME_BYTES = 250;
/** Pages that `flush` writes before other work of the process has a turn. */
const WRITTEN_AT_ONCE = 128;

/** Pages in a bounded part of memory. Changed ones are written when they are dropped, or by `flush`. */
export class PageCache {
  private readonly sets = new Map<number, CachedPages>();
  private readonly frames: Frame[] = [];
  /** Position of the next frame that may be dropped. */
  private hand = 0;
  private used = 0;

  constructor(
    readonly rows: PageRows,
    private readonly maxBytes: number,
  ) {}

  /** Memory that the pages take. */
  get bytes(): number {
    return this.used;
  }

  open(number: number): Pages {
    const set = this.sets.get(number) ?? new CachedPages(this, number);
    this.sets.set(number, set);
    return set;
  }

  /** Writes all changed pages. None may change until this resolves. */
  async flush(): Promise<void> {
    const changed = this.frames.filter(({ isChanged }) => isChanged);
    changed.sort((a, b) => a.set.id - b.set.id || a.number - b.number);
    for (const [index, frame] of changed.entries()) {
      if (index % WRITTEN_AT_ONCE === 0) await new Promise((resolve) => setImmediate(resolve));
      this.write(frame);
    }
  }

  /** Ends the use of this cache: nothing more of it is written. */
  abandon(): void {
    for (const frame of this.frames) frame.isChanged = false;
  }

  add(frame: Frame): void {
    const size = sizeOf(frame.bytes);
    while (this.frames.length > 0 && this.used + size > this.maxBytes) this.dropOne();
    this.frames.push(frame);
    this.used += size;
  }

  /** Replaces the bytes of a page. */
  replace(frame: Frame, bytes: Uint8Array): void {
    this.used += bytes.length - frame.bytes.length;
    frame.bytes = bytes;
    frame.isChanged = true;
  }

  /** Drops the next frame that was not used since the last round. */
  private dropOne(): void {
    for (;;) {
      if (this.hand >= this.frames.length) this.hand = 0;
      const frame = this.frames[this.hand] as Frame;
      if (!frame.isUsed) break;
      frame.isUsed = false;
      this.hand += 1;
    }
    const frame = this.frames[this.hand] as Frame;
    this.write(frame);
    frame.set.forget(frame.number);
    this.used -= sizeOf(frame.bytes);
    const last = this.frames.pop() as Frame;
    if (last !== frame) this.frames[this.hand] = last;
  }

  private write(frame: Frame): void {
    if (!frame.isChanged) return;
    this.rows.write(frame.set.id, frame.number, frame.bytes.length === 0 ? undefined : frame.bytes);
    frame.isChanged = false;
  }
}

const sizeOf = (bytes: Uint8Array): number => bytes.length + FRAME_BYTES;

/** A set of pages in the cache. */
class CachedPages implements Pages {
  private readonly frames: Frame[] = [];

  constructor(
    private readonly cache: PageCache,
    readonly id: number,
  ) {}

  read(number: number): Uint8Array | undefined {
    const { bytes } = this.frame(number);
    return bytes.length === 0 ? undefined : bytes;
  }

  edit(number: number): Uint8Array | undefined {
    const frame = this.frame(number);
    if (frame.bytes.length === 0) return undefined;
    frame.isChanged = true;
    return frame.bytes;
  }

  put(number: number, page: Uint8Array | undefined): void {
    this.cache.replace(this.frame(number), page ?? ABSENT);
  }

  forget(number: number): void {
    delete this.frames[number];
  }

  private frame(number: number): Frame {
    const found = this.frames[number];
    if (found !== undefined) {
      found.isUsed = true;
      return found;
    }
    const bytes = this.cache.rows.read(this.id, number) ?? ABSENT;
    const frame = { set: this, number, bytes, isChanged: false, isUsed: true };
    this.cache.add(frame);
    this.frames[number] = frame;
    return frame;
  }
}
