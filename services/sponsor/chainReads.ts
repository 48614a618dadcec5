import { LRUCache } from "lru-cache";
import type { Client } from "../../runtime/http/client";
import { ClientRateLimit } from "../../runtime/http/clientLimits";
import { rateLimited } from "../../runtime/http/httpError";
import { RateLimit } from "../../runtime/http/rateLimit";
import type { Clock } from "../../runtime/ports";

// The sponsor shares its RPC providers with the sequencer. Every chain read that a request causes must therefore go
// through `ReadCache` with a key that the client cannot vary, or count against a total such as `ReadLimit`.

const MAX_CACHED = 1_000;
/** The number of seconds' worth of reads that can be made at once, which lets a class register together. */
export const BURST_SECONDS = 1_200;
const ADDRESSES = 4;
const CLIENTS_PER_ADDRESS = 10;

/** Shares the outcome of a read between callers for a fixed time. Failures are shared too, so they cause no retries. */
export class ReadCache<Value> {
  private readonly reads = new LRUCache<string, { value: Promise<Value>; until: number }>({ max: MAX_CACHED });

  constructor(
    private readonly ttlMs: number,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  /**
   * Returns the cached outcome, or else calls `read`. Nothing is cached if `read` throws before it returns a promise.
   */
  get(key: string, read: () => Promise<Value>): Promise<Value> {
    const [now, known] = [this.clock.monotonic(), this.reads.get(key)];
    if (known !== undefined && now < known.until) return known.value;
    const value = read();
    this.reads.set(key, { value, until: now + this.ttlMs });
    return value;
  }

  delete(key: string): void {
    this.reads.delete(key);
  }
}

/** Limits the chain reads that cannot be cached: per client, per IP address and in total. */
export class ReadLimit {
  private readonly clients: ClientRateLimit;
  private readonly total: RateLimit;

  constructor(totalPerSecond: number, clock: Pick<Clock, "monotonic">) {
    const perSecond = totalPerSecond / ADDRESSES / CLIENTS_PER_ADDRESS;
    const rates = { perSecond, burst: BURST_SECONDS * perSecond, clientsPerAddress: CLIENTS_PER_ADDRESS };
    this.clients = new ClientRateLimit(rates, clock);
    this.total = new RateLimit(totalPerSecond, BURST_SECONDS * totalPerSecond, clock);
  }

  /** Counts reads that a client's request is about to cause. Throws RATE_LIMITED if they are not allowed. */
  admit(client: Pick<Client, "id" | "address">, reads = 1): void {
    if (!this.clients.allows(client, reads) || !this.total.allows("", reads)) throw rateLimited();
  }
}
