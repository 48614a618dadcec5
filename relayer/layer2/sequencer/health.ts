import type { Recovery } from "./recovery/recovery";
import type { Leadership } from "./recovery/leadership";
import { outageOf, type Outage } from "./intake/outages";
import { describeFailures, failingDuties, type Duty, type Failures, type SenderState } from "./duties";
import type { PostingWatch } from "./posting/postingWatch";
import type { DutyChecks } from "./recovery/dutyChecks";
import type { SequencerDeps } from "./sequencerOptions";
import type { Serving } from "./serving";

/** Decides whether the sequencer is ready, which of its duties are failing, and whether timeouts must be suspended. */
export class SequencerHealth {
  /** Set while the process posts batches. */
  posting: PostingWatch | undefined;

  constructor(
    private readonly serving: Serving,
    private readonly leadership: Leadership,
    private readonly recovery: Recovery,
    private readonly checks: DutyChecks,
    private readonly follower: SequencerDeps["follower"],
  ) {}

  /** Throws unless the sequencer accepts transactions. */
  requireTaking(): void {
    if (this.serving.served() === undefined) {
      throw new Error(
        "the sequencer is not accepting transactions yet, because the pending state of layer 2 is being recovered",
      );
    }
  }

  /** Throws unless the sequencer accepts transactions, or is a standby that could take over now. */
  requireReady(): void {
    const { role, isReady } = this.leadership.role;
    if (role !== "standby") return this.requireTaking();
    const { failing } = this;
    if (failing.length > 0) throw new Error(`the standby is not ready, because ${describeFailures(failing)}`);
    if (!isReady) throw new Error("the standby has not caught up with the log, or cannot read layer 1");
  }

  /** The duties at which this process is failing. A standby can check only some of them. */
  get failing(): readonly Duty[] {
    return failingDuties(this.failures());
  }

  /** Records that a request has arrived. */
  contacted(): void {
    this.checks.contacted();
  }

  /** Records the state of the posting account. */
  senderChecked(state: SenderState): void {
    this.checks.sender = state;
  }

  /** Records the result of a probe of the public origin, and returns the current outage, if there is one. */
  probed(hasSucceeded: boolean): Outage | undefined {
    // Check first, because this result may be the one that ends an outage in which no round has run.
    this.checkOutage();
    this.checks.reachability.record(hasSucceeded);
    return this.checkOutage();
  }

  /**
   * Returns the reason why a player's move may be unable to arrive, and suspends timeouts if there is one. It is called
   * before every round and before every timeout, whoever sent it.
   */
  checkOutage(): Outage | undefined {
    const outage = this.outage();
    if (outage !== undefined) this.serving.recovered?.timeouts.suspend();
    return outage;
  }

  private outage(): Outage | undefined {
    if (this.serving.recovered === undefined) return this.leadership.role.role === "standby" ? "standby" : "recovering";
    if (this.serving.served() === undefined) return this.serving.isDraining ? "recovering" : "lease";
    const { batcher, engine } = this.serving.recovered;
    const isFull = this.serving.isFull() || batcher.budget.allowance(engine, "seat") === undefined;
    return outageOf(this.failures()) ?? (isFull ? "full" : undefined);
  }

  failures(): Failures {
    const { posting, recovery, leadership } = this;
    const { recovered } = this.serving;
    const isFollowerFailing = this.follower?.isFailing === true;
    return this.checks.failures({ recovered, posting, recovery, leadership, isFollowerFailing });
  }
}
