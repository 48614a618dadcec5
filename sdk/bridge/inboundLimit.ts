/**
 * The rate limit on the tokens that one chain releases for transfers from another chain. Each transfer uses up part of
 * the limit, which then refills at a constant rate. Amounts are in the token's smallest unit.
 */
export interface InboundLimit {
  /** The amount that can be released right now. */
  readonly available: bigint;
  /** The amount that can be released when the limit is full. */
  readonly capacity: bigint;
  /** The number of seconds in which an empty limit refills completely. */
  readonly window: bigint;
  /** A scheduled limit, which replaces this one at the Unix time `from`. The first limit of a new link starts this way. */
  readonly next?: { readonly capacity: bigint; readonly window: bigint; readonly from: bigint };
}

/**
 * Estimates when a limit will allow an amount, assuming that nobody else uses it until then.
 *
 * @param now The current time in Unix seconds.
 * @returns The time in Unix seconds, or undefined if the amount exceeds both the current and the scheduled capacity.
 */
export function availableFrom(limit: InboundLimit, amount: bigint, now: bigint): bigint | undefined {
  const { available, capacity, window, next } = limit;
  if (amount <= available) return now;
  if (amount <= capacity) return now + ((amount - available) * window) / capacity + 1n;
  return next !== undefined && amount <= next.capacity ? next.from : undefined;
}
