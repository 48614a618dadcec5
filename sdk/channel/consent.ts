import type { ChannelRecord } from "./record";
import type { RoundTerms } from "./step";

/** Read and write access to a participant's stored channel state. */
interface Recorded {
  readonly record: ChannelRecord;
  update(changes: Partial<ChannelRecord>): Promise<void>;
}

/**
 * Tracks the terms of the next round that this participant has agreed to but not yet signed. Consent comes from either
 * sending an invitation or accepting one. It ends when the caller cancels it, and an acceptance also expires after
 * `acceptanceMs`.
 */
export class Consent {
  /**
   * When the terms were accepted, on a monotonic clock. It is infinite while this participant's own invitation is open,
   * so that the invitation does not expire. After a restart, the expiry period starts again.
   */
  private acceptedAt = performance.now();

  constructor(
    private readonly recorded: Recorded,
    private readonly acceptanceMs: number,
  ) {}

  /** The accepted terms of the next round, or `null` if there are none or the acceptance has expired. */
  get terms(): RoundTerms | null {
    return performance.now() - this.acceptedAt < this.acceptanceMs ? this.recorded.record.accepted : null;
  }

  /** True while this participant has invited the others to a round on these terms and is waiting for it to start. */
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
