import type { Pages } from "../../../protocol/layer2/ledger/pages";

/** Persistent storage for pages, addressed by page set and page number. */
export interface PageRows {
  read(set: number, number: number): Uint8Array | undefined;
  /** @param page The new contents, or undefined to delete the page. */
  write(set: number, number: number, page: Uint8Array | undefined): void;
}

/** A cached page. A page that does not exist is cached with empty `bytes`. */
interface Frame {
  readonly set: CachedPages;
  readonly number: number;
  bytes: Uint8Array;
  isChanged: boolean;
  /** True if the page has been accessed since the eviction scan last passed it. */
  isUsed: boolean;
}

const ABSENT = new Uint8Array();
/** The memory overhead of a cached page in addition to its contents, in bytes. */
const FRAME_BYTES = 250;
/** The number of pages that `flush` writes before yielding to the event loop. */
const WRITTEN_AT_ONCE = 128;

/**
 * A size-limited, write-back cache of pages. A modified page is written to storage when it is evicted or when `flush`
 * is called.
 */
export class PageCache {
  private readonly sets = new Map<number, CachedPages>();
  private readonly frames: Frame[] = [];
  /** The position of the next eviction candidate in `frames` (the hand of the clock algorithm). */
  private hand = 0;
  private used = 0;

  constructor(
    readonly rows: PageRows,
    private readonly maxBytes: number,
  ) {}

  /** The memory used by the cached pages, in bytes. */
  get bytes(): number {
    return this.used;
  }

  open(number: number): Pages {
    const set = this.sets.get(number) ?? new CachedPages(this, number);
    this.sets.set(number, set);
    return set;
  }

  /** Writes all modified pages to storage. No page may be modified until the promise resolves. */
  async flush(): Promise<void> {
    const changed = this.frames.filter(({ isChanged }) => isChanged);
    changed.sort((a, b) => a.set.id - b.set.id || a.number - b.number);
    for (const [index, frame] of changed.entries()) {
      if (index % WRITTEN_AT_ONCE === 0) await new Promise((resolve) => setImmediate(resolve));
      this.write(frame);
    }
  }

  /**
   * Discards all unwritten changes, so that this cache never writes them to storage. Do not use the cache afterwards.
   */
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

  /** Evicts the next page that has not been accessed since the previous scan (the clock algorithm). */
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
