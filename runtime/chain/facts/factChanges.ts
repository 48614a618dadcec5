import type { Fact } from "../../ports";
import { isHeldBy, type WatchedFact } from "./watchedFact";

/** Maximum number of blocks that are remembered per fact on each side of the final block, whatever hints claim. */
const MAX_BLOCKS = 64;

/** The blocks in which hints say that a fact has changed. */
interface Hinted {
  /** In ascending order. */
  blocks: readonly bigint[];
  /** The newest final block that was dropped from `blocks`. */
  dropped: bigint;
}

/** The newest proven storage root of a contract. */
interface Storage {
  readonly root: string;
  /** The first and the last block at which the contract was proven to have this root. */
  first: bigint;
  last: bigint;
}

const roundUp = (block: bigint, interval: bigint): bigint => ((block + interval - 1n) / interval) * interval;

export const lowest = (blocks: readonly (bigint | undefined)[]): bigint | undefined =>
  blocks.reduce((min, block) => (block !== undefined && (min === undefined || block < min) ? block : min), undefined);

/**
 * Records in which blocks facts may have changed. It has two sources. Hints are early but unverified. Proofs of a
 * contract's storage root are rare, but they reveal every change.
 */
export class FactChanges {
  private readonly hinted = new Map<Fact, Hinted>();
  private readonly storage = new Map<string, Storage>();

  addHint(fact: Fact, block: bigint, final: bigint): void {
    const hinted = this.hinted.getOrInsert(fact, { blocks: [], dropped: -1n });
    if (hinted.blocks.includes(block)) return;
    const sorted = [...hinted.blocks, block].sort((a, b) => (a < b ? -1 : 1));
    const finals = sorted.filter((each) => each <= final).length;
    const start = Math.max(0, finals - MAX_BLOCKS);
    const dropped = sorted[start - 1] ?? -1n;
    if (dropped > hinted.dropped) hinted.dropped = dropped;
    hinted.blocks = sorted.slice(start, finals + MAX_BLOCKS);
  }

  hasHint(fact: Fact, block: bigint): boolean {
    return this.hinted.get(fact)?.blocks.includes(block) === true;
  }

  /** Records a contract's storage root at a final block. An undefined root counts as a change. */
  addRoot(address: string, block: bigint, root: string | undefined): void {
    const key = address.toLowerCase();
    const known = this.storage.get(key);
    if (known !== undefined && known.root === root) {
      if (block < known.first) known.first = block;
      if (block > known.last) known.last = block;
    } else if (known === undefined || block > known.last) {
      this.storage.set(key, { root: root ?? "", first: block, last: block });
    }
  }

  /**
   * Returns the first block that shows a change of a fact after block `after`, or undefined if no change is known.
   * @param interval Only blocks whose number is a multiple of it count, because a lane has headers only in those.
   */
  firstShowing(fact: WatchedFact, after: bigint, interval: bigint): bigint | undefined {
    const { blocks, dropped } = this.hinted.get(fact.name) ?? { blocks: [], dropped: -1n };
    const isProven = [...this.storage].some(([address, { first }]) => first > after && isHeldBy(fact, address));
    // A new root does not show when it changed, so assume the earliest block.
    const block = isProven || dropped > after ? after + 1n : blocks.find((each) => each > after);
    return block === undefined ? undefined : roundUp(block, interval);
  }
}
