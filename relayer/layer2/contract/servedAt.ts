import type { StoredL1QueueEntry, RollupHead } from "./rollupCalls";

/** The views `l1QueueEntryOf` and `delayOf` of a rollup, at the block of its head. */
export interface QueueViews {
  l1QueueEntryOf(number: bigint): Promise<Pick<StoredL1QueueEntry, "queuedAt">>;
  delayOf(number: bigint): Promise<bigint>;
}

/**
 * Returns the Unix second from which a rollup counts as unserved: that of its latest batch, or the one at which the
 * queue's clock reached the first waiting entry. Posting opens to every bond `OPEN_SECONDS` later, and a challenge
 * window after that anyone can freeze. Undefined before the launch, when neither can happen.
 */
export async function servedAt(
  { number, postedAt, queue, queueLength }: Pick<RollupHead, "number" | "postedAt" | "queue" | "queueLength">,
  views: QueueViews,
): Promise<bigint | undefined> {
  if (number === 0n && queueLength === 0n) return undefined;
  if (queue === queueLength) return postedAt;
  const reachedAt = (await views.l1QueueEntryOf(queue)).queuedAt + (await views.delayOf(queue));
  return reachedAt < postedAt ? reachedAt : postedAt;
}
