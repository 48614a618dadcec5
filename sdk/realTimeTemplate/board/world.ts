/** The world and the inputs, as `contracts/MyGame.sol` encodes them. */

export const TICKS_PER_SECOND = 30;
export const MATCH_TICKS = 900;
/** The number of tiles in a row or column. */
export const SIDE = 11;
/** The width of a tile, in the units of a position. */
export const TILE = 20;
/** The distance that a player runs in one tick. */
export const STEP = 3;

export const LEFT = 1;
export const RIGHT = 2;
export const UP = 4;
export const DOWN = 8;

const TILES_OFFSET = 9;
const POSITIONS_OFFSET = TILES_OFFSET + SIDE * SIDE;

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface World {
  readonly ticks: number;
  /** The tick in which a player last reached the bucket, or 0. */
  readonly splashTick: number;
  readonly bucket: Point;
  /** The seat that owns each tile, row by row, or -1 for an unpainted tile. */
  readonly owners: readonly number[];
  readonly players: readonly Point[];
}

export function readWorld(bytes: Uint8Array): World {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const players: Point[] = [];
  for (let offset = POSITIONS_OFFSET; offset < bytes.length; offset += 2) {
    players.push({ x: view.getUint8(offset), y: view.getUint8(offset + 1) });
  }
  return {
    ticks: view.getUint16(0),
    splashTick: view.getUint16(2),
    bucket: centerOf(view.getUint8(4)),
    owners: Array.from(bytes.subarray(TILES_OFFSET, POSITIONS_OFFSET), (color) => color - 1),
    players,
  };
}

export function centerOf(tile: number): Point {
  return { x: ((tile % SIDE) + 0.5) * TILE, y: (Math.floor(tile / SIDE) + 0.5) * TILE };
}

export function distanceBetween(from: Point, to: Point): number {
  return Math.hypot(to.x - from.x, to.y - from.y);
}

/** Returns the number of tiles that each seat owns. */
export function scoresOf({ owners, players }: World): number[] {
  return players.map((_, seat) => owners.filter((owner) => owner === seat).length);
}

/** Returns the input for the one of eight directions that leads from one point toward another. */
export function directionTo(from: Point, to: Point): number {
  const threshold = 0.4 * distanceBetween(from, to);
  let input = 0;
  if (from.x - to.x > threshold) input |= LEFT;
  if (to.x - from.x > threshold) input |= RIGHT;
  if (from.y - to.y > threshold) input |= UP;
  if (to.y - from.y > threshold) input |= DOWN;
  return input;
}
