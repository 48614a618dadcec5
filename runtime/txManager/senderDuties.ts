import { orAborted, within } from "../async/abort";
import { untilTick } from "../async/loop";
import { Operations, type Trouble } from "../async/operations";
import { DutyTracker, HAND_OVER_MS } from "../duties";
import { RelayerError, describeError } from "../errors";
import type { Clock, StepReport } from "../ports";
import type { SenderStatus } from "./senderLease";

/**
 * Everything that the holder of a sender account's lease must be able to do. Handovers, metrics and alerts are derived
 * from this list. Writing to the database is not on it, because a holder that cannot do so loses its lease anyway.
 *
 * A standby that fails at an `isEssential` duty is never given the lease. Failing at another duty rules it out only if
 * the holder does better, so that an outage of the sequencer, for example, does not prevent all handovers.
 */
export const SENDER_DUTIES = {
  read: {
    description: "Verify the chain's final block, and keep up with the account's other processes.",
    isEssential: true,
  },
  sign: { description: "Get transactions signed.", isEssential: true },
  broadcast: { description: "Store a transaction, and get a transaction pool to accept it.", isEssential: true },
  mine: {
    description: "Get a transaction mined that offers the market price, and read its receipt.",
    isEssential: true,
  },
  work: {
    description:
      "Complete the steps of every loop that runs only in the holder, such as deliveries and channel responses.",
    isEssential: true,
  },
  follow: {
    description: "Execute the rollup's batches up to the final block, if the process follows the rollup on this chain.",
    isEssential: false,
  },
  sequencer: { description: "Reach the sequencer, if the process is a sponsor.", isEssential: false },
} as const;

export type SenderDuty = keyof typeof SENDER_DUTIES;

/** What an account's next transaction is waiting for. Waiting for the gas price or for funds is not a failure. */
export type Obstacle = Extract<SenderDuty, "sign" | "broadcast" | "mine"> | "price" | "funds";

/** The state of one duty. */
export interface DutyStatus {
  readonly duty: SenderDuty;
  /** True if the duty has been failing for long enough to hand over. */
  readonly isOverdue: boolean;
  /** Why the duty is failing, or undefined if it is not. */
  readonly reason: string | undefined;
  /** Milliseconds for which it has been failing since the previous update. */
  readonly failedMs: number;
}

const DUTIES = Object.keys(SENDER_DUTIES) as readonly SenderDuty[];
/**
 * Interval of the probes that read a block. A process with a standby caches a block for at most ten seconds, so the sum
 * stays below the limit.
 */
const BLOCK_PROBE_MS = 2_000;
/** Interval of the probes that cause a request to another program. */
const PROBE_MS = 5_000;
/** Age of an unfinished operation from which the transaction manager is asked for the cause, and the time to answer. */
const SLOW_MS = 5_000;
const OBSTACLE_TIMEOUT_MS = 2_000;
/** A step gets up to this much more time while a series of transactions is being mined, or for a long computation. */
const MAX_EXTENSION_MS = 120_000;

const WAITING_CODES: ReadonlySet<string> = new Set(["INSUFFICIENT_BALANCE", "BLOB_FEE_TOO_HIGH"]);

/** Describes an error for a duty's status. Returns undefined if it only means waiting for funds or for the gas price. */
export const dutyFailureOf = (error: unknown): string | undefined =>
  error instanceof RelayerError && WAITING_CODES.has(error.code) ? undefined : describeError(error);

/** Measures for how long a block number has stayed below one that was already known elsewhere. */
class Lag {
  own: bigint | undefined;
  private target: { readonly block: bigint; readonly since: number } | undefined;

  measure(newest: bigint | undefined, now: number): Trouble | undefined {
    const { own } = this;
    if (own === undefined || newest === undefined || own >= newest) {
      this.target = undefined;
      return undefined;
    }
    if (this.target === undefined || own >= this.target.block) this.target = { block: newest, since: now };
    const forMs = now - this.target.since;
    return forMs < HAND_OVER_MS ? undefined : { forMs, reason: `it is at block ${own}, but block ${newest} is final` };
  }
}

