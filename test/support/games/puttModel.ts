import { getBytes, solidityPackedKeccak256 } from "ethers";
import { PUTT } from "../../../sdk/games/putt";

// A model of `Putt.sol`. It is fast enough to play every hole that the rules can generate.

const { columns, rows } = PUTT;
const TILE = 4_096;
const WALL = 1;
const SAND = 2;
const WATER = 3;
const BALL_RADIUS = 800;
const CUP_RADIUS = 1_600;
const COIN_RADIUS = 2_000;
const SINK_SPEED = 1_100;
const REST_SPEED = 70;
const MAX_TICKS = 120;

/** A position in 4,096ths of a tile, or the two signed bytes of a shot. */
export type Vector = readonly [x: number, y: number];

/** The columns in which a tee or a cup can be. */
export const COLUMNS = [1, 2, 3, 4, 5, 6, 7] as const;

export const teeAt = (column: number): Vector => [(column + 0.5) * TILE, 11.5 * TILE];
export const cupAt = (column: number): Vector => [(column + 0.5) * TILE, 1.5 * TILE];
export const inTiles = ([x, y]: Vector): Vector => [x / TILE, y / TILE];

const barriersOf = (hole: number): number => Math.floor((hole + 3) / 2);
const gapOf = (hole: number): number => (hole < 3 ? 4 : 3);

/** Returns the number of values that matter in each of a hole's first five dice, which place its barriers and sand. */
function sidesOf(hole: number): readonly number[] {
  const barriers = [0, 1, 2].map((at) => (at < barriersOf(hole) ? columns + 1 - gapOf(hole) : 1));
  return hole === 0 ? [...barriers, 1, 1] : [...barriers, 2, columns - 1];
}

/** Returns the kind of each tile, row by row. */
function courseOf(hole: number, dice: ArrayLike<number>): Uint8Array {
  const rolls = sidesOf(hole).map((sides, at) => (dice[at] ?? 0) % sides);
  const course = new Uint8Array(columns * rows);
  for (const [at, left] of rolls.slice(0, barriersOf(hole)).entries()) {
    const start = columns * (at === 0 ? 6 : 6 * at - 3);
    course.fill(at === 0 && (hole === 2 || hole === 4) ? WATER : WALL, start, start + columns);
    course.fill(0, start + left, start + left + gapOf(hole));
  }
  if (hole === 0) return course;
  const [half = 0, left = 0] = rolls.slice(3);
  for (const row of [4 + 3 * half, 5 + 3 * half]) {
    const start = row * columns + left;
    course.fill(SAND, start, start + 2);
  }
  return course;
}

/** Returns every arrangement of barriers and sand that a hole can have. */
export function allCourses(hole: number): readonly Uint8Array[] {
  let rolls: number[][] = [[]];
  for (const sides of sidesOf(hole)) {
    rolls = rolls.flatMap((earlier) => Array.from({ length: sides }, (_, side) => [...earlier, side]));
  }
  return rolls.map((dice) => courseOf(hole, dice));
}

/** Returns one hole of the game that starts from `setup`. */
export function holeOf(setup: Uint8Array, hole: number) {
  const seed = solidityPackedKeccak256(["bytes"], [setup]);
  const dice = getBytes(solidityPackedKeccak256(["bytes32", "uint8"], [seed, hole]));
  const columnOf = (at: number): number => 1 + ((dice[at] ?? 0) % COLUMNS.length);
  const coins = [2, 5, 8].map((row, at): Vector => [(columnOf(5 + at) + 0.5) * TILE, (row + 0.5) * TILE]);
  return { course: courseOf(hole, dice), coins, cup: cupAt(columnOf(8)), tee: teeAt(columnOf(9)) };
}

function kindAt(course: Uint8Array, x: number, y: number): number | undefined {
  const isInside = x >= 0 && y >= 0 && x < columns * TILE && y < rows * TILE;
  return isInside ? course[(y >> 12) * columns + (x >> 12)] : WALL;
}

const isWithin = (x: number, y: number, radius: number): boolean => x * x + y * y <= radius * radius;

