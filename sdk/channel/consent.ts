import type { ChannelRecord } from "./record";
import type { RoundTerms } from "./step";

/** The stored record of a participant. */
interface Recorded {
  readonly record: ChannelRecord;
  update(changes: Partial<ChannelRecord>): Promise<void>;
}

/**
 * The terms of the next round, to which this participant has agreed before it signs them. The consent ends when the
 * caller gives up; an acceptance also by itself.
 */
export class Consent {
  /**
   * Time of the acceptance, by a monotonic clock; infinite while the own invitation stands. After a restart it counts
   * from then.
   */
  private acceptedAt = performance.now();

  constructor(
    private readonly recorded: Recorded,
    private readonly acceptanceMs: number,
  ) {}

  /** Accepted terms of the next round; null if there are none, or their time is over. */
  get terms(): RoundTerms | null {
    return performance.now() - this.acceptedAt < this.acceptanceMs ? this.recorded.record.accepted : null;
  }

  /** True while a local caller waits for a round on these terms. */
  get isInviting(): boolean {
    return this.terms !== null && this.acceptedAt === Number.POSITIVE_INFINITY;
  }

  async accept({ stake, setup }: RoundTerms, isInvitation: boolean): Promise<void> {
    this.acceptedAt = isInvitation ? Number.POSITIVE_INFINITY : performance.now();
    await this.recorded.update({ accepted: { stake, setup } });
  }

  async end(): Promise<void> {
    await this.recorded.update({ accepted: null });
  }
}
