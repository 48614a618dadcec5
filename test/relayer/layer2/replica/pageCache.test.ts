import { expect } from "chai";
import { readSync, readdirSync, writeSync } from "node:fs";
import { BOTTOM_PAGE_BYTES } from "../../../../protocol/layer2/ledger/pages";
import { FRAME_BYTES, PageCache } from "../../../../relayer/layer2/replica/pageCache";
import { PageOverflow, type FileIo, type PageRows } from "../../../../relayer/layer2/replica/pageOverflow";
import { codeOf } from "../../../support/expectError";
import { Random } from "../../../support/random";
import { temporaryFolder } from "../../../support/temporaryFolder";

const THREE_PAGES = 3 * (BOTTOM_PAGE_BYTES + FRAME_BYTES);
const LENGTHS = [1, 255, 256, 257, 960, 1_700, BOTTOM_PAGE_BYTES, BOTTOM_PAGE_BYTES, BOTTOM_PAGE_BYTES];
/** Page numbers at both ends of the range, and on both sides of a boundary of the overflow's index. */
const NUMBERS = [0, 1, 2, 3, 4, 5, 1_023, 1_024, 2 ** 32 - 2];

const hexOf = (page: Uint8Array | undefined): string | undefined => page && Buffer.from(page).toString("hex");

const FULL_DISK: FileIo = {
  read: readSync,
  write: () => {
    throw new Error("ENOSPC: no space left on device");
  },
};
/** A disk that stores zeros instead of the written bytes. */
const FAULTY_DISK: FileIo = {
  read: readSync,
  write: (file, page, ...range) => writeSync(file, new Uint8Array(page.length), ...range),
};

/** A database that counts its reads and writes. */
class CountingRows implements PageRows {
  readonly pages = new Map<string, string>();
  reads = 0;
  writes = 0;

  read(set: number, number: number): Uint8Array | undefined {
    this.reads += 1;
    const hex = this.pages.get(`${set}/${number}`);
    return hex === undefined ? undefined : new Uint8Array(Buffer.from(hex, "hex"));
  }

  write(set: number, number: number, page: Uint8Array | undefined): void {
    this.writes += 1;
    if (page === undefined) this.pages.delete(`${set}/${number}`);
    else this.pages.set(`${set}/${number}`, hexOf(page) as string);
  }
}

describe("PageCache: the write-back cache for database pages of the L2 state", () => {
  let directory: string;
  let rows: CountingRows;
  let cache: PageCache;

  beforeEach(() => {
    directory = temporaryFolder("page-cache-");
    rows = new CountingRows();
    cache = new PageCache(new PageOverflow(rows, directory), THREE_PAGES);
  });
  afterEach(() => cache.overflow.close(new Error("the test has ended")));

  /** Replaces the cache with an empty one that uses this disk. */
  function useDisk(io: FileIo): void {
    cache.overflow.close(new Error("the cache has been replaced"));
    cache = new PageCache(new PageOverflow(rows, directory, io), THREE_PAGES);
  }

  function putPages(count: number): void {
    for (let number = 0; number < count; number++) cache.open(0).put(number, new Uint8Array(BOTTOM_PAGE_BYTES).fill(1));
  }

  it("returns and saves the same pages as a plain Map under random writes, resizes, deletions and evictions", async () => {
    const random = new Random(5);
    const expected = new Map<string, string>();
    for (let step = 1; step <= 1_500; step++) {
      const set = random.below(3);
      const number = random.pick(NUMBERS);
      const key = `${set}/${number}`;
      const pages = cache.open(set);
      expect(hexOf(pages.read(number)), `step ${step}`).to.equal(expected.get(key));
      random.pick<() => void>([
        () => undefined,
        () => pages.put(number, undefined),
        () => pages.put(number, new Uint8Array(random.pick(LENGTHS)).fill(random.below(256))),
        () => pages.edit(number)?.fill(random.below(256), -1),
      ])();
      expect(cache.bytes, `step ${step}`).to.be.at.most(THREE_PAGES);
      const page = hexOf(pages.read(number));
      if (page === undefined) expected.delete(key);
      else expected.set(key, page);
      if (step % 50 !== 0) continue;
      await cache.flush();
      expect(rows.pages, `step ${step}`).to.deep.equal(expected);
    }
  });

  it("reads a page from the database once and writes it once per flush, however often it is evicted", async () => {
    for (let round = 0; round < 5; round++) putPages(20);
    expect(rows).to.include({ reads: 20, writes: 0 });
    await cache.flush();
    await cache.flush();
    expect(rows).to.include({ reads: 20, writes: 20 });
  });

  it("saves every page if reads evict pages during a flush", async () => {
    putPages(300);
    const flushed = cache.flush().then(() => true);
    const nextTurn = () => new Promise<boolean>((resolve) => setImmediate(resolve, false));
    for (let number = 0; !(await Promise.race([flushed, nextTurn()])); number += 5) {
      for (let i = 0; i < 5; i++) cache.open(0).read(number + i);
    }
    expect(new Set(rows.pages.values())).to.deep.equal(new Set(["01".repeat(BOTTOM_PAGE_BYTES)]));
    expect(rows.pages.size).to.equal(300);
  });

  it("leaves no file in its directory", () => {
    putPages(20);
    expect(readdirSync(directory)).to.deep.equal([]);
  });

  it("reads unchanged pages from the database if the disk is full", async () => {
    putPages(20);
    await cache.flush();
    useDisk(FULL_DISK);
    for (let read = 0; read < 40; read++) {
      expect(hexOf(cache.open(0).read(read % 20))).to.equal("01".repeat(BOTTOM_PAGE_BYTES));
    }
  });

  it("throws FILE_UNUSABLE and saves nothing if a changed page does not fit on the disk", async () => {
    useDisk(FULL_DISK);
    expect(await codeOf((async () => putPages(4))())).to.equal("FILE_UNUSABLE");
    expect(await codeOf(cache.flush())).to.equal("FILE_UNUSABLE");
    expect(rows.writes).to.equal(0);
  });

  it("throws FILE_UNUSABLE instead of saving a page that the disk has damaged", async () => {
    useDisk(FAULTY_DISK);
    putPages(20);
    expect(await codeOf(cache.flush())).to.equal("FILE_UNUSABLE");
    expect([...rows.pages.values()]).not.to.include("00".repeat(BOTTOM_PAGE_BYTES));
  });
});
