import type { PastState } from "../../../../../sdk/board/localTable";
import { ANYONE } from "../../../../../sdk/rules/rules";

/**
 * Returns the indexes of the states at which a replay stops, beginning with 0. Moves that the players make at the same
 * time, such as their commitments in one round, form a single step. Any other move is a step of its own.
 */
export function stepsOf(history: readonly Pick<PastState, "seat" | "turn">[]): readonly number[] {
  const steps: number[] = [];
  /** The seats that have moved in the current step, if it is a simultaneous one. */
  let movers: number[] = [];
  for (const [at, { seat }] of history.entries()) {
    if (seat !== undefined && movers.length > 0 && !movers.includes(seat)) {
      movers.push(seat);
      steps.pop();
    } else movers = seat !== undefined && history[at - 1]?.turn === ANYONE ? [seat] : [];
    steps.push(at);
  }
  return steps;
}
