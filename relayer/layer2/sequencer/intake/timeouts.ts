import { RUNNING, type Leaf, type LeafOf, type SessionLeaf } from "../../../../protocol/layer2/ledger/leaves";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { gameTime } from "../../../../protocol/layer2/transition/gameClock";
import { PROMPT_SECONDS, hasEnded } from "../../../../protocol/layer2/transition/turns";
import type { Clock } from "../../../../runtime/ports";
import { absentAfter, allSeats, extraTimeUntil, heldUntil } from "./extraTime";
import type { SubmissionResult } from "./intake";
import type { Change } from "../execution/draft";
import type { BatchHeader } from "../execution/engine";

/** Interval between two rounds of timeout processing. */
export const ROUND_MS = 1_000;
/**
 * Gas budget for calls to game rules in one round. No quota pays for these calls, so they are limited to a small share
 * of the L1 batch rate limit.
 */
const ROUND_GAS = 2_000_000;
/** Calls to a game's rules needed to end an overdue session: two for the timeout and one for the settlement. */
const CALLS = 3;
/** Maximum number of sessions that never started whose wagers are refunded in one round. */
const REFUNDS_IN_ROUND = 32;
/**
 * Minimum time without a round that counts as a sequencer outage. It is also how long a rejected move counts as an
 * outage for its session.
 */
const OUTAGE_MS = 10_000;
/**
 * Maximum grace period after an outage. After this long, a timeout for a deadline that fell within the outage counts as
 * late, so it gives the player the turn again.
 */
const MAX_GRACE_SECONDS = PROMPT_SECONDS + 60n;

type Clocks = Pick<BatchHeader, "time" | "queueTime" | "movesHalt">;

interface Running {
  leaf: SessionLeaf;
  /** The seats whose players may have left during an outage. While there are any, every turn has extra time. */
  absent: readonly number[];
  readonly callGas: number;
  /** Seconds that the session's players get to make a move after an outage. */
  readonly grace: bigint;
  /** Last second for a move, on the game clock. */
  deadline: bigint;
  /** The Unix time in seconds at which one of the session's reserved moves was last rejected. */
  rejectedAt: bigint;
  /**
   * Milliseconds without an outage since the current deadline passed, or undefined if no round has seen it pass. This
   * time counts toward the grace period, so that repeated outages cannot postpone a timeout forever.
   */
  overdueMs: number | undefined;
  /**
   * Remaining timeouts that the sequencer will submit for this session. The limit is one per player, because a game's
   * rules may continue the game after any number of timeouts.
   */
  left: number;
  /** True after a timeout, until the game's rules have reported whether it ended the game. */
  isTimedOut: boolean;
}

/** A session that has reached its maximum duration has no turn to lose, so its refund is not delayed. */
const hasExtraTime = ({ absent, leaf }: Running): boolean => absent.length > 0 && !hasEnded(leaf);

/**
 * Ends game sessions that are overdue or never started, so that players are paid without taking any action. After a
 * sequencer outage of any length, players first get a grace period to make their moves. The grace period is cumulative:
 * it also ends once the sequencer has been available for that long in total since the deadline. If a player
 * uses an outage to move late, the following turns get extra time (see `extraTime.ts`).
 */
export class Timeouts {
  private readonly running = new Map<number, Running>();
  /** The `startBy` deadline of each session that has not started yet. */
  private readonly waiting = new Map<number, bigint>();
  private readonly outageMs: number;
  /** Unix second at which the latest outage ended. */
  private servingSince = 0n;
  /** Timestamp of the batch header used in the latest round. */
  private time = 0n;
  /**
   * When the sequencer was last known to be running. Both clocks are recorded, because the monotonic clock stops while
   * the machine is suspended.
   */
  private alive = { monotonic: -Infinity, now: -Infinity };

  /**
   * @param leaf Reads a leaf from the pending state.
   * @param pollMs Polling interval for the batch header, which each round needs.
   */
  constructor(
    private readonly leaf: (index: number) => Leaf | undefined,
    private readonly clock: Pick<Clock, "now" | "monotonic">,
    pollMs: number,
  ) {
    this.outageMs = Math.max(OUTAGE_MS, 3 * pollMs);
  }

  /**
   * @param isRestored True if the leaves were read from a stored state. A running session that is first seen in this way
   * may have had a late turn, so all of its seats count as absent.
   */
  update(changes: readonly Pick<Change, "index" | "after">[], isRestored = false): void {
    for (const { index, after } of changes) {
      if (after?.kind === "Session" && after.phase !== RUNNING) this.waiting.set(index, after.startBy);
      else this.waiting.delete(index);
      if (after?.kind !== "Session" || after.phase !== RUNNING) {
        this.running.delete(index);
        continue;
      }
      const { opening, players, moveSeconds } = after;
      const deadline = hasEnded(after) ? 0n : after.deadline;
      const known = this.running.get(index);
      if (known?.leaf.opening === opening) {
        if (known.deadline !== deadline) known.overdueMs = undefined;
        known.deadline = deadline;
        known.absent = absentAfter(known.absent, known.leaf, after);
        known.leaf = after;
      } else {
        const { callGas } = this.leaf(after.game) as LeafOf<"Game">;
        const grace = BigInt(Math.min(moveSeconds, Number(MAX_GRACE_SECONDS)));
        this.running.set(index, {
          leaf: after,
          absent: isRestored ? allSeats(after) : [],
          callGas,
          grace,
          deadline,
          rejectedAt: 0n,
          overdueMs: undefined,
          left: players,
          isTimedOut: false,
        });
      }
    }
  }

