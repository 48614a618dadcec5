import type { Pages } from "../../../protocol/layer2/ledger/pages";
import { WRITTEN_AT_ONCE, type PageOverflow } from "./pageOverflow";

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
export const FRAME_BYTES = 250;

/**
 * A size-limited, write-back cache of pages. Evicted pages go to an overflow file. Modified pages reach the database
 * only when `flush` is called. It does not use `lru-cache`, because it is read for every tree node, so a hit must only
 * set a flag.
 */
export class PageCache {
  private readonly sets = new Map<number, CachedPages>();
  private readonly frames: Frame[] = [];
  /** The position of the next eviction candidate in `frames` (the hand of the clock algorithm). */
  private hand = 0;
  private used = 0;

  constructor(
    readonly overflow: PageOverflow,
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

  /** Writes all modified pages to the database. No page may be modified until the promise resolves. */
  async flush(): Promise<void> {
    const changed = this.frames.filter(({ isChanged }) => isChanged);
    changed.sort((a, b) => a.set.id - b.set.id || a.number - b.number);
    for (const [index, frame] of changed.entries()) {
      if (index % WRITTEN_AT_ONCE === 0) await new Promise((resolve) => setImmediate(resolve));
      // A read may have evicted the page meanwhile.
      if (frame.isChanged) this.overflow.save(frame.set.id, frame.number, contentsOf(frame));
      frame.isChanged = false;
    }
    await this.overflow.flush();
  }

  add(frame: Frame): void {
    this.frames.push(frame);
    this.used += sizeOf(frame.bytes);
    this.shrink(frame);
  }

  /** Replaces the bytes of a page. */
  replace(frame: Frame, bytes: Uint8Array): void {
    this.used += bytes.length - frame.bytes.length;
    frame.bytes = bytes;
    frame.isChanged = true;
    this.shrink(frame);
  }

  /** Evicts pages until the cache is within its limit, but never the page that is being accessed. */
  private shrink(accessed: Frame): void {
    while (this.frames.length > 1 && this.used > this.maxBytes) this.dropOne(accessed);
  }

  /** Evicts the next page that has not been accessed since the previous scan (the clock algorithm). */
  private dropOne(accessed: Frame): void {
    for (;;) {
      if (this.hand >= this.frames.length) this.hand = 0;
      const frame = this.frames[this.hand] as Frame;
      if (!frame.isUsed && frame !== accessed) break;
      frame.isUsed = false;
      this.hand += 1;
    }
    const frame = this.frames[this.hand] as Frame;
    this.overflow.evict(frame.set.id, frame.number, contentsOf(frame), frame.isChanged);
    frame.isChanged = false;
    frame.set.forget(frame.number);
    this.used -= sizeOf(frame.bytes);
    const last = this.frames.pop() as Frame;
    if (last !== frame) this.frames[this.hand] = last;
  }
}

const contentsOf = ({ bytes }: Frame): Uint8Array | undefined => (bytes.length === 0 ? undefined : bytes);
const sizeOf = (bytes: Uint8Array): number => bytes.length + FRAME_BYTES;

/** A set of pages in the cache. */
class CachedPages implements Pages {
  private readonly frames: Frame[] = [];

  constructor(
    private readonly cache: PageCache,
    readonly id: number,
  ) {}

  read(number: number): Uint8Array | undefined {
    return contentsOf(this.frame(number));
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
    const bytes = this.cache.overflow.read(this.id, number) ?? ABSENT;
    const frame = { set: this, number, bytes, isChanged: false, isUsed: true };
    this.frames[number] = frame;
    this.cache.add(frame);
    return frame;
  }
}
