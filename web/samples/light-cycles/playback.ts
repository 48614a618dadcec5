import { TICK_MS } from "../../../protocol/game/live";
import { LIGHT_CYCLES, ahead, type CycleView, type LightCyclesView } from "../../../sdk/games/lightCycles";

const { stepTicks } = LIGHT_CYCLES;
const STEP_MS = stepTicks * TICK_MS;
/** How far a crashing cycle moves toward its obstacle, in cells. */
const BUMP_CELLS = 0.3;
/** How far the picture stays behind the newest world, so that it does not stall when an update is slightly late. */
const BUFFER_TICKS = 0.5;
/**
 * Rivals are drawn up to this many ticks earlier than the player. Their latest turns are guesses, and most wrong
 * guesses are corrected within this time, before they are drawn.
 */
const MAX_RIVAL_LAG_TICKS = 3;
/** The time in which a correction, and a deviation of the clock, shrink to about a third. */
const CORRECTION_MS = 60;
const CLOCK_MS = 250;

/** A position in cells. Whole numbers are the centers of cells. */
export type Point = readonly [x: number, y: number];

/** A predicted world, and what the table says about it. */
export interface Prediction {
  readonly view: LightCyclesView;
  /** The number of its latest ticks that the referee has not confirmed yet. */
  readonly unconfirmedTicks: number;
  readonly isPaused: boolean;
}

/** What the referee has confirmed about a round. */
export interface Standing {
  /** Each seat's points. */
  readonly points: readonly number[];
  /** The seats that have crashed. */
  readonly crashed: readonly number[];
  /** The seats that have scored in this round. It is empty until the round is over. */
  readonly scorers: readonly number[];
}

/** How to draw one cycle in an animation frame. */
export interface Pose {
  readonly cycle: CycleView;
  /** The distance that it has covered, as a fractional index into its trail. */
  readonly distance: number;
  readonly head: Point;
  /** True once it has reached its obstacle, and the referee has confirmed the crash. */
  readonly isWrecked: boolean;
}

/** Returns true if no correction can change this step of the round any more. */
function isConfirmed({ view, unconfirmedTicks }: Prediction, step: number): boolean {
  return (view.steps - step) * stepTicks + view.ticksSinceStep >= unconfirmedTicks;
}

/** Returns the crashes and points of a predicted world, without those that a correction could still undo. */
export function standingOf(prediction: Prediction): Standing {
  const { cycles, steps, phase } = prediction.view;
  const seatsWhere = (test: (crashedAt: number) => boolean): number[] =>
    cycles.flatMap(({ crashedAt }, seat) => (test(crashedAt) ? [seat] : []));
  const survivors = seatsWhere((crashedAt) => crashedAt === 0);
  const lastRiders = survivors.length > 0 ? survivors : seatsWhere((crashedAt) => crashedAt === steps);
  const scorers = phase === "riding" ? [] : lastRiders;
  const isFinal = isConfirmed(prediction, steps);
  return {
    points: cycles.map(({ points }, seat) => (!isFinal && scorers.includes(seat) ? points - 1 : points)),
    crashed: seatsWhere((crashedAt) => crashedAt !== 0 && isConfirmed(prediction, crashedAt)),
    scorers: isFinal ? scorers : [],
  };
}

function maxDistanceOf({ trail, crashedAt }: CycleView): number {
  return trail.length - 1 + (crashedAt === 0 ? 0 : BUMP_CELLS);
}

function headOf(cycle: CycleView, distance: number): Point {
  const reached = Math.min(distance, maxDistanceOf(cycle));
  const index = Math.floor(reached);
  const part = reached - index;
  const [fromX, fromY] = cycle.trail[index] ?? cycle.cell;
  const [toX, toY] = cycle.trail[index + 1] ?? ahead(cycle.cell, cycle.heading);
  return [fromX + part * (toX - fromX), fromY + part * (toY - fromY)];
}

/**
 * Turns the predicted worlds of one round into smooth motion. A step moves a cycle into its next cell at once, and the
 * picture glides there until the following step. If a correction moves a cycle, the picture catches up gradually.
 */
export class Playback {
  /** The number of steps that the picture has shown, with a fraction. */
  steps: number;
  private rivalLagTicks = 0;
  /** For each seat, how far its cycle is drawn from where it should be. */
  private offsets: readonly Point[];
  private readonly wrecks = new Set<number>();
  private updatedAt: number;
  private drawnAt: number;

  /** @param now The time in milliseconds, as in the other methods. */
  constructor(
    private prediction: Prediction,
    private readonly seat: number,
    now: number,
  ) {
    this.offsets = prediction.view.cycles.map(() => [0, 0]);
    this.updatedAt = now;
    this.drawnAt = now;
    this.steps = Math.max(0, this.targetAt(now));
  }

  /** Takes a newer world of the same round. */
  update(prediction: Prediction, now: number): void {
    this.offsets = prediction.view.cycles.map((cycle, seat) => {
      const distance = this.distanceOf(seat);
      const [oldX, oldY] = headOf(this.prediction.view.cycles[seat] ?? cycle, distance);
      const [newX, newY] = headOf(cycle, distance);
      const [offsetX, offsetY] = this.offsets[seat] ?? [0, 0];
      return [offsetX + oldX - newX, offsetY + oldY - newY];
    });
    this.prediction = prediction;
    this.updatedAt = now;
  }

  /** Advances the picture to `now`, and returns one pose per seat. */
  posesAt(now: number): readonly Pose[] {
    this.advance(now);
    return this.prediction.view.cycles.map((cycle, seat) => {
      const distance = Math.min(this.distanceOf(seat), maxDistanceOf(cycle));
      const hasArrived = cycle.crashedAt !== 0 && distance === maxDistanceOf(cycle);
      if (hasArrived && isConfirmed(this.prediction, cycle.crashedAt)) this.wrecks.add(seat);
      const [x, y] = headOf(cycle, distance);
      const [offsetX, offsetY] = this.offsets[seat] ?? [0, 0];
      return { cycle, distance, head: [x + offsetX, y + offsetY], isWrecked: this.wrecks.has(seat) };
    });
  }

  private advance(now: number): void {
    const { view, unconfirmedTicks, isPaused } = this.prediction;
    const elapsedMs = Math.max(0, now - this.drawnAt);
    this.drawnAt = now;
    const pull = 1 - Math.exp(-elapsedMs / CLOCK_MS);
    const isRiding = view.phase === "riding";

    let steps = this.steps + (isPaused ? 0 : elapsedMs / STEP_MS);
    if (isRiding) steps += pull * (this.targetAt(now) - steps);
    // After the last step, the clock runs on until the rivals have arrived too.
    this.steps = Math.max(0, Math.min(steps, view.steps + (isRiding ? 0 : 1)));
    this.rivalLagTicks += pull * (Math.min(unconfirmedTicks, MAX_RIVAL_LAG_TICKS) - this.rivalLagTicks);

    const kept = Math.exp(-elapsedMs / CORRECTION_MS);
    this.offsets = this.offsets.map(([x, y]) => [x * kept, y * kept]);
  }

  /** Returns the value that `steps` should have. */
  private targetAt(now: number): number {
    const { view, isPaused } = this.prediction;
    const waitedTicks = isPaused ? 0 : Math.min(1, (now - this.updatedAt) / TICK_MS);
    return view.steps - 1 + (view.ticksSinceStep + waitedTicks - BUFFER_TICKS) / stepTicks;
  }

  private distanceOf(seat: number): number {
    return Math.max(0, this.steps - (seat === this.seat ? 0 : this.rivalLagTicks / stepTicks));
  }
}
