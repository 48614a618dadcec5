import { versionOf } from "../../../protocol/storedVersion";
import type { Move } from "../../board/host";
import { requireKnownVersion } from "../../store/knownVersion";

/** The number of nonces before the last settled nonce for which saved moves are retained. */
const RETAINED_NONCES = 64;
/** The length of a commitment, in hex digits. */
const HASH_DIGITS = 64;

/**
 * A stored move with the seat nonce that it was made for. If several moves were signed with the same nonce, the
 * sequencer decides which of them is executed.
 */
export interface SavedMove extends Move {
  readonly nonce: number;
  /** True once the player has made a new move with this nonce or an earlier one. A replaced move is not sent again. */
  readonly isReplaced?: boolean;
  /** True if the move is a resignation. The same empty move can also be a pass. */
  readonly resigns?: true | undefined;
}

/**
 * Parses a seat's stored moves.
 * @throws `DATA_TOO_NEW` if a newer SDK stored them.
 */
export function parseSavedMoves(stored: string | undefined): readonly SavedMove[] {
  const moves = JSON.parse(stored ?? "[]") as readonly SavedMove[];
  requireKnownVersion("the list of saved moves", versionOf(moves));
  return moves;
}

/**
 * Returns the saved moves with a new move added, and prunes old ones.
 * @param settled A nonce that the sequencer can no longer roll back. Moves with this nonce or a later one are never
 * pruned.
 */
export function withMove(saved: readonly SavedMove[], move: SavedMove, settled: number): readonly SavedMove[] {
  const from = Math.min(settled - RETAINED_NONCES, notedBefore(saved, settled).at(-1)?.nonce ?? Infinity);
  const earlier = saved.filter(({ nonce }) => nonce >= from);
  return [...earlier.map((each) => (each.nonce < move.nonce ? each : { ...each, isReplaced: true })), move];
}

/**
 * Returns the player's note (the seat's private data) that applies at a nonce, which is the note of the latest earlier
 * move that has one. If several moves were saved with that move's nonce, it picks the one whose commitment appears in
 * the game state, or else the last one.
 */
export function noteAfter(saved: readonly SavedMove[], nonce: number, state: string): string | null {
  const noted = notedBefore(saved, nonce);
  const last = noted.filter((each) => each.nonce === noted.at(-1)?.nonce);
  const isShown = ({ move }: SavedMove): boolean =>
    move.length > HASH_DIGITS && state.includes(move.slice(-HASH_DIGITS).toLowerCase());
  return (last.find(isShown) ?? last.at(-1))?.note ?? null;
}

const notedBefore = (saved: readonly SavedMove[], nonce: number): readonly SavedMove[] =>
  saved.filter((each) => each.nonce < nonce && each.note !== undefined).sort((a, b) => a.nonce - b.nonce);
