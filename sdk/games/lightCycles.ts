/** The constants of the `LightCycles` sample. See `contracts/game/samples/LightCycles.sol`. */
export const LIGHT_CYCLES = {
  /** The arena's width and height, in cells. */
  size: 28,
  /** The ticks between two steps. In a step, every cycle moves one cell. */
  stepTicks: 4,
  /** The ticks for which the result of a round stays in view. */
  resultTicks: 50,
  shrinkStart: 60,
  shrinkSteps: 10,
  gapPeriod: 16,
  gapCells: 2,
  maxWaitingTurns: 3,
} as const;

/** The headings of a cycle. They are not inputs, so pass them to `steer`. */
export const HEADINGS = { up: 0, right: 1, down: 2, left: 3 } as const;
/** The input of a player who has not requested a turn yet. */
export const KEEP_GOING = 0;

/** One of `HEADINGS`. */
export type Heading = (typeof HEADINGS)[keyof typeof HEADINGS];
/** A cell, counted from 0 at the top left corner of the arena. */
export type Cell = readonly [x: number, y: number];

/** One player's cycle. */
export interface CycleView {
  readonly cell: Cell;
  readonly heading: Heading;
  readonly points: number;
  /** The number of requested turns that the rules have taken or dropped, modulo 16. */
  readonly turns: number;
  /** The step at which the cycle crashed, or 0 while it is riding. */
  readonly crashedAt: number;
  /** The cells that the cycle has visited in this round, from its start to `cell`. See `isGap`. */
  readonly trail: readonly Cell[];
}

/** A decoded world of `LightCycles`. */
export interface LightCyclesView {
  readonly phase: (typeof PHASES)[number];
  /** Counted from 0. */
  readonly round: number;
  /** The number of steps that this round has had. */
  readonly steps: number;
  /** The ticks until the next step, or until the next round. */
  readonly timer: number;
  /** The ticks since the last step. It stays 0 once the match is over, and is meaningless before the first step. */
  readonly ticksSinceStep: number;
  readonly seed: number;
  readonly pointsToWin: number;
  /** One cycle per seat. */
  readonly cycles: readonly CycleView[];
  /** Returns true if a cycle or its trail is in this cell of the arena. */
  hasWall(cell: Cell): boolean;
}

const PHASES = ["riding", "roundOver", "matchOver"] as const;
const ROW = 32;
const WALLS_OFFSET = 8;
const CYCLES_OFFSET = 136;
const CYCLE_BYTES = 6;
const TURN_COUNT_MODULUS = 16;
/** A bit that the rules ignore. It keeps an input from being 0. */
const STEERS = 0x1000;
/** The differences between a cell's number and those of its neighbors. */
const NEIGHBORS = [-ROW, 1, ROW, -1];

const numberOf = ([x, y]: Cell): number => (y + 1) * ROW + x + 1;
const turned = (heading: number, quarterTurns: number): Heading => ((heading + quarterTurns) & 3) as Heading;

/** Returns the position that lies `distance` cells ahead. */
export function ahead([x, y]: Cell, heading: Heading, distance = 1): Cell {
  const signed = heading === HEADINGS.right || heading === HEADINGS.down ? distance : -distance;
  return heading % 2 === 0 ? [x, y + signed] : [x + signed, y];
}

/** Returns the number of cells that the arena has lost on each side by this step. */
export function marginAt(step: number): number {
  const { shrinkStart, shrinkSteps } = LIGHT_CYCLES;
  return step < shrinkStart ? 0 : 1 + Math.floor((step - shrinkStart) / shrinkSteps);
}

/** Returns true if the cell at this index of a trail opens again once the cycle has left it. */
export function isGap(index: number): boolean {
  const { gapPeriod, gapCells } = LIGHT_CYCLES;
  return index % gapPeriod >= gapPeriod - gapCells;
}

