import { HttpError } from "../../../../runtime/http/httpError";
import type { Clock } from "../../../../runtime/ports";
import { RateLimit } from "../../../../runtime/http/rateLimit";

/**
 * The number of message characters that count as one transaction for rate limiting. It is roughly the length of a
 * hex-encoded transfer.
 */
const CHARACTERS_PER_TRANSACTION = 200;

/** Limits the transactions submitted per IP address. */
export class SubmissionRate {
  private readonly limit: RateLimit;

  constructor(
    private readonly perSecond: number,
    burst: number,
    clock: Pick<Clock, "monotonic">,
  ) {
    this.limit = new RateLimit(perSecond, burst, clock);
  }

  /**
   * Charges `count` transactions, or an equivalent amount of other work, to an IP address. Throws RATE_LIMITED if that
   * exceeds its limit.
   */
  require(source: string, count: number): void {
    for (let i = 0; i < count; i++) {
      if (this.limit.allows(source)) continue;
      throw new HttpError(
        429,
        "RATE_LIMITED",
        `Each IP address can submit at most ${this.perSecond} transactions per second. Wait and try again.`,
      );
    }
  }

  /** Like `require`, but charges for an unparsed message by its length. Returns the number of transactions charged. */
  requireText(source: string, text: string): number {
    const count = Math.max(1, Math.ceil(text.length / CHARACTERS_PER_TRANSACTION));
    this.require(source, count);
    return count;
  }
}
