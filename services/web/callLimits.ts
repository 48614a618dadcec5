import { HttpError, rateLimited } from "../../runtime/http/httpError";
import { RateLimit } from "../../runtime/http/rateLimit";
import type { Clock } from "../../runtime/ports";
import type { WebConfig } from "./webConfig";

/**
 * Burst size, in seconds' worth of the rate limit. A burst is needed because the web app makes many calls when it
 * loads.
 */
const BURST_SECONDS = 20;
/** Fraction of a visitor's rate limit that may be served from the reserve. */
const MODEST_SHARE = 1 / 10;

/**
 * Rate-limits RPC calls, both per visitor and in total. Half of the total is a reserve from which each visitor gets
 * only a small share, so that a few visitors cannot use up everything.
 */
export class CallLimits {
  private readonly visitors: RateLimit;
  private readonly modest: RateLimit;
  private readonly halves: RateLimit;

  constructor(
    { callsPerSecond: each, totalCallsPerSecond: total }: Pick<WebConfig, "callsPerSecond" | "totalCallsPerSecond">,
    clock: Pick<Clock, "monotonic">,
  ) {
    this.visitors = new RateLimit(each, BURST_SECONDS * each, clock);
    this.modest = new RateLimit(MODEST_SHARE * each, (BURST_SECONDS * each) / 2, clock);
    this.halves = new RateLimit(total / 2, (BURST_SECONDS * total) / 2, clock);
  }

  /**
   * Counts calls against a visitor's limit, whether or not they are cached. Throws RATE_LIMITED if the limit is
   * exceeded.
   */
  countAsked(visitor: string, calls: number): void {
    if (this.visitors.allows(visitor, calls)) return;
    throw rateLimited();
  }

  /**
   * Counts calls that are forwarded to an RPC endpoint against the total limit. Throws RATE_LIMITED if the limit is
   * exceeded.
   */
  countForwarded(visitor: string, calls: number): void {
    if (this.halves.allows("open", calls)) return;
    if (this.modest.allows(visitor, calls) && this.halves.allows("reserve", calls)) return;
    throw new HttpError(429, "RATE_LIMITED", "The site is receiving too many requests in total. Try again later.");
  }
}
