import type { ChannelRecord } from "../record";
import type { RoundTerms } from "./step";

/** The stored record of a participant. */
interface Recorded {
  readonly record: ChannelRecord;
  update(changes: Partial<ChannelRecord>): Promise<void>;
}

/**
 * Steps to which this participant has agreed, but which it has not signed yet: the terms of the next round, and the
 * step that it has requested from the first participant. They end when the caller gives up; an acceptance also by
 * itself.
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
    /** True if a consent has ended that may be in a proposed state already. */
    private hasEnded: boolean,
  ) {}

  /** Accepted terms of the next round; null if there are none, or their time is over. */
  get terms(): RoundTerms | null {
    return performance.now() - this.acceptedAt < this.acceptanceMs ? this.recorded.record.accepted : null;
  }

  /** True while a local caller waits for a round on these terms. */
  get isInviting(): boolean {
    return this.terms !== null && this.acceptedAt === Number.POSITIVE_INFINITY;
  }

  /** True if a state may arrive to which this participant had agreed, and no longer does. */
  get isOutdated(): boolean {
    return this.hasEnded || (this.recorded.record.accepted !== null && this.terms === null);
  }

  async accept({ stake, setup }: RoundTerms, isInvitation: boolean): Promise<void> {
    this.hasEnded = this.isOutdated;
    this.acceptedAt = isInvitation ? Number.POSITIVE_INFINITY : performance.now();
    await this.recorded.update({ accepted: { stake, setup } });
  }

  async end(what: "accepted" | "request"): Promise<void> {
    this.hasEnded = true;
    await this.recorded.update(what === "accepted" ? { accepted: null } : { request: null });
  }

  /** Forgets what has ended, once a newer state is signed by all. */
  renew(): void {
    this.hasEnded = false;
  }
}
