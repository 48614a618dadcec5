import { closeSync, readSync, writeSync } from "node:fs";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { BOTTOM_PAGE_BYTES } from "../../../protocol/layer2/ledger/pages";
import { openTemporaryFile } from "../../../runtime/files/temporaryFile";
import { unusableFile } from "../../../runtime/files/unusableFile";

/** Durable storage for pages, addressed by page set and page number. */
export interface PageRows {
  read(set: number, number: number): Uint8Array | undefined;
  /** @param page The new contents, or undefined to delete the page. */
  write(set: number, number: number, page: Uint8Array | undefined): void;
}

type Transfer = (file: number, page: Uint8Array, offset: number, length: number, position: number) => number;

/** Functions that work like `readSync` and `writeSync` of `node:fs`. */
export interface FileIo {
  readonly read: Transfer;
  readonly write: Transfer;
}

/** The smallest slot in the file, in bytes. Every slot's size is this value times a power of two. */
const UNIT_BYTES = 256;
/** The largest slot, in bytes. The file grows by blocks of this size, so that no slot spans two disk blocks. */
const BLOCK_BYTES = 4_096;
/** The number of consecutive pages that share a `Group`. */
const GROUP_PAGES = 1_024;
const MAX_SPARE_PAGES = 64;
/** The number of pages that are written to the database before yielding to the event loop. */
export const WRITTEN_AT_ONCE = 128;

/** The file has no copy of the page. */
const MISSING = 0;
/** The file's copy equals the database's. */
const SAVED = 1;
/** The file's copy is newer than the database's. */
const CHANGED = 2;

/** The locations of consecutive pages in the file. Typed arrays keep this index small. */
class Group {
  readonly states = new Uint8Array(GROUP_PAGES);
  /** The position of each page's slot, in units. */
  readonly positions = new Uint32Array(GROUP_PAGES);
  /** The length of each page, in bytes. A deleted page has the length 0, and no slot. */
  readonly lengths = new Uint16Array(GROUP_PAGES);
  readonly checksums = new Uint32Array(GROUP_PAGES);
}

/**
 * Holds the pages that the page cache has evicted, in a temporary file in front of the database. The file is created
 * when it is first needed, and disappears with the process. Changed pages reach the database only in `flush`.
 *
 * A poster can make almost every leaf miss the cache. Reading and writing a row of the database takes five times as
 * long as a slot of this file, which is more than the batch rate limit charges for a leaf.
 *
 * If a changed page cannot be written, or a page cannot be read back, the file is deleted and all operations throw
 * FILE_UNUSABLE, so that an incomplete state is never saved. Pages that are only read need no disk space.
 */
export class PageOverflow {
  private readonly path: string;
  /** The groups of each page set, by the number of their first page divided by `GROUP_PAGES`. */
  private readonly sets: Map<number, Group>[] = [];
  /** The positions of unused slots, by their size in bytes. */
  private readonly free = new Map<number, number[]>();
  /** The memory of evicted bottom pages, which later reads reuse. Allocating a page takes as long as reading it. */
  private readonly spare: Uint8Array[] = [];
  private file: number | undefined;
  private blocks = 0;
  private failure: Error | undefined;

  /**
   * @param directory An existing directory for the temporary file.
   * @param io Reads and writes the file.
   */
  constructor(
    private readonly database: PageRows,
    directory: string,
    private readonly io: FileIo = { read: readSync, write: writeSync },
  ) {
    this.path = join(directory, "pages.tmp");
  }

  /** Returns the newest contents of a page, or undefined if it does not exist. */
  read(set: number, number: number): Uint8Array | undefined {
    const group = this.groupWith(set, number);
    return group === undefined ? this.database.read(set, number) : this.readSlot(group, number % GROUP_PAGES);
  }

  /**
   * Takes a page that the cache evicts.
   * @param page The page's contents. If it is a bottom page, a later `read` may overwrite them.
   * @param isChanged True if the page differs from what `read` returns.
   */
  evict(set: number, number: number, page: Uint8Array | undefined, isChanged: boolean): void {
    if (page?.length === BOTTOM_PAGE_BYTES && this.spare.length < MAX_SPARE_PAGES) this.spare.push(page);
    // Remembering pages that do not exist would let anyone fill the index, by naming leaves beyond the tree's end.
    if (!isChanged && (page === undefined || this.groupWith(set, number) !== undefined)) return;
    this.store(set, number, page, isChanged ? CHANGED : SAVED);
  }

  /** Writes a changed page that stays in the cache to the database. */
  save(set: number, number: number, page: Uint8Array | undefined): void {
    if (this.groupWith(set, number) !== undefined) this.store(set, number, page, SAVED);
    this.database.write(set, number, page);
  }