  /** Forgets sessions whose creation was rolled back. */
  truncate(nextLeaf: number): void {
    for (const sessions of [this.running, this.waiting]) {
      for (const index of sessions.keys()) if (index >= nextLeaf) sessions.delete(index);
    }
  }

  /** Records that moves may be unable to arrive. The outage lasts until the next round. */
  suspend(): void {
    this.alive = { monotonic: -Infinity, now: -Infinity };
  }

  /** Records that a reserved move was rejected, which counts as an outage for that session. */
  rejected(session: number): void {
    const running = this.running.get(session);
    if (running !== undefined) running.rejectedAt = this.present();
  }

  /**
   * Returns the last second, on the game clock, in which a session's current turn cannot be lost on time. Returns
   * undefined unless the turn has extra time.
   */
  extraTimeUntil(session: number): bigint | undefined {
    const running = this.running.get(session);
    return running !== undefined && hasExtraTime(running) ? extraTimeUntil(running.leaf) : undefined;
  }

  /**
   * Returns whether a session may be timed out, whoever sends the timeout. Returns false during an outage and its grace
   * period, and while the timeout would cut a turn's extra time short.
   */
  allows(session: number, { movesHalt, queueTime }: Clocks): boolean {
    const running = this.running.get(session);
    if (running === undefined) return true;
    if (this.isInterrupted()) return false;
    if (hasExtraTime(running) && gameTime(movesHalt, queueTime) <= heldUntil(running.leaf)) return false;
    const { rejectedAt, grace, overdueMs = 0 } = running;
    const since = rejectedAt > this.servingSince ? rejectedAt : this.servingSince;
    return queueTime > since + grace || (overdueMs > 1_000 * Number(grace) && !this.isRejecting(running));
  }

  /**
   * Runs one round of timeouts, settlements and refunds. Call this only while the sequencer is accepting moves.
   * Rejected transactions are retried in the next round.
   */
  async round(header: Clocks, submit: (transaction: Transaction) => Promise<SubmissionResult>): Promise<void> {
    this.time = header.time;
    this.countOverdue(header);
    this.serve();
    // An outage may also begin while a round is waiting for a submission's result.
    const send: typeof submit = (transaction) => submit(transaction).finally(() => this.serve());
    await this.timeOutRunning(header, send);
    const stale = [...this.waiting].filter(([, startBy]) => startBy < header.time).slice(0, REFUNDS_IN_ROUND);
    await Promise.all(stale.map(([session]) => send({ kind: "SessionTimeout", session })));
  }

  /** Adds the time since the previous round to the overdue sessions, unless there was an outage in between. */
  private countOverdue({ movesHalt, queueTime }: Clocks): void {
    const now = gameTime(movesHalt, queueTime);
    const elapsed = this.isInterrupted() ? 0 : this.clock.monotonic() - this.alive.monotonic;
    for (const running of this.running.values()) {
      if (running.deadline >= now || this.isRejecting(running)) continue;
      running.overdueMs = running.overdueMs === undefined ? 0 : running.overdueMs + elapsed;
    }
  }

  private isRejecting({ rejectedAt }: Running): boolean {
    return rejectedAt > 0n && 1_000 * Number(this.present() - rejectedAt) <= OUTAGE_MS;
  }

  /** Times out and settles overdue sessions, those of the cheapest games first. */
  private async timeOutRunning(
    header: Clocks,
    submit: (transaction: Transaction) => Promise<SubmissionResult>,
  ): Promise<void> {
    const now = gameTime(header.movesHalt, header.queueTime);
    const due = [...this.running].filter(([session, { isTimedOut, left, deadline }]) => {
      return isTimedOut || (left > 0 && deadline < now && this.allows(session, header));
    });
    due.sort(([, a], [, b]) => a.callGas - b.callGas || Number(a.deadline - b.deadline));
    let gas = 0;
    for (const [session, running] of due) {
      if (gas >= ROUND_GAS) return;
      gas += CALLS * running.callGas;
      if (!running.isTimedOut && "rejected" in (await submit({ kind: "SessionTimeout", session }))) continue;
      const after = this.leaf(session);
      if (after?.kind !== "Session" || (!running.isTimedOut && after.extensions !== 0)) continue;
      if (!running.isTimedOut) running.left -= 1;
      const result = await submit({ kind: "SessionSettle", session });
      running.isTimedOut = "rejected" in result && result.rejected.code !== "RULES_REJECTED";
    }
  }

  /** Records that the sequencer is running, which ends any current outage. */
  private serve(): void {
    if (this.isInterrupted()) this.servingSince = this.present();
    this.alive = { monotonic: this.clock.monotonic(), now: this.clock.now() };
  }

  private isInterrupted(): boolean {
    const { clock, alive } = this;
    return Math.max(clock.monotonic() - alive.monotonic, clock.now() - alive.now) > this.outageMs;
  }

  /**
   * Returns the current time in Unix seconds. The batch header's time is not enough, because the batch may have been
   * opened before an outage.
   */
  private present(): bigint {
    const now = BigInt(Math.floor(this.clock.now() / 1_000));
    return now > this.time ? now : this.time;
  }
}
