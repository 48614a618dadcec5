/** A store of byte arrays (pages), each addressed by a number from 0 to 2^32 - 1. */
export interface Pages {
  /** Returns a page for reading, or undefined if it does not exist. */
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

/** The standard page size in bytes. It is chosen so that a page and its key fit in one SQLite database page. */
export const PAGE_BYTES = 4_032;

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
