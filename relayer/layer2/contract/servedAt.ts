import type { StoredL1QueueEntry, RollupHead } from "./rollupCalls";

/** The largest backlog that `delayOf` reports as zero. It equals `FREE_BACKLOG_MICROS` in `L1Queue.sol`. */
const FREE_BACKLOG_SECONDS = 60n;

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

/**
 * Returns true if the latest batch, provided that it and its ancestors are valid, becomes final before anyone can
 * freeze the rollup, whatever is posted after it.
 *
 * A later batch can move {@link servedAt} back, but never by more than `FREE_BACKLOG_SECONDS` in total. An entry's
 * `queuedAt` plus its true backlog is at least that of every earlier entry, and `delayOf` understates the backlog by
 * at most that much.
 */
export async function isFinalBeforeFreeze(
  head: Pick<RollupHead, "number" | "postedAt" | "queue" | "queueLength">,
  openSeconds: bigint,
  views: QueueViews,
): Promise<boolean> {
  const since = await servedAt(head, views);
  return since !== undefined && head.postedAt < since - FREE_BACKLOG_SECONDS + openSeconds;
}