interface Probe {
  readonly duty: SenderDuty;
  readonly everyMs: number;
  readonly check: (signal: AbortSignal) => Promise<unknown>;
  readonly runs: Operations;
  /** True if the latest check succeeded. */
  hasPassed: boolean;
}

/**
 * Tracks how well this process performs the duties of one sender account. Probes run in the holder and in the standbys.
 * Transactions and steps exist only in the holder.
 */
export class SenderDuties {
  /** True if the latest `update` has found that the next transaction waits for the gas price or for funds. */
  isWaiting = false;
  private readonly tracker: DutyTracker<SenderDuty>;
  private readonly probes: Probe[] = [];
  private readonly steps: Operations;
  private readonly sends: Operations;
  /** The loops whose current step has reported a long computation. */
  private readonly computing = new Set<string>();
  private readonly finalized = new Lag();
  private readonly followed = new Lag();
  private peers: readonly SenderStatus[] = [];
  private minedAt = -Infinity;
  private updatedAt: number | undefined;

  constructor(private readonly clock: Clock) {
    this.tracker = new DutyTracker(clock);
    this.steps = new Operations(clock);
    this.sends = new Operations(clock);
  }

  /** The duties that have been failing for long enough to hand over. */
  get overdue(): readonly SenderDuty[] {
    return this.tracker.overdue;
  }

  /** What the account's other processes need to know about this one. A probe that has not finished yet counts as failing. */
  get status(): Pick<SenderStatus, "failing" | "block"> {
    const unproven = this.probes.filter(({ hasPassed }) => !hasPassed).map(({ duty }) => duty);
    return { failing: [...new Set([...this.tracker.failing, ...unproven])], block: this.finalized.own };
  }

  /** Adds a check that rejects while this process cannot perform a duty. Add all probes before `run`. */
  probe(duty: SenderDuty, check: Probe["check"], everyMs = PROBE_MS): void {
    this.probes.push({ duty, everyMs, check, runs: new Operations(this.clock), hasPassed: false });
  }

  /** Adds the probe for `read`. `finalized` returns the number of the chain's final block. */
  probeChain(finalized: (signal: AbortSignal) => Promise<bigint>): void {
    const check = async (signal: AbortSignal): Promise<void> => {
      this.finalized.own = await finalized(signal);
    };
    this.probe("read", check, BLOCK_PROBE_MS);
  }

  /** Adds the probe for `follow`. `followed` returns the last block that the follower has processed, if there is one. */
  probeFollower(followed: (signal: AbortSignal) => Promise<bigint | undefined>): void {
    const check = async (signal: AbortSignal): Promise<void> => {
      this.followed.own = await followed(signal);
      if (this.followed.own === undefined) throw new Error("the follower has not synced layer 2 yet");
    };
    this.probe("follow", check, BLOCK_PROBE_MS);
  }

  /**
   * Runs the probes until `signal` aborts.
   * @param minIntervalMs The shortest interval of any probe.
   */
  async run(signal: AbortSignal, minIntervalMs = 0): Promise<void> {
    const repeatProbe = async (probe: Probe): Promise<void> => {
      while (!signal.aborted) {
        probe.runs.begin("the check");
        const failure = await orAborted(probe.check(signal), signal).then(() => undefined, describeError);
        probe.runs.end("the check", signal.aborted ? undefined : failure);
        probe.hasPassed = failure === undefined;
        await untilTick(this.clock, Math.max(probe.everyMs, minIntervalMs), signal);
      }
    };
    await Promise.all(this.probes.map(repeatProbe));
  }

  reportStep(report: StepReport): void {
    if (report.kind === "computing") this.computing.add(report.loop);
    else this.computing.delete(report.loop);
    if (report.kind === "began") this.steps.begin(report.loop);
    if (report.kind === "ended") this.steps.end(report.loop, report.failure);
  }

