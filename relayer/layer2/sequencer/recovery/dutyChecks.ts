import { HAND_OVER_MS } from "../../../../runtime/duties";
import type { Clock } from "../../../../runtime/ports";
import type { Failure, Failures, SenderState } from "../duties";
import { Reachability, Stalls } from "../intake/outages";
import type { PostingWatch } from "../posting/postingWatch";
import type { SequencerEvent } from "../sequencerEvents";
import type { RecoveredState } from "./recovery";

/** Time for which an error, or a request from a client, counts as recent. */
const RECENT_MS = 3_000;
/** Verifying signatures may take this many times as long as other steps, because a flood makes them wait in a queue. */
const VERIFICATION_FACTOR = 5;

/** The parts of the sequencer that keep track of their own failures. */
export interface Parts {
  /** Undefined unless the process has recovered as the leader. */
  readonly recovered: Pick<RecoveredState, "nextHeader"> | undefined;
  readonly posting: PostingWatch | undefined;
  readonly recovery: { readonly failingMs: number | undefined };
  readonly leadership: { readonly hasLapsed: boolean; readonly isBypassed: boolean };
  readonly isFollowerFailing: boolean;
}

/** Returns a failure that has lasted for `forMs`, or undefined if that is undefined. */
const lasting = (forMs: number | undefined, blocksMoves: boolean): Failure | undefined =>
  forMs === undefined ? undefined : { forMs, blocksMoves };

/** Returns a failure of unknown duration if `isFailing` is true. */
const when = (isFailing: boolean, blocksMoves: boolean): Failure | undefined =>
  lasting(isFailing ? 0 : undefined, blocksMoves);

/** Collects what the sequencer observes, and decides which of its duties are failing. */
export class DutyChecks {
  readonly reachability: Reachability;
  readonly writes: Stalls;
  readonly steps: Stalls;
  readonly verifications: Stalls;
  sender: SenderState = { canSign: true, isWaiting: false, isBehind: false, isStuck: false };
  private readonly failedAt = new Map<string, number>();
  private contactedAt = -Infinity;
  /** The time of the first request after the latest pause. */
  private contactedSince = -Infinity;

  /** @param onStallEnded Called when a stalled write or step ends. */
  constructor(
    private readonly options: { readonly isProbed: boolean; readonly stallMs: number },
    private readonly clock: Pick<Clock, "monotonic">,
    onStallEnded: () => void,
  ) {
    this.reachability = new Reachability(clock);
    this.writes = new Stalls(options.stallMs, clock, onStallEnded);
    this.steps = new Stalls(options.stallMs, clock, onStallEnded);
    this.verifications = new Stalls(VERIFICATION_FACTOR * options.stallMs, clock, onStallEnded);
  }

  /** True if a request has arrived recently. */
  get isContacted(): boolean {
    return this.isRecent(this.contactedAt);
  }

  /** True if requests have been arriving for a while without a pause, as a load balancer's frequent health checks do. */
  get isPolled(): boolean {
    return this.isContacted && this.contactedAt - this.contactedSince >= RECENT_MS;
  }

  contacted(): void {
    if (!this.isContacted) this.contactedSince = this.clock.monotonic();
    this.contactedAt = this.clock.monotonic();
  }

  observe(event: SequencerEvent): void {
    if (event.kind === "failed") this.failedAt.set(event.part, this.clock.monotonic());
  }

  /** Returns the current state of every duty. */
  failures({ recovered, posting, recovery, leadership, isFollowerFailing }: Parts): Failures {
    const { steps, writes, verifications, sender } = this;
    const isUnreachable = this.options.isProbed ? !this.reachability.isReachable : leadership.isBypassed;
    const readMs = sender.isBehind ? HAND_OVER_MS : recovered?.nextHeader.failingMs;
    if (sender.isWaiting) posting?.excuse();
    return {
      recover: lasting(recovered === undefined ? recovery.failingMs : undefined, true),
      lease: when(leadership.hasLapsed, true),
      read: lasting(readMs, recovered?.nextHeader.isUnavailable === true),
      log: lasting(writes.stalledMs, true) ?? when(this.hasFailed("log"), false),
      execute: lasting(verifications.stalledMs ?? steps.stalledMs, true) ?? when(this.hasFailed("execution"), false),
      // The public origin leads to the leader, so a standby's probe always fails.
      reach: when(recovered !== undefined && isUnreachable, true),
      sign: when(!sender.canSign, false),
      post: posting && lasting(sender.isStuck ? HAND_OVER_MS : posting.failingMs(), false),
      follow: when(isFollowerFailing, false),
    };
  }

  private hasFailed(part: string): boolean {
    return this.isRecent(this.failedAt.get(part) ?? -Infinity);
  }

  private isRecent(at: number): boolean {
    return this.clock.monotonic() - at < RECENT_MS;
  }
}
