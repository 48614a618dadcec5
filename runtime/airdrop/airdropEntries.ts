import type { AirdropEntry } from "../../protocol/token/airdrop";

/** The most recipients that a round can have. A tree of this size takes about 200 MB of memory. */
export const MAX_RECIPIENTS = 2_000_000;

const ACCOUNT_BYTES = 20;
const ENTRY_BYTES = ACCOUNT_BYTES + 32;
const ENTRIES_PER_PAGE = 4_096;

/** The entries of an airdrop in their order, packed into 52 bytes each. Accounts are in lowercase. */
export class AirdropEntries implements Iterable<AirdropEntry> {
  length = 0;
  /** The sum of the amounts, in wei. */
  total = 0n;
  private readonly pages: Buffer[] = [];
  private sorted: Uint32Array | undefined;

  static of(entries: Iterable<AirdropEntry>): AirdropEntries {
    const packed = new AirdropEntries();
    for (const entry of entries) packed.push(entry);
    return packed;
  }

  /** Adds an entry, which must have a valid address and an amount below 2^256. */
  push({ account, amount }: AirdropEntry): void {
    if (this.length % ENTRIES_PER_PAGE === 0) this.pages.push(Buffer.alloc(ENTRIES_PER_PAGE * ENTRY_BYTES));
    const hex = account.slice(2) + amount.toString(16).padStart(64, "0");
    this.pageOf(this.length).write(hex, offsetOf(this.length), "hex");
    this.length += 1;
    this.total += amount;
    this.sorted = undefined;
  }

  at(index: number): AirdropEntry {
    const hex = this.pageOf(index).toString("hex", offsetOf(index), offsetOf(index) + ENTRY_BYTES);
    return { account: `0x${hex.slice(0, 2 * ACCOUNT_BYTES)}`, amount: BigInt(`0x${hex.slice(2 * ACCOUNT_BYTES)}`) };
  }

  *[Symbol.iterator](): Generator<AirdropEntry> {
    for (let index = 0; index < this.length; index++) yield this.at(index);
  }

  /** Returns the 20 bytes of an entry's account, followed by the 32 of its amount. */
  bytesOf(index: number): Uint8Array {
    return this.pageOf(index).subarray(offsetOf(index), offsetOf(index) + ENTRY_BYTES);
  }

  /** Returns the position of an account's first entry, if it has one. */
  indexOf(account: string): number | undefined {
    const wanted = account.toLowerCase();
    const sorted = this.byAccount();
    let low = 0;
    for (let high = sorted.length; low < high;) {
      const middle = (low + high) >>> 1;
      if (this.at(sorted[middle] as number).account < wanted) low = middle + 1;
      else high = middle;
    }
    const index = sorted[low];
    return index !== undefined && this.at(index).account === wanted ? index : undefined;
  }

  /** Yields the position of each entry whose account is listed earlier, with that of the account's first entry. */
  *repetitions(): Generator<{ readonly index: number; readonly first: number }> {
    let first: number | undefined;
    for (const index of this.byAccount()) {
      if (first !== undefined && this.compare(first, index) === 0) yield { index, first };
      else first = index;
    }
  }

  /** Returns all positions in the order of their accounts. A hash table of the accounts would need far more memory. */
  private byAccount(): Uint32Array {
    this.sorted ??= new Uint32Array(this.length)
      .map((_, index) => index)
      .sort((one, other) => this.compare(one, other) || one - other);
    return this.sorted;
  }

  private compare(one: number, other: number): number {
    const first = this.pageOf(one);
    const second = this.pageOf(other);
    for (let at = 0; at < ACCOUNT_BYTES; at++) {
      const difference = (first[offsetOf(one) + at] as number) - (second[offsetOf(other) + at] as number);
      if (difference !== 0) return difference;
    }
    return 0;
  }

  private pageOf(index: number): Buffer {
    return this.pages[Math.floor(index / ENTRIES_PER_PAGE)] as Buffer;
  }
}

const offsetOf = (index: number): number => (index % ENTRIES_PER_PAGE) * ENTRY_BYTES;
