import type { StoredL1QueueEntry, RollupHead } from "./rollupCalls";

/** The rollup's `l1QueueEntryOf` and `delayOf` view functions, evaluated at the same block as its head. */
export interface QueueViews {
  l1QueueEntryOf(number: bigint): Promise<Pick<StoredL1QueueEntry, "queuedAt">>;
  delayOf(number: bigint): Promise<bigint>;
}

/**
 * Returns the Unix second from which the rollup counts as inactive. This is the earlier of the time when the latest
 * batch was posted and the time when the L1 queue's rate limit reached the first unprocessed entry.
 *
 * `OPEN_SECONDS` later, any bonded account may post batches. One challenge window after that, anyone can freeze the
 * rollup. Returns undefined before the rollup has launched, when neither can happen.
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
