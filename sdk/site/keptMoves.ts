import { isEncodableMove } from "../../protocol/game/gameCall";
import type { Move } from "../board/host";

/** Nonces below a settled one whose moves stay. */
const KEPT_NONCES = 64;
/** Hex digits of a commitment. */
const HASH_DIGITS = 64;

/** A stored move with its seat's nonce. The sequencer decides which of the moves for one nonce counts. */
export interface Kept extends Move {
  readonly nonce: number;
  /** True once the player has moved anew at this nonce or before: it is not sent again. */
  readonly isReplaced?: boolean;
}

/**
 * Parses a seat's stored moves. Version 1.0.0 could store a move that was too long to encode. Such a move was never
 * signed, so it is dropped, and the player can move again.
 */
export function parseKept(stored: string | undefined): readonly Kept[] {
  return (JSON.parse(stored ?? "[]") as Kept[]).filter(({ move }) => isEncodableMove(move));
}

/** Adds a move. @param settled A nonce that the sequencer cannot take back; nothing from it on is dropped. */
export function withMove(kept: readonly Kept[], move: Kept, settled: number): readonly Kept[] {
  const from = Math.min(settled - KEPT_NONCES, notedBefore(kept, settled).at(-1)?.nonce ?? Infinity);
  const earlier = kept.filter(({ nonce }) => nonce >= from);
  return [...earlier.map((each) => (each.nonce < move.nonce ? each : { ...each, isReplaced: true })), move];
}

/** Returns the note that holds at a nonce. Of several for one move, that whose commitment is in the state; else the last. */
export function noteAfter(kept: readonly Kept[], nonce: number, state: string): string | null {
  const noted = notedBefore(kept, nonce);
  const last = noted.filter((each) => each.nonce === noted.at(-1)?.nonce);
  const isShown = ({ move }: Kept): boolean =>
    move.length > HASH_DIGITS && state.includes(move.slice(-HASH_DIGITS).toLowerCase());
  return (last.find(isShown) ?? last.at(-1))?.note ?? null;
}

const notedBefore = (kept: readonly Kept[], nonce: number): readonly Kept[] =>
  kept.filter((each) => each.nonce < nonce && each.note !== undefined).sort((a, b) => a.nonce - b.nonce);
