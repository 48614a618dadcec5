import { HttpError, rateLimited } from "../../runtime/http/httpError";
import { RateLimit } from "../../runtime/http/rateLimit";
import type { Clock } from "../../runtime/ports";
import type { WebConfig } from "./webConfig";

/** Seconds of a limit that may be used at once: a page reads much when it opens. */
const BURST_SECONDS = 20;
/** Part of a visitor's limit that may come from the reserve. */
const MODEST_SHARE = 1 / 10;

/** Limits calls to chains, for each visitor and in total. Half of the total is a reserve that a few visitors cannot use up. */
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

  /** Counts a visitor's calls, cached or not. Throws RATE_LIMITED. */
  countAsked(visitor: string, calls: number): void {
    if (this.visitors.allows(visitor, calls)) return;
    throw rateLimited();
  }

  /** Counts calls that go to an endpoint. Throws RATE_LIMITED. */
  countForwarded(visitor: string, calls: number): void {
    if (this.halves.allows("open", calls)) return;
    if (this.modest.allows(visitor, calls) && this.halves.allows("reserve", calls)) return;
    throw new HttpError(429, "RATE_LIMITED", "The site is receiving too many requests in total. Try again later.");
  }
}
