import { HttpError } from "../../../../runtime/http/httpError";
import type { Clock } from "../../../../runtime/ports";
import { SourceLimit, type Source } from "../quotas/source";

/**
 * The number of message characters that count as one transaction for rate limiting. It is roughly the length of a
 * hex-encoded transfer.
 */
const CHARACTERS_PER_TRANSACTION = 200;
/** The ceiling of an IP address, as a multiple of one client's limit. */
const CLIENTS_PER_ADDRESS = 4;

/** Limits the transactions that a client or a seat submits. */
export class SubmissionRate {
  private readonly limit: SourceLimit;

  constructor(
    private readonly perSecond: number,
    burst: number,
    clock: Pick<Clock, "monotonic">,
  ) {
    this.limit = new SourceLimit({ perSecond, burst, clientsPerAddress: CLIENTS_PER_ADDRESS }, clock);
  }

  /**
   * Charges `count` transactions, or an equivalent amount of other work, to a source. Throws RATE_LIMITED if that
   * exceeds its limit.
   */
  require(source: Source, count: number): void {
    for (let i = 0; i < count; i++) {
      if (this.limit.allows(source)) continue;
      throw new HttpError(
        429,
        "RATE_LIMITED",
        `Each client can submit at most ${this.perSecond} transactions per second. Wait and try again.`,
      );
    }
  }

  /** Like `require`, but charges for an unparsed message by its length. Returns the number of transactions charged. */
  requireText(source: Source, text: string): number {
    const count = Math.max(1, Math.ceil(text.length / CHARACTERS_PER_TRANSACTION));
    this.require(source, count);
    return count;
  }
}
