/** A store of byte arrays (pages), each addressed by a number from 0 to 2^32 - 1. */
export interface Pages {
  /**
   * Returns a page for reading, or undefined if it does not exist. If the page is `BOTTOM_PAGE_BYTES` long, the next
   * call to any page set may overwrite its memory.
   */
  read(number: number): Uint8Array | undefined;
  /**
   * Returns a page that may be modified in place, or undefined if it does not exist. Finish modifying it before making
   * any other call to the store.
   */
  edit(number: number): Uint8Array | undefined;
  /**
   * Adds, replaces or removes a page.
   * @param page The new contents, or undefined to remove the page.
   */
  put(number: number, page: Uint8Array | undefined): void;
}

/** Opens the page set (a separate `Pages` store) with the given zero-based number. */
export type OpenPages = (set: number) => Pages;

/**
 * The number of consecutive tree levels that share a page. A page holds a subtree with 16 nodes at its base, so reading
 * a Merkle path touches only a few pages.
 */
export const LEVELS_IN_PAGE = 4;
/** The number of nodes at the base of a page's subtree. */
export const NODES_IN_PAGE = 2 ** LEVELS_IN_PAGE;
/** The bytes of a page's node hashes. The root of the subtree belongs to the page above. */
export const HASHES_BYTES = 32 * (2 * NODES_IN_PAGE - 2);
/** The bytes that a bottom page reserves for each of its leaves. */
export const SLOT_BYTES = 64;
/**
 * The size of a page at the bottom of the tree, which has the slots of its leaves after the hashes. Changing a short
 * leaf therefore touches only one page that is unlikely to be cached.
 */
export const BOTTOM_PAGE_BYTES = HASHES_BYTES + NODES_IN_PAGE * SLOT_BYTES;

/** Returns a page that may be modified in place, and creates it with `length` zero bytes if it does not exist. */
export function editOrCreate(pages: Pages, number: number, length: number): Uint8Array {
  const found = pages.edit(number);
  if (found !== undefined) return found;
  const page = new Uint8Array(length);
  pages.put(number, page);
  return page;
}

/** An in-memory implementation of `Pages`. */
export class MemoryPages implements Pages {
  private readonly pages: Uint8Array[] = [];

  read(number: number): Uint8Array | undefined {
    return this.pages[number];
  }

  edit(number: number): Uint8Array | undefined {
    return this.pages[number];
  }

  put(number: number, page: Uint8Array | undefined): void {
    if (page === undefined) delete this.pages[number];
    else this.pages[number] = page;
  }
}
