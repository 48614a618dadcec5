/** The constants of the `Putt` sample. See `contracts/game/samples/Putt.sol`. */
export const PUTT = { columns: 9, rows: 13, holes: 5, maxStrokes: 8, maxPower: 127, coinPoints: 75 } as const;

/** Each hole's par, which is two more than its number of barriers. Every possible course can be played in par. */
export const PARS = [3, 4, 4, 5, 5] as const;

const TILES = ["grass", "wall", "sand", "water"] as const;
const PHASES = ["aiming", "splashed", "sunk", "missed", "gaveUp"] as const;
const UNITS_PER_TILE = 4_096;
const ROUND_BYTES = 78;
const COLLECTED = 255;

/** A position in tiles, from the top left corner of the course. */
export type Point = readonly [x: number, y: number];
export type PuttView = ReturnType<typeof readPutt>;

/** The move that starts the next hole. */
export const NEXT_HOLE = Uint8Array.of(0);

/**
 * Encodes a shot.
 * @param angle The direction in radians, clockwise from the right.
 * @param power From 0 to 1.
 */
export const shotOf = (angle: number, power: number): Uint8Array =>
  Uint8Array.from([Math.cos(angle), Math.sin(angle)], (part) => Math.trunc(part * power * PUTT.maxPower));

/** Returns the strokes of a finished hole. A missed hole counts one more than the limit, as it does in the score. */
export function strokesOfHole({ phase, strokes }: Pick<PuttView, "phase" | "strokes">): number | undefined {
  if (phase === "sunk") return strokes;
  return phase === "missed" ? PUTT.maxStrokes + 1 : undefined;
}

/** Decodes a state of `Putt`. Holes count from 0, and `path` has the ball's position after each tick of the last shot. */
export function readPutt(state: Uint8Array) {
  const bytes = new DataView(state.buffer, state.byteOffset, state.length);
  const pointAt = (at: number): Point => [
    bytes.getUint16(at) / UNITS_PER_TILE,
    bytes.getUint16(at + 2) / UNITS_PER_TILE,
  ];
  const centerOf = (tile: number): Point => [(tile % PUTT.columns) + 0.5, Math.floor(tile / PUTT.columns) + 0.5];
  const kindOf = (tile: number) => TILES[(bytes.getUint8(63 - (tile >> 2)) >> (2 * (tile & 3))) & 3];
  return {
    tiles: Array.from({ length: PUTT.columns * PUTT.rows }, (_, tile) => kindOf(tile)),
    hole: bytes.getUint8(64),
    phase: PHASES[bytes.getUint8(65)],
    strokes: bytes.getUint8(66),
    moves: bytes.getUint8(67),
    points: bytes.getUint16(68),
    ball: pointAt(70),
    cup: centerOf(bytes.getUint8(74)),
    coins: [...state.subarray(75, ROUND_BYTES)].filter((tile) => tile !== COLLECTED).map(centerOf),
    path: Array.from({ length: (state.length - ROUND_BYTES) / 4 }, (_, tick) => pointAt(ROUND_BYTES + 4 * tick)),
  };
}
