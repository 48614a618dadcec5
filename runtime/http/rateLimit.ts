import { LRUCache } from "lru-cache";
import type { Clock } from "../ports";

/** Most keys in memory; the least recently used one is dropped first. */
const MAX_KEYS = 10_000;

/** Token bucket per key: `perSecond` actions a second, up to `burst` at once. */
export class RateLimit {
  private readonly buckets = new LRUCache<string, { left: number; at: number }>({ max: MAX_KEYS });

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

  /** Counts more actions for one that was allowed and turned out dear. The key waits until they are paid for. */
  charge(key: string, actions: number): void {
    const bucket = this.buckets.get(key);
    if (bucket !== undefined) bucket.left -= actions;
  }
}
