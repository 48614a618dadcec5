import type { ChannelState } from "../../../protocol/game/channel";
import { bytesToHex, hexToBytes } from "../../../protocol/hex";
import { roundResult } from "../../../protocol/game/roundResult";
import type { SdkErrorCode } from "../../errors";
import type { Rules } from "../../rules/rules";
import { NO_ROUND } from "../participant";
import type { Step } from "../step";

export type Advance =
  | { readonly ok: true; readonly state: ChannelState }
  | { readonly ok: false; readonly code: SdkErrorCode };

function rejected(code: SdkErrorCode): Advance {
  return { ok: false, code };
}

/**
 * Returns the version of the state after a step. A `void` step adds 2, so that it skips the version of the proposed
 * state that it supersedes.
 */
export function nextVersion(state: ChannelState, step: Step): bigint {
  return state.version + (step.kind === "void" ? 2n : 1n);
}

/**
 * Computes the state that results from a step, or returns an error code if the step is invalid. Every participant runs
 * this computation independently.
 */
export async function advance(rules: Rules, state: ChannelState, step: Step): Promise<Advance> {
  const version = nextVersion(state, step);
  const players = BigInt(state.balances.length);
  if (step.kind === "void") return { ok: true, state: { ...state, version } };
  if (step.kind === "begin") {
    if (state.gameState !== NO_ROUND) return rejected("ROUND_RUNS");
    if (state.balances.some((balance) => balance < step.stake)) return rejected("STAKE_TOO_HIGH");
    const first = await rules.start(hexToBytes(step.setup), players);
    if (first === undefined) return rejected("BAD_SETUP");
    return { ok: true, state: { ...state, version, stake: step.stake, gameState: bytesToHex(first) } };
  }
  if (state.gameState === NO_ROUND) return rejected("NO_ROUND");
  const current = hexToBytes(state.gameState);
  if (step.kind === "move") {
    const next = await rules.play(current, BigInt(step.player), hexToBytes(step.move));
    if (next === undefined) return rejected("ILLEGAL_MOVE");
    // As in the contract, a state without a valid outcome means that the round has ended.
    const before = await rules.outcome(current, players);
    if (before === undefined || before.over) return rejected("ROUND_OVER");
    return { ok: true, state: { ...state, version, gameState: bytesToHex(next) } };
  }
  const outcome = await rules.outcome(current, players);
  // As in the contract, every player keeps their wager if there is no valid outcome.
  if (outcome !== undefined && !outcome.over) return rejected("NOT_OVER");
  const balances = outcome === undefined ? state.balances : roundResult(state.balances, state.stake, outcome.shareBps);
  return { ok: true, state: { ...state, version, stake: 0n, balances, gameState: NO_ROUND } };
}
