import { backoffMs } from "../../../sdk/backoff";
import type { Clock } from "../../ports";

export interface PollingPace {
  /** The shortest time between two reads. It should be about the chain's block time. */
  readonly pollMs: number;
  /** Maximum time between two reads of the final block, if it must be shorter than usual. */
  readonly maxPeriodMs?: number;
  /**
   * Returns this process's place among the peers that watch the same contracts, from 0 to below 1. If it is given, the
   * process asks for hints less often, and at times that lie between those of its peers.
   */
  readonly turn?: (() => number) | undefined;
  readonly clock: Clock;
}

/** Converts a number of polls to milliseconds, within a limit that only a longer poll exceeds. */
const spanOf = (pollMs: number, polls: number, maxMs: number): number =>
  Math.max(pollMs, Math.min(polls * pollMs, maxMs));

/** Number of blocks between a BSC block and the header whose votes make it final. */
const VOTE_BLOCKS = 2;
/** Number of immediate retries if a periodic read finds no newer block, because the latest header had no votes. */
const MAX_RETRIES = 4;

/** Decides when a chain's reader next asks for a hint, reads the final block, and proves the contracts' storage. */
export class PollSchedule {
  /** The time between two sweeps. It leaves six of 30 seconds for reading and acting on what a sweep has found. */
  readonly sweepMs: number;
  private readonly hintMs: number;
  private readonly periodMs: number;
  private readonly lagBlocks: number;
  /** Monotonic times at which something is due. */
  private hintAt = Infinity;
  private changeAt = Infinity;
  private periodAt = -Infinity;
  private sweepAt = -Infinity;
  /** The last final block, and the monotonic time at which it was read. */
  private last = { number: -1n, at: -Infinity };
  /** The number of consecutive reads that have found no newer block. */
  private idleReads = 0;

  /** @param isVoted Whether finality is verified from validator votes. */
  constructor(
    private readonly pace: PollingPace,
    isVoted: boolean,
  ) {
    const { pollMs, maxPeriodMs = Infinity, turn } = pace;
    this.lagBlocks = isVoted ? VOTE_BLOCKS : 0;
    this.sweepMs = spanOf(pollMs, 54, 24_000);
    // Without peers, a hint may be as late as the votes, which causes no delay.
    const aloneMs = spanOf(pollMs, 1 + this.lagBlocks, 1_350);
    this.hintMs = turn === undefined ? aloneMs : spanOf(pollMs, 12, 5_400);
    const periodMs = turn === undefined ? spanOf(pollMs, 20, 10_000) : this.sweepMs;
    this.periodMs = Math.max(pollMs, Math.min(periodMs, maxPeriodMs));
  }

  /** The monotonic time of the next request. */
  get nextAt(): number {
    return Math.min(this.hintAt, this.readAt);
  }

  get isHintDue(): boolean {
    return this.now >= this.hintAt;
  }

  get isReadDue(): boolean {
    return this.now >= this.readAt;
  }

  /** Schedules the next hint. Peers share only the wall clock, so their turns are counted on it. */
  hintAsked(): void {
    const { clock, turn } = this.pace;
    const { hintMs, now } = this;
    const position = turn === undefined ? now : clock.now() - turn() * hintMs;
    const left = hintMs - (position % hintMs);
    // The two clocks are read at slightly different times, which must not lead to a second hint in the same turn.
    this.hintAt = now + (turn !== undefined && left < hintMs / 4 ? left + hintMs : left);
  }

  /**
   * Schedules a read for the time at which block `target` should be final.
   * @param seen A block that already exists. It bounds the wait on a chain whose blocks are faster than the polls.
   */
  expect(target: bigint, seen: bigint): void {
    const { pollMs } = this.pace;
    const byLastRead = this.last.at + Number(target - this.last.number) * pollMs;
    const bySeen = this.now + (Math.max(0, Number(target - seen)) + this.lagBlocks) * pollMs;
    this.changeAt = Math.min(this.changeAt, byLastRead, bySeen);
  }

  /** Schedules a read for the next opportunity. */
  readSoon(): void {
    this.changeAt = -Infinity;
  }

  sweepSoon(): void {
    this.sweepAt = -Infinity;
  }

  /**
   * Records a read of the final block that began at `beganAt`, and returns true if a sweep should follow it.
   * @param target The lowest block that is still awaited, if there is one.
   */
  read(number: bigint, beganAt: number, target: bigint | undefined): boolean {
    const { pollMs } = this.pace;
    this.idleReads = number > this.last.number ? 0 : this.idleReads + 1;
    this.last = { number, at: beganAt };
    // The chain is slower than the polls, or has stalled.
    const idleMs = backoffMs(Math.max(0, this.idleReads - 1), { firstMs: pollMs, maxMs: this.hintMs, isExact: true });
    const waitMs = target === undefined ? Infinity : Math.max(Number(target - number) * pollMs, idleMs);
    this.changeAt = beganAt + waitMs;
    if (this.hintAt === Infinity) this.hintAsked();
    if (this.lagBlocks > 0 && this.idleReads > 0 && this.idleReads <= MAX_RETRIES) return false;
    this.periodAt = beganAt + this.periodMs;
    if (beganAt < this.sweepAt) return false;
    this.sweepAt = beganAt + this.sweepMs;
    return true;
  }

  private get readAt(): number {
    const dueAt = Math.min(this.changeAt, this.periodAt, this.sweepAt);
    return Math.max(dueAt, this.last.at + this.pace.pollMs);
  }

  private get now(): number {
    return this.pace.clock.monotonic();
  }
}
