import type { ChannelState } from "../../protocol/game/channel";

/** The wager and game options of a round. */
export interface RoundTerms {
  /** Each player's wager, in the smallest unit of the channel's token. */
  readonly stake: bigint;
  /** The game's options, as 0x-prefixed hex. */
  readonly setup: string;
}

/**
 * A transition from one channel state to the next:
 * - `begin` starts a round.
 * - `move` applies a player's move.
 * - `settle` applies the outcome of a finished round to the balances.
 * - `void` supersedes a proposed state that a participant no longer consents to. It changes only the version.
 */
export type Step =
  | { readonly kind: "begin"; readonly stake: bigint; readonly setup: string }
  | { readonly kind: "move"; readonly player: number; readonly move: string }
  | { readonly kind: "settle" }
  | { readonly kind: "void" };

/** A proposed state, with the signatures collected so far in player order. */
export interface Proposal {
  readonly proposer: number;
  readonly step: Step;
  readonly state: ChannelState;
  readonly signatures: readonly (string | null)[];
}

export function isSameStep(one: Step, other: Step): boolean {
  switch (one.kind) {
    case "begin":
      return other.kind === "begin" && one.stake === other.stake && one.setup === other.setup;
    case "move":
      return other.kind === "move" && one.player === other.player && one.move === other.move;
    case "settle":
    case "void":
      return other.kind === one.kind;
  }
}

export function isSameTerms(one: RoundTerms, other: RoundTerms): boolean {
  return one.stake === other.stake && one.setup === other.setup;
}
