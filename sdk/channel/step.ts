import type { ChannelState } from "../../protocol/game/channel";

/** Stake and options of a round. */
export interface RoundTerms {
  /** Stake of each player, in units of the channel's token. */
  readonly stake: bigint;
  /** Options of the game, 0x hex. */
  readonly setup: string;
}

/**
 * A transition between states: a round begins, a player moves, or a finished round is paid out. A `void` step takes the
 * place of a proposed state to which a participant no longer consents, and changes nothing but the version.
 */
export type Step =
  | { readonly kind: "begin"; readonly stake: bigint; readonly setup: string }
  | { readonly kind: "move"; readonly player: number; readonly move: string }
  | { readonly kind: "settle" }
  | { readonly kind: "void" };

/** A proposed state with the signatures collected so far, by participant. */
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