/** Returns true if a ball that takes this path collects the coin. */
export const collects = (path: readonly Vector[], coin: Vector): boolean =>
  path.some(([x, y]) => isWithin(x - coin[0], y - coin[1], COIN_RADIUS));

/**
 * Plays a shot, and returns where the ball stops. Without `cup`, the ball rolls as if the course had none.
 * @param path Receives the ball's position after each tick.
 */
export function roll(
  course: Uint8Array,
  ball: Vector,
  shot: Vector,
  cup?: Vector,
  path?: Vector[],
): Vector | "sunk" | "splashed" {
  let x = ball[0] | 0;
  let y = ball[1] | 0;
  let dx = (16 * shot[0]) | 0;
  let dy = (16 * shot[1]) | 0;
  for (let tick = 0; tick < MAX_TICKS; tick++) {
    if (kindAt(course, x + dx + (dx < 0 ? -BALL_RADIUS : BALL_RADIUS), y) === WALL) dx = ((-dx * 7) / 8) | 0;
    else x += dx;
    if (kindAt(course, x, y + dy + (dy < 0 ? -BALL_RADIUS : BALL_RADIUS)) === WALL) dy = ((-dy * 7) / 8) | 0;
    else y += dy;
    path?.push([x, y]);
    const kind = kindAt(course, x, y);
    if (kind === WATER) return "splashed";
    const kept = kind === SAND ? 860 : 972;
    dx = ((dx * kept) / 1_000) | 0;
    dy = ((dy * kept) / 1_000) | 0;
    if (cup && isWithin(x - cup[0], y - cup[1], CUP_RADIUS) && isWithin(dx, dy, SINK_SPEED)) return "sunk";
    if (isWithin(dx, dy, REST_SPEED)) break;
  }
  return [x, y];
}

/** Encodes a shot as `shotOf` does. */
export const vectorOf = (angle: number, power: number): Vector => [
  Math.trunc(Math.cos(angle) * power * PUTT.maxPower),
  Math.trunc(Math.sin(angle) * power * PUTT.maxPower),
];

/** The upward shots that the search tries. They are 8 degrees apart, which a player can reach with the arrow keys. */
const FAN = [0.7, 0.42, 0.22].flatMap((power) =>
  Array.from({ length: 21 }, (_, at) => vectorOf(((-170 + 8 * at) * Math.PI) / 180, power)),
);

/** The three rows at the top have the cup and no obstacles. */
const isOnGreen = ([, y]: Vector): boolean => y < 3 * TILE - BALL_RADIUS;

/** Finds at most `strokes` shots that bring the ball to the green, trying those that get furthest first. */
export function approach(course: Uint8Array, ball: Vector, strokes: number): readonly Vector[] | undefined {
  const tried: { readonly shot: Vector; readonly end: Vector }[] = [];
  for (const shot of FAN) {
    const end = roll(course, ball, shot);
    if (typeof end === "string") continue;
    if (isOnGreen(end)) return [shot];
    tried.push({ shot, end });
  }
  if (strokes === 1) return undefined;
  for (const { shot, end } of tried.sort((one, other) => one.end[1] - other.end[1])) {
    const rest = approach(course, end, strokes - 1);
    if (rest !== undefined) return [shot, ...rest];
  }
  return undefined;
}

/** Returns the shot that rolls a ball on the green straight to the cup, and a little beyond. */
export function puttAt(ball: Vector, cup: Vector): Vector {
  const [x, y] = inTiles([cup[0] - ball[0], cup[1] - ball[1]]);
  return vectorOf(Math.atan2(y, x), (Math.hypot(x, y) + 3) / 18);
}

export type Hole = ReturnType<typeof holeOf>;

/** Returns the next shot of a player who finishes a hole within `strokesLeft`. */
export function skilledShot({ course, cup }: Hole, ball: Vector, strokesLeft: number): Vector {
  const putt = puttAt(ball, cup);
  return roll(course, ball, putt, cup) === "sunk" ? putt : (approach(course, ball, strokesLeft - 1)?.[0] ?? putt);
}
