/** The first step back from the latest block, in blocks. It doubles after each step. */
const FIRST_DISTANCE = 16;

/**
 * Finds the block since which a condition has held. The number of tests grows with the logarithm of that block's age,
 * and no block is tested that is more than twice as old.
 * @param latest A block for which the condition is known to hold.
 */
export async function firstBlockWhere(latest: number, holds: (block: number) => Promise<boolean>): Promise<number> {
  let first = latest;
  /** The newest block for which the condition is known not to hold. */
  let before = -1;
  for (let distance = FIRST_DISTANCE; first - before > 1; distance *= 2) {
    const block = before < 0 ? Math.max(0, first - distance) : Math.floor((before + first) / 2);
    if (await holds(block)) first = block;
    else before = block;
  }
  return first;
}
