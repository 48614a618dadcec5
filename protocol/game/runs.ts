import { bytesToHex, hexToBytes } from "../hex";

// A run is one attempt at a single-player game. Its input log lists its moves, each preceded by a byte with its length.

/** The limits on one run: the size of its log, the gas of all calls to the rules together, and its score. */
export const RUN_LIMITS = { logBytes: 8_192, gas: 50_000_000, score: 999_999_999 } as const;

/** Encodes moves of at most 255 bytes each as an input log, in 0x-prefixed hex. */
export const encodeLog = (moves: readonly Uint8Array[]): string =>
  bytesToHex(Uint8Array.from(moves.flatMap((move) => [move.length, ...move])));

/** Returns the moves of an input log, or undefined if it ends in the middle of a move. */
export function decodeLog(log: string): Uint8Array[] | undefined {
  const bytes = hexToBytes(log);
  const moves = [] as Uint8Array[];
  let at = 0;
  while (at < bytes.length) {
    const end = at + 1 + (bytes[at] ?? 0);
    moves.push(bytes.subarray(at + 1, end));
    at = end;
  }
  return at === bytes.length ? moves : undefined;
}
