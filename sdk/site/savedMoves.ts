import { isEncodableMove } from "../../protocol/game/gameCall";
import type { Move } from "../board/host";

/** Nonces below a settled one whose moves stay. */
const RETAINED_NONCES = 64;
/** Hex digits of a commitment. */
const HASH_DIGITS = 64;

/** A stored move with its seat's nonce. The sequencer decides which of the moves for one nonce counts. */
export interface SavedMove extends Move {
  readonly nonce: number;
  /** True once the player has moved anew at this nonce or before: it is not sent again. */
  readonly isReplaced?: boolean;
}

/**
 * Parses a seat's stored moves. Version 1.0.0 could store a move that was too long to encode. Such a move was never
 * signed, so it is dropped, and the player can move again.
 */
export function parseSavedMoves(stored: string | undefined): readonly SavedMove[] {
  return (JSON.parse(stored ?? "[]") as SavedMove[]).filter(({ move }) => isEncodableMove(move));
}

/** Adds a move. @param settled A nonce that the sequencer cannot take back; nothing from it on is dropped. */
export function withMove(saved: readonly SavedMove[], move: SavedMove, settled: number): readonly SavedMove[] {
  const from = Math.min(settled - RETAINED_NONCES, notedBefore(saved, settled).at(-1)?.nonce ?? Infinity);
  const earlier = saved.filter(({ nonce }) => nonce >= from);
  return [...earlier.map((each) => (each.nonce < move.nonce ? each : { ...each, isReplaced: true })), move];
}

/** Returns the note that holds at a nonce. Of several for one move, that whose commitment is in the state; else the last. */
export function noteAfter(saved: readonly SavedMove[], nonce: number, state: string): string | null {
  const noted = notedBefore(saved, nonce);
  const last = noted.filter((each) => each.nonce === noted.at(-1)?.nonce);
  const isShown = ({ move }: SavedMove): boolean =>
    move.length > HASH_DIGITS && state.includes(move.slice(-HASH_DIGITS).toLowerCase());
  return (last.find(isShown) ?? last.at(-1))?.note ?? null;
}

const notedBefore = (saved: readonly SavedMove[], nonce: number): readonly SavedMove[] =>
  saved.filter((each) => each.nonce < nonce && each.note !== undefined).sort((a, b) => a.nonce - b.nonce);
