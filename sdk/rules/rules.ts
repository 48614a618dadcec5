import type { Outcome } from "../../protocol/game/gameAnswer";

/** Sum of the gas that calls use, failed ones included. */
export interface GasMeter {
  used: bigint;
}

/**
 * A game's rules, with the answers that `GameCall` would give on chain. An answer is undefined if the rules revert, run
 * out of gas, break a limit, or return anything but the exact encoding.
 */
export interface Rules {
  start(setup: Uint8Array, players: bigint, meter?: GasMeter): Promise<Uint8Array | undefined>;
  /** @param items One id per player; 0 for none. */
  startWithItems(setup: Uint8Array, items: readonly bigint[], meter?: GasMeter): Promise<Uint8Array | undefined>;
  play(state: Uint8Array, player: bigint, move: Uint8Array, meter?: GasMeter): Promise<Uint8Array | undefined>;
  /** Returns the player who has the turn, or `ANYONE` if more than one player may move. */
  turn(state: Uint8Array): Promise<bigint | undefined>;
  expire(state: Uint8Array, meter?: GasMeter): Promise<Uint8Array | undefined>;
  outcome(state: Uint8Array, players: bigint, meter?: GasMeter): Promise<Outcome | undefined>;
}

/** Answer of `turn` if more than one player may move. */
export const ANYONE = (1n << 256n) - 1n;
