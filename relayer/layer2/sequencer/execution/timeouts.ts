import { RUNNING, type Leaf, type LeafOf } from "../../../../protocol/layer2/ledger/leaves";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import type { Change } from "./draft";
import type { SubmissionResult } from "../intake/intake";

/** Pause between two rounds. */
export const ROUND_MS = 1_000;
/** Gas of rules after which a round ends: nobody's quota pays for it, so it gets a small part of layer 1's clock. */
const ROUND_GAS = 2_000_000;
/** A time-out calls the rules twice, and the settlement once. */
const CALLS = 3;

interface Running {
  readonly opening: bigint;
  readonly callGas: number;
  /** Last second for a move, on the game clock. */
  deadline: bigint;
  /** Time-outs that it still gets: one for each player, since rules may go on after any number of them. */
  left: number;
  /** True from a time-out until the rules have said whether it ended the game. */
  isTimedOut: boolean;
}

/** Times out and settles sessions whose deadline has passed, so that a winner is paid without doing anything. */
export class Timeouts {
  private readonly running = new Map<number, Running>();

  /** @param leaf Reads the pending state. */
  constructor(private readonly leaf: (index: number) => Leaf | undefined) {}

  update(changes: readonly Pick<Change, "index" | "after">[]): void {
    for (const { index, after } of changes) {
      if (after?.kind !== "Session" || after.phase !== RUNNING) {
        this.running.delete(index);
        continue;
      }
      const { opening, players, endsBy } = after;
      const deadline = after.deadline < endsBy ? after.deadline : endsBy;
      const known = this.running.get(index);
      if (known?.opening === opening) known.deadline = deadline;
      else {
        const { callGas } = this.leaf(after.game) as LeafOf<"Game">;
        this.running.set(index, { opening, callGas, deadline, left: players, isTimedOut: false });
      }
    }
  }

  /** Forgets sessions whose creation was rolled back. */
  truncate(nextLeaf: number): void {
    for (const index of this.running.keys()) if (index >= nextLeaf) this.running.delete(index);
  }

  /**
   * Ends sessions that are overdue, those of the cheapest games first. The next round repeats what was refused.
   * @param now The game clock up to which the queue is known.
   */
  async round(now: bigint, submit: (transaction: Transaction) => Promise<SubmissionResult>): Promise<void> {
    const due: (readonly [number, Running])[] = [];
    for (const [session, running] of this.running) {
      if (running.isTimedOut || (running.left > 0 && running.deadline < now)) due.push([session, running]);
    }
    due.sort(([, a], [, b]) => a.callGas - b.callGas || Number(a.deadline - b.deadline));
    let gas = 0;
    for (const [session, running] of due) {
      if (gas >= ROUND_GAS) return;
      gas += CALLS * running.callGas;
      if (!running.isTimedOut) {
        if ("refused" in (await submit({ kind: "SessionTimeout", session }))) continue;
        running.left -= 1;
      }
      if (!this.running.has(session)) continue;
      const result = await submit({ kind: "SessionSettle", session });
      running.isTimedOut = "refused" in result && result.refused.code !== "RULES_REFUSED";
    }
  }
}
