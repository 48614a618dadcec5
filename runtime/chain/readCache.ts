import { LRUCache } from "lru-cache";
import { isRateLimited } from "../http/httpError";
import type { Clock } from "../ports";

const MAX_CACHED = 1_000;

/**
 * Waits for a read that another client may have started. If it exceeds that client's rate limit, `readAlone` repeats it
 * on the caller's own behalf.
 */
export const joinRead = <Value>(shared: Promise<Value>, readAlone: () => Promise<Value>): Promise<Value> =>
  shared.catch((error: unknown) => {
    if (!isRateLimited(error)) throw error;
    return readAlone();
  });

/**
 * Shares the outcome of a chain read between requests for a fixed time. Failures are shared too, so they cause no
 * retries. The exception is `RATE_LIMITED`, which concerns only the client whose request started the read.
 */
export class ReadCache<Value> {
  private readonly reads = new LRUCache<string, { value: Promise<Value>; until: number }>({ max: MAX_CACHED });

  constructor(
    private readonly ttlMs: number,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  /** Returns the cached outcome, or else calls `read`. */
  get(key: string, read: () => Promise<Value>): Promise<Value> {
    const now = this.clock.monotonic();
    const known = this.reads.get(key);
    if (known !== undefined && now < known.until) return joinRead(known.value, read);
    const value = read();
    this.reads.set(key, { value, until: now + this.ttlMs });
    value.catch((error: unknown) => {
      if (isRateLimited(error)) this.reads.delete(key);
    });
    return value;
  }

  delete(key: string): void {
    this.reads.delete(key);
  }
}
