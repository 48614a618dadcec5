import { RUNNING, type Leaf, type LeafOf } from "../../../../protocol/layer2/ledger/leaves";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { gameTime } from "../../../../protocol/layer2/transition/gameClock";
import { PROMPT_SECONDS, hasEnded } from "../../../../protocol/layer2/transition/turns";
import type { Clock } from "../../../../runtime/ports";
import type { SubmissionResult } from "./intake";
import type { Change } from "../execution/draft";
import type { BatchHeader } from "../execution/engine";

/** Pause between two rounds. */
export const ROUND_MS = 1_000;
/** Gas of rules after which a round ends: nobody's quota pays for it, so it gets a small part of layer 1's clock. */
const ROUND_GAS = 2_000_000;
/** A time-out calls the rules twice, and the settlement once. */
const CALLS = 3;
/** Sessions that never started whose stakes a round returns. */
const REFUNDS_IN_ROUND = 32;
/** Least time without a round that counts as an outage. */
const OUTAGE_MS = 10_000;
/** Longest wait after an outage. A time-out of a deadline within the outage is then late, and gives the turn again. */
const MAX_GRACE_SECONDS = PROMPT_SECONDS + 60n;

type Clocks = Pick<BatchHeader, "time" | "queueTime" | "movesHalt">;

interface Running {
  readonly opening: bigint;
  readonly callGas: number;
  /** Time to move that its players get after an outage. */
  readonly grace: bigint;
  /** Last second for a move, on the game clock. */
  deadline: bigint;
  /** Last Unix second in which one of its reserved moves was refused. */
  rejectedAt: bigint;
  /** Time-outs that it still gets: one for each player, since rules may go on after any number of them. */
  left: number;
  /** True from a time-out until the rules have said whether it ended the game. */
  isTimedOut: boolean;
}

/**
 * Ends sessions that are overdue or never started, so that players are paid without doing anything. After an outage,
 * however short, it gives them time to move first.
 */
export class Timeouts {
  private readonly running = new Map<number, Running>();
  /** `startBy` of the sessions that wait. */
  private readonly waiting = new Map<number, bigint>();
  private readonly outageMs: number;
  /** Unix second at which the latest outage ended. */
  private servingSince = 0n;
  /** Time of the latest header that a round had. */
  private time = 0n;
  /** Last sign of life, by both clocks: the monotonic one stands still while a machine is suspended. */
  private alive = { monotonic: -Infinity, now: -Infinity };

  /** @param leaf Reads the pending state. @param pollMs A round needs a batch's header, which is read this often. */
  constructor(
    private readonly leaf: (index: number) => Leaf | undefined,
    private readonly clock: Pick<Clock, "now" | "monotonic">,
    pollMs: number,
  ) {
    this.outageMs = Math.max(OUTAGE_MS, 3 * pollMs);
  }

  update(changes: readonly Pick<Change, "index" | "after">[]): void {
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
      if (known?.opening === opening) known.deadline = deadline;
      else {
        const { callGas } = this.leaf(after.game) as LeafOf<"Game">;
        const grace = BigInt(Math.min(moveSeconds, Number(MAX_GRACE_SECONDS)));
        this.running.set(index, {
          opening,
          callGas,
          grace,
          deadline,
          rejectedAt: 0n,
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

  /** Notes that a reserved move was refused: for its session that is an outage. */
  rejected(session: number): void {
    const running = this.running.get(session);
    if (running !== undefined) running.rejectedAt = this.present();
  }

  /** False while the players of a session have time to move after an outage: no time-out is taken from anyone. */
  allows(session: number, { queueTime }: Clocks): boolean {
    const running = this.running.get(session);
    if (running === undefined) return true;
    const since = running.rejectedAt > this.servingSince ? running.rejectedAt : this.servingSince;
    return !this.isInterrupted() && queueTime > since + running.grace;
  }

  /** Runs a round; call it only while moves are taken. The next round repeats what was refused. */
  async round(header: Clocks, submit: (transaction: Transaction) => Promise<SubmissionResult>): Promise<void> {
    this.time = header.time;
    this.serve();
    // An outage may also begin while a round waits for an answer.
    const send: typeof submit = (transaction) => submit(transaction).finally(() => this.serve());
    await this.timeOutRunning(header, send);
    const stale = [...this.waiting].filter(([, startBy]) => startBy < header.time).slice(0, REFUNDS_IN_ROUND);
    await Promise.all(stale.map(([session]) => send({ kind: "SessionTimeout", session })));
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

  /** Notes that the sequencer works, which ends an outage. */
  private serve(): void {
    if (this.isInterrupted()) this.servingSince = this.present();
    this.alive = { monotonic: this.clock.monotonic(), now: this.clock.now() };
  }

  private isInterrupted(): boolean {
    const { clock, alive } = this;
    return Math.max(clock.monotonic() - alive.monotonic, clock.now() - alive.now) > this.outageMs;
  }

  /** Unix seconds. A header alone cannot tell them: its batch may have been open since before an outage. */
  private present(): bigint {
    const now = BigInt(Math.floor(this.clock.now() / 1_000));
    return now > this.time ? now : this.time;
  }
}