/** Decodes a world of `LightCycles`. */
export function readLightCycles(world: Uint8Array): LightCyclesView {
  const bytes = new DataView(world.buffer, world.byteOffset, world.length);
  const seats = bytes.getUint8(3);
  const headings = world.subarray(CYCLES_OFFSET + CYCLE_BYTES * seats);

  const readCycle = (seat: number): CycleView => {
    const offset = CYCLES_OFFSET + CYCLE_BYTES * seat;
    const number = bytes.getUint16(offset);
    const cell: Cell = [(number % ROW) - 1, Math.floor(number / ROW) - 1];
    const crashedAt = bytes.getUint8(offset + 5);
    const moves = crashedAt === 0 ? headings : headings.subarray(0, crashedAt - 1);
    const trail = [cell];
    for (const move of [...moves].reverse()) trail.push(ahead(trail.at(-1) ?? cell, turned(move >> (2 * seat), 2)));
    return {
      cell,
      heading: bytes.getUint8(offset + 2) as Heading,
      points: bytes.getUint8(offset + 3),
      turns: bytes.getUint8(offset + 4),
      crashedAt,
      trail: trail.reverse(),
    };
  };
  const hasWall = (cell: Cell): boolean => {
    const number = numberOf(cell);
    // Each word is big-endian, so its lowest bits are in its last byte.
    const byte = bytes.getUint8(WALLS_OFFSET + ((number >> 3) ^ 31));
    return ((byte >> (number & 7)) & 1) === 1;
  };
  const timer = bytes.getUint8(0);
  const phase = PHASES[bytes.getUint8(1)] ?? "matchOver";
  return {
    timer,
    phase,
    ticksSinceStep: (phase === "riding" ? LIGHT_CYCLES.stepTicks : LIGHT_CYCLES.resultTicks) - timer,
    round: bytes.getUint8(2),
    seed: bytes.getUint32(4),
    steps: headings.length,
    pointsToWin: seats === 2 ? 3 : 2,
    cycles: Array.from({ length: seats }, (_, seat) => readCycle(seat)),
    hasWall,
  };
}

/** Returns the number of turns in a seat's input that its cycle has not taken yet. */
function waitingTurns(input: number, cycle: CycleView): number {
  return input === KEEP_GOING ? 0 : ((input >> 8) + TURN_COUNT_MODULUS - cycle.turns) % TURN_COUNT_MODULUS;
}

/** Returns the heading that a cycle will have after the turns that are waiting in its seat's input. */
export function plannedHeading(input: number, cycle: CycleView): Heading {
  return waitingTurns(input, cycle) === 0 ? cycle.heading : turned(input, 0);
}

/**
 * Adds a turn to a seat's input. The rules take one turn per step, so none is lost if several come in quick succession.
 *
 * @param input The seat's current input, which is `KEEP_GOING` at first.
 * @param cycle The seat's cycle in the newest world.
 * @returns The new input. It is unchanged if the cycle would go straight on or reverse, or if three turns are waiting.
 */
export function steer(input: number, cycle: CycleView, heading: Heading): number {
  const waiting = waitingTurns(input, cycle);
  const isTurn = heading % 2 !== plannedHeading(input, cycle) % 2;
  if (!isTurn || waiting >= LIGHT_CYCLES.maxWaitingTurns) return input;
  const count = (cycle.turns + waiting + 1) % TURN_COUNT_MODULUS;
  return STEERS | (count << 8) | ((input & 0b1111) << 2) | heading;
}

/** How many steps the bot looks ahead. It does not notice a dead end that is deeper than this. */
const BOT_SIGHT = 10;
/** The bot avoids the cells that the arena loses within this many steps. */
const BOT_EDGE_STEPS = 4;
/** The bot's preferences, as numbers of cells that it would give up for them. */
const BOT_WEIGHTS = { straight: 4, whim: 6, headOn: 25, deadEnd: 200 } as const;
/** The chance that the bot overlooks a step, and the number of steps of a round in which it never does. */
const BOT_LAPSES = { chance: 0.05, safeSteps: 30 } as const;

/** Returns true if a cycle can enter this cell at this step, as far as the present walls tell. */
function isOpen(view: LightCyclesView, cell: Cell, step: number): boolean {
  const margin = marginAt(step);
  const [x, y] = cell;
  return Math.min(x, y) >= margin && Math.max(x, y) < LIGHT_CYCLES.size - margin && !view.hasWall(cell);
}

