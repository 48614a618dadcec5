import type { Outcome } from "../../protocol/game/gameCall";

/** Accumulates the gas that calls to the rules use. Pass the same object to several calls to get their total. */
export interface GasMeter {
  /** The gas used so far, including that of failed calls. */
  used: bigint;
}

/**
 * A game's rules, running off chain. The methods mirror the `IGame` interface and give the same results as the
 * `GameCall` library does on chain. Create an instance with `RuleBook.rulesAt` or `rulesOfCode`.
 *
 * States, setups and moves use the game's own encoding, and players are numbered from 0. A method resolves to
 * `undefined` if the rules revert, run out of gas, exceed a size limit, or return anything but the exact ABI encoding.
 */
export interface Rules {
  /**
   * Returns the initial state, or `undefined` if the game does not support this setup or number of players.
   *
   * @param setup Game-specific options. Pass an empty array for the game's defaults.
   */
  start(setup: Uint8Array, players: bigint, meter?: GasMeter): Promise<Uint8Array | undefined>;
  /**
   * Returns the initial state of a game in which players bring items. The rules must implement `IGameItems`.
   *
   * @param items One item ID per player, or 0 for a player without an item.
   */
  startWithItems(setup: Uint8Array, items: readonly bigint[], meter?: GasMeter): Promise<Uint8Array | undefined>;
  /** Returns the state after a move, or `undefined` if the move is illegal or out of turn, or the game is over. */
  play(state: Uint8Array, player: bigint, move: Uint8Array, meter?: GasMeter): Promise<Uint8Array | undefined>;
  /** Returns the player whose turn it is, or `ANYONE` if several may move. It is meaningless once the game is over. */
  turn(state: Uint8Array): Promise<bigint | undefined>;
  /** Returns the state that results when the deadline for a move passes without one. */
  expire(state: Uint8Array, meter?: GasMeter): Promise<Uint8Array | undefined>;
  /**
   * Returns whether the game is over and, if so, each player's share of the pot.
   *
   * @param players The number of players. The rules must return exactly one share for each.
   */
  outcome(state: Uint8Array, players: bigint, meter?: GasMeter): Promise<Outcome | undefined>;
  /** Returns true if the rules declare a real-time game with `ILiveGame.isLive`. Its table's state is not a position. */
  isLive(): Promise<boolean>;
}

/** The value that `Rules.turn` returns if more than one player may move. It equals `type(uint256).max`. */
export const ANYONE = (1n << 256n) - 1n;
