import { HttpError } from "../../../../runtime/http/httpError";
import type { Clock } from "../../../../runtime/ports";
import { RateLimit } from "../../../../runtime/http/rateLimit";

/** Limits the transactions submitted per network address. */
export class SubmissionRate {
  private readonly limit: RateLimit;

  constructor(
    private readonly perSecond: number,
    burst: number,
    clock: Pick<Clock, "monotonic">,
  ) {
    this.limit = new RateLimit(perSecond, burst, clock);
  }

  require(source: string, count: number): void {
    for (let i = 0; i < count; i++) {
      if (this.limit.allows(source)) continue;
      throw new HttpError(
        429,
        "RATE_LIMITED",
        `at most ${this.perSecond} transactions a second from one address: wait`,
      );
    }
  }
}