  /** Runs and tracks `send`, which resolves when a transaction is mined. An abort of `signal` is not a failure. */
  async sending<Result>(name: string, send: () => Promise<Result>, signal: AbortSignal): Promise<Result> {
    this.sends.begin(name);
    try {
      const result = await send();
      this.sends.end(name);
      this.minedAt = this.clock.monotonic();
      return result;
    } catch (error) {
      this.sends.end(name, signal.aborted ? undefined : dutyFailureOf(error));
      throw error;
    }
  }

  /** Forgets all steps and transactions. Call this when their term or their thread has ended. */
  forgetWork(): void {
    this.steps.clear();
    this.sends.clear();
  }

  /** Records the latest status of the account's other processes. */
  compareWith(peers: readonly SenderStatus[]): void {
    this.peers = peers;
  }

  /**
   * Evaluates all duties. Call this at least every five seconds.
   * @param obstacleOf Asks the current term's transaction manager what its next transaction is waiting for.
   */
  async update(
    obstacleOf: (signal: AbortSignal) => Promise<Obstacle | undefined>,
    signal: AbortSignal,
  ): Promise<readonly DutyStatus[]> {
    // A wait restarts the operations' ages, so they alone would make `isWaiting` false for most of it.
    const isSlow = this.isWaiting || Math.max(this.sends.oldestMs, this.steps.oldestMs) >= SLOW_MS;
    const obstacle = isSlow
      ? await within(OBSTACLE_TIMEOUT_MS, signal, obstacleOf).catch(() => "mine" as const)
      : undefined;
    const isWaiting = obstacle === "price" || obstacle === "funds";
    this.isWaiting = isWaiting;
    if (isWaiting) {
      this.sends.restart();
      this.steps.restart();
    }
    const now = this.clock.monotonic();
    const extended = (began: number, loop: string): number => {
      const latest = began + MAX_EXTENSION_MS;
      return this.computing.has(loop) ? latest : Math.max(began, Math.min(this.minedAt, latest));
    };
    const troubles: readonly (readonly [SenderDuty, Trouble | undefined])[] = [
      ...this.probes.map(({ duty, runs }) => [duty, runs.trouble()] as const),
      ["read", this.finalized.measure(this.newestOfPeers(), now)],
      ["follow", this.followed.measure(this.finalized.own, now)],
      [isWaiting || obstacle === undefined ? "broadcast" : obstacle, this.sends.trouble()],
      ["work", this.steps.trouble(extended)],
    ];
    const elapsedMs = now - (this.updatedAt ?? now);
    this.updatedAt = now;
    return DUTIES.map((duty) => {
      const found = troubles.flatMap(([of, trouble]) => (of === duty && trouble !== undefined ? [trouble] : []));
      this.tracker.record(duty, found.length > 0, Math.max(0, ...found.map(({ forMs }) => forMs)));
      const failedMs = found.length > 0 ? elapsedMs : 0;
      return { duty, isOverdue: this.overdue.includes(duty), reason: found[0]?.reason, failedMs };
    });
  }

  /**
   * Returns the standby to which a holder should hand over, or undefined if no duty is overdue or no standby is ready. It
   * prefers the one that has handed over least often, because a standby cannot test every duty.
   */
  successor(): SenderStatus | undefined {
    const { overdue } = this;
    const excused = new Set<string>(this.tracker.failing.filter((duty) => !SENDER_DUTIES[duty].isEssential));
    const isReady = ({ failing }: SenderStatus): boolean => {
      if (!failing.every((duty) => excused.has(duty))) return false;
      // Steps fail as a consequence of other duties, so they are no reason to choose a standby with the same trouble.
      return overdue.some((duty) => !failing.includes(duty) && (duty !== "work" || failing.length === 0));
    };
    return this.peers.filter(isReady).sort((a, b) => a.handOvers - b.handOvers)[0];
  }

  private newestOfPeers(): bigint | undefined {
    const blocks = this.peers.flatMap(({ block }) => block ?? []);
    return blocks.length === 0 ? undefined : blocks.reduce((a, b) => (a > b ? a : b));
  }
}
