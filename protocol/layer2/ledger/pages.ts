/** Byte strings by number, from 0 to 2^32 - 1. */
export interface Pages {
  /** Returns a page to read; undefined if there is none. */
  read(number: number): Uint8Array | undefined;
  /** Returns a page to change in place, before any other call; undefined if there is none. */
  edit(number: number): Uint8Array | undefined;
  /**
   * Adds or replaces a page.
   * @param page Undefined removes it.
   */
  put(number: number, page: Uint8Array | undefined): void;
}

/** Opens a set of pages by its number, from 0. */
export type OpenPages = (set: number) => Pages;

/** Size of most pages: with its key, one fits into a page of SQLite. */
export const PAGE_BYTES = 4_032;

/** Pages in memory. */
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
