import { PAGE_BYTES, type Pages } from "./pages";

const SLOTS_IN_PAGE = 64;
const SLOT_BYTES = PAGE_BYTES / SLOTS_IN_PAGE;

/**
 * Stores the encoded leaves of the state tree by index. Short leaves share storage pages that are divided into
 * fixed-size slots. Each longer leaf, such as a game session, gets its own page.
 */
export class LeafStore {
  constructor(
    private readonly pages: Pages,
    private readonly long: Pages,
  ) {}

  /**
   * Returns an encoded leaf, or undefined if the leaf is empty. The result is a view of the store's own memory, so do
   * not hold on to it across a call to `set`.
   */
  get(index: number): Uint8Array | undefined {
    const page = this.pages.read(Math.floor(index / SLOTS_IN_PAGE));
    if (page === undefined) return undefined;
    const start = (index % SLOTS_IN_PAGE) * SLOT_BYTES;
    const length = page[start] as number;
    if (length === 0) return undefined;
    return length === LONG ? this.long.read(index) : page.subarray(start + 1, start + 1 + length);
  }

  /** Returns the same as `get`, but the result stays valid after later calls to `set`. Do not modify it. */
  keep(index: number): Uint8Array | undefined {
    const bytes = this.get(index);
    // A long leaf needs no copy, because `set` replaces its page instead of editing it.
    return bytes !== undefined && bytes.length < SLOT_BYTES ? bytes.slice() : bytes;
  }

  /**
   * Writes a leaf.
   * @param bytes The encoded leaf, or undefined to clear the leaf.
   */
  set(index: number, bytes: Uint8Array | undefined): void {
    const page = this.page(Math.floor(index / SLOTS_IN_PAGE));
    const start = (index % SLOTS_IN_PAGE) * SLOT_BYTES;
    const before = page[start];
    const isLong = bytes !== undefined && bytes.length >= SLOT_BYTES;
    page[start] = isLong ? LONG : (bytes?.length ?? 0);
    if (bytes !== undefined && !isLong) page.set(bytes, start + 1);
    if (isLong || before === LONG) this.long.put(index, isLong ? bytes.slice() : undefined);
  }

  private page(number: number): Uint8Array {
    const found = this.pages.edit(number);
    if (found !== undefined) return found;
    const page = new Uint8Array(PAGE_BYTES);
    this.pages.put(number, page);
    return page;
  }
}

/** A marker that replaces a slot's length byte when the leaf is stored in its own page. */
const LONG = 255;
