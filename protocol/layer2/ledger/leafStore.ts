import { BOTTOM_PAGE_BYTES, HASHES_BYTES, NODES_IN_PAGE, SLOT_BYTES, editOrCreate, type Pages } from "./pages";

/**
 * Stores the encoded leaves of the state tree by index. Short leaves are stored in fixed-size slots of the tree's
 * bottom pages. Each longer leaf, such as a game session, gets its own page.
 */
export class LeafStore {
  constructor(
    private readonly pages: Pages,
    private readonly long: Pages,
  ) {}

  /**
   * Returns an encoded leaf, or undefined if the leaf is empty. The result is a view of the store's own memory, so do
   * not hold on to it across another call to the ledger.
   */
  get(index: number): Uint8Array | undefined {
    const page = this.pages.read(Math.floor(index / NODES_IN_PAGE));
    if (page === undefined) return undefined;
    const start = slotOf(index);
    const length = page[start] as number;
    if (length === 0) return undefined;
    return length === LONG ? this.long.read(index) : page.subarray(start + 1, start + 1 + length);
  }

  /** Returns the same as `get`, but the result stays valid after later calls. Do not modify it. */
  keep(index: number): Uint8Array | undefined {
    const bytes = this.get(index);
    // A long leaf needs no copy, because `set` replaces its page instead of editing it. No valid leaf is as long as a
    // bottom page, so a store never reuses its memory either.
    return bytes !== undefined && bytes.length < SLOT_BYTES ? bytes.slice() : bytes;
  }

  /**
   * Writes a leaf.
   * @param bytes The encoded leaf, or undefined to clear the leaf.
   */
  set(index: number, bytes: Uint8Array | undefined): void {
    const page = editOrCreate(this.pages, Math.floor(index / NODES_IN_PAGE), BOTTOM_PAGE_BYTES);
    const start = slotOf(index);
    const before = page[start];
    const isLong = bytes !== undefined && bytes.length >= SLOT_BYTES;
    page[start] = isLong ? LONG : (bytes?.length ?? 0);
    if (bytes !== undefined && !isLong) page.set(bytes, start + 1);
    if (isLong || before === LONG) this.long.put(index, isLong ? bytes.slice() : undefined);
  }
}

/** Returns the position of a leaf's slot within its page. */
const slotOf = (index: number): number => HASHES_BYTES + (index % NODES_IN_PAGE) * SLOT_BYTES;

/** A marker that replaces a slot's length byte when the leaf is stored in its own page. */
const LONG = 255;
