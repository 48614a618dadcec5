import type { Clock } from "../ports";
import { growingCache } from "../growingCache";

/** Maximum number of keys held in memory. The least recently used key is evicted first. */
const MAX_KEYS = 10_000;

/**
 * Token bucket per key: `perSecond` actions a second, up to `burst` at once. Unlike `@fastify/rate-limit`, it can also
 * charge for bytes after a response.
 */
export class RateLimit {
  private readonly buckets = growingCache<string, { left: number; at: number }>(MAX_KEYS);

  constructor(
    private readonly perSecond: number,
    private readonly burst: number,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  /** True if `key` may act now; counts the actions. */
  allows(key: string, count = 1): boolean {
    const now = this.clock.monotonic();
    const known = this.buckets.get(key) ?? { left: this.burst, at: now };
    const left = Math.min(this.burst, known.left + ((now - known.at) * this.perSecond) / 1_000);
    this.buckets.set(key, { left: left >= count ? left - count : left, at: now });
    return left >= count;
  }

  /**
   * Charges extra actions to a key after an allowed action turned out to be expensive. The bucket may go negative, and
   * the key is then blocked until it refills.
   */
  charge(key: string, actions: number): void {
    const bucket = this.buckets.get(key);
    if (bucket !== undefined) bucket.left -= actions;
  }
}
