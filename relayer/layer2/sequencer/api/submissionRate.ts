import { HttpError } from "../../../../runtime/http/httpError";
import type { Clock } from "../../../../runtime/ports";
import { RateLimit } from "../../../../runtime/http/rateLimit";

/** Length of a transfer in a message, in hex: any text costs as much as transfers of its length. */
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

  /** Throws RATE_LIMITED unless the address may submit `count` transactions, or do as much other work. */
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

  /** Like `require`, for a text that is not parsed yet; returns the number of transactions that it counts as. */
  requireText(source: string, text: string): number {
    const count = Math.max(1, Math.ceil(text.length / CHARACTERS_PER_TRANSACTION));
    this.require(source, count);
    return count;
  }
}