/** Returns the cells that have a wall or lie outside the arena, by their numbers. */
function blockedCells(view: LightCyclesView, step: number): Uint8Array {
  const blocked = new Uint8Array(ROW * ROW).fill(1);
  const margin = marginAt(step);
  for (let y = margin; y < LIGHT_CYCLES.size - margin; y++) {
    blocked.fill(0, numberOf([margin, y]), numberOf([LIGHT_CYCLES.size - margin, y]));
  }
  for (const { trail } of view.cycles) {
    for (const cell of trail) if (view.hasWall(cell)) blocked[numberOf(cell)] = 1;
  }
  return blocked;
}

/** Rates a move by the cells that the seat would then reach before any rival. All cells are given as numbers. */
function rateMove(blocked: Uint8Array, target: number, rivals: readonly number[]): number {
  const taken = blocked.slice();
  taken[target] = 1;
  const spread = (front: readonly number[]): number[] => {
    const next: number[] = [];
    for (const from of front) {
      for (const offset of NEIGHBORS) {
        if (taken[from + offset] !== 0) continue;
        taken[from + offset] = 1;
        next.push(from + offset);
      }
    }
    return next;
  };

  const isContested = rivals.some((rival) => NEIGHBORS.includes(rival - target));
  let rating = isContested ? -BOT_WEIGHTS.headOn : 0;
  let own = [target];
  let theirs = rivals;
  for (let depth = 0; depth < BOT_SIGHT && own.length > 0; depth++) {
    theirs = spread(theirs);
    own = spread(own);
    rating += own.length;
  }
  return own.length === 0 ? rating - BOT_WEIGHTS.deadEnd : rating;
}

/** Returns a number from 0 to 1 that looks random, but is the same for every tick of one step. */
function noiseOf({ seed, round, steps }: LightCyclesView, seat: number, purpose: number): number {
  let mixed = seed;
  for (const part of [round, steps, seat, purpose]) {
    mixed = Math.imul(mixed ^ part, 0x9e3779b1);
    mixed ^= mixed >>> 15;
  }
  return (mixed >>> 0) / 2 ** 32;
}

/**
 * A computer player that a person can beat. It is a pure function, so call it with every new world.
 *
 * @param input The seat's current input, which is `KEEP_GOING` at first.
 * @returns The seat's next input.
 * @example
 * ```ts
 * input = lightCyclesBot(readLightCycles(world), seat, input);
 * player.input(input);
 * ```
 */
export function lightCyclesBot(view: LightCyclesView, seat: number, input: number): number {
  const cycle = view.cycles[seat];
  // The end of a round may be a wrong prediction, so the bot goes on steering as long as its own cycle is riding.
  if (cycle === undefined || view.steps === 0 || view.ticksSinceStep >= LIGHT_CYCLES.stepTicks) return input;
  if (cycle.crashedAt !== 0 || waitingTurns(input, cycle) > 0) return input;
  // An input takes two or three ticks to apply. A later turn would miss this step, so it is only a last resort.
  const isLate = view.ticksSinceStep > 1;
  const step = view.steps + 1;
  if (isLate && isOpen(view, ahead(cycle.cell, cycle.heading), step)) return input;
  if (view.steps > BOT_LAPSES.safeSteps && noiseOf(view, seat, 4) < BOT_LAPSES.chance) return input;

  const riders = view.cycles.filter((other) => other !== cycle && other.crashedAt === 0);
  const rivals = riders.map(({ cell }) => numberOf(cell));
  const blocked = blockedCells(view, step + BOT_EDGE_STEPS);
  let best = cycle.heading;
  let bestRating = -Infinity;
  for (const heading of [cycle.heading, turned(cycle.heading, 1), turned(cycle.heading, 3)]) {
    const target = ahead(cycle.cell, heading);
    if (!isOpen(view, target, step)) continue;
    const habit = heading === cycle.heading ? BOT_WEIGHTS.straight : 0;
    const rating =
      rateMove(blocked, numberOf(target), rivals) + habit + BOT_WEIGHTS.whim * noiseOf(view, seat, heading);
    if (rating <= bestRating) continue;
    best = heading;
    bestRating = rating;
  }
  return steer(input, cycle, best);
}