  /** Writes all changed pages of the file to the database. No page may be modified until the promise resolves. */
  async flush(): Promise<void> {
    let written = 0;
    for (const { set, number, group } of this.changedPages()) {
      this.database.write(set, number, this.readSlot(group, number % GROUP_PAGES));
      group.states[number % GROUP_PAGES] = SAVED;
      written += 1;
      if (written % WRITTEN_AT_ONCE === 0) await new Promise((resolve) => setImmediate(resolve));
    }
    if (this.failure !== undefined) throw this.failure;
  }

  /** Deletes the file with all changes that were not flushed. All later operations throw `reason`. */
  close(reason: Error): void {
    this.failure = reason;
    if (this.file !== undefined) closeSync(this.file);
    this.file = undefined;
  }

  /** Yields the changed pages in the order of the database's rows. */
  private *changedPages(): Generator<{ readonly set: number; readonly number: number; readonly group: Group }> {
    for (const [set, groups] of this.sets.entries()) {
      for (const [key, group] of [...(groups ?? [])].sort(([a], [b]) => a - b)) {
        for (let i = group.states.indexOf(CHANGED); i !== -1; i = group.states.indexOf(CHANGED, i + 1)) {
          yield { set, number: key * GROUP_PAGES + i, group };
        }
      }
    }
  }

  /** Returns a page's group if the file has a copy of that page. */
  private groupWith(set: number, number: number): Group | undefined {
    if (this.failure !== undefined) throw this.failure;
    const group = this.sets[set]?.get(Math.floor(number / GROUP_PAGES));
    return group?.states[number % GROUP_PAGES] === MISSING ? undefined : group;
  }

  private groupFor(set: number, number: number): Group {
    const groups = this.sets[set] ?? new Map<number, Group>();
    this.sets[set] = groups;
    const key = Math.floor(number / GROUP_PAGES);
    const group = groups.get(key) ?? new Group();
    groups.set(key, group);
    return group;
  }

  private store(set: number, number: number, page: Uint8Array | undefined, state: number): void {
    if (this.failure !== undefined) throw this.failure;
    const group = this.groupFor(set, number);
    const i = number % GROUP_PAGES;
    const oldSize = slotBytes(group.lengths[i] as number);
    const newSize = slotBytes(page?.length ?? 0);
    if (oldSize !== newSize) {
      if (oldSize > 0) this.free.get(oldSize)?.push(group.positions[i] as number);
      if (newSize > 0) group.positions[i] = this.allocate(newSize);
    }
    group.lengths[i] = page?.length ?? 0;
    group.states[i] = state;
    if (page === undefined) return;
    group.checksums[i] = crc32(page);
    try {
      this.transfer(this.io.write, page, group.positions[i] as number);
    } catch (error) {
      if (state === CHANGED) throw this.fail(error);
      // The database has this page too, so a full disk does not stop a follower from reading its state.
      group.states[i] = MISSING;
    }
  }

  private readSlot(group: Group, i: number): Uint8Array | undefined {
    if (this.failure !== undefined) throw this.failure;
    const length = group.lengths[i] as number;
    if (length === 0) return undefined;
    const reused = length === BOTTOM_PAGE_BYTES ? this.spare.pop() : undefined;
    const page = reused ?? new Uint8Array(length);
    try {
      this.transfer(this.io.read, page, group.positions[i] as number);
    } catch (error) {
      throw this.fail(error);
    }
    if (crc32(page) !== group.checksums[i]) throw this.fail(new Error("a page has changed since it was written"));
    return page;
  }

  /** Returns the position of an unused slot of this size. */
  private allocate(bytes: number): number {
    const slots = this.free.get(bytes) ?? [];
    this.free.set(bytes, slots);
    if (slots.length === 0) {
      const start = this.blocks * BLOCK_BYTES;
      this.blocks += 1;
      for (let offset = 0; offset < BLOCK_BYTES; offset += bytes) slots.push((start + offset) / UNIT_BYTES);
    }
    return slots.pop() as number;
  }

  private transfer(call: Transfer, page: Uint8Array, position: number): void {
    this.file ??= openTemporaryFile(this.path);
    const done = call(this.file, page, 0, page.length, position * UNIT_BYTES);
    if (done !== page.length) throw new Error(`only ${done} of ${page.length} bytes were transferred`);
  }

  /** Deletes the file, and returns the error that all later operations throw. */
  private fail(cause: unknown): Error {
    const error = unusableFile([this.path], cause);
    this.close(error);
    return error;
  }
}

/** Returns the size of the slot for a page of this length, or 0 for a deleted page. */
function slotBytes(length: number): number {
  if (length === 0) return 0;
  let bytes = UNIT_BYTES;
  while (bytes < length) bytes *= 2;
  return bytes;
}
