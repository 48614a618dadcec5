import { ABSENT } from "../../../protocol/game/live";
import type { Cell, LightCyclesView } from "../../../sdk/games/lightCycles";

const SIZE = 28;
const MOVES = [
  [0, -1],
  [1, 0],
  [0, 1],
  [-1, 0],
] as const;

interface Rider {
  readonly trail: Cell[];
  heading: number;
  turns: number;
  crashedAt: number;
  points: number;
}

/** One round of `LightCycles`, written from the game's description. It keeps the trails, and derives the walls. */
export class LightCyclesModel {
  readonly riders: readonly Rider[];
  isOver = false;
  private steps = 0;

  /** @param start The world before the round's first step. */
  constructor(start: LightCyclesView) {
    this.riders = start.cycles.map(({ cell, heading, turns, points }) => ({
      trail: [cell],
      heading,
      turns,
      crashedAt: 0,
      points,
    }));
  }

  /** Returns the cells with a wall, each as "x,y". */
  walls(): ReadonlySet<string> {
    const solid = this.riders.flatMap(({ trail }) =>
      trail.filter((_, index) => index % 16 < 14 || index === trail.length - 1),
    );
    return new Set(solid.map(String));
  }

  step(inputs: readonly number[]): void {
    this.steps += 1;
    const walls = this.walls();
    const margin = Math.max(0, Math.floor(this.steps / 10) - 5);
    const riding = this.riders.filter(({ crashedAt }) => crashedAt === 0);
    const targets = riding.map((rider): Cell => {
      turn(rider, inputs[this.riders.indexOf(rider)]!);
      const [x, y] = rider.trail.at(-1)!;
      const [right, down] = MOVES[rider.heading]!;
      return [x + right, y + down];
    });
    for (const [index, rider] of riding.entries()) {
      const target = targets[index]!;
      const isInside = target.every((coordinate) => coordinate >= margin && coordinate < SIZE - margin);
      const isShared = targets.filter((other) => String(other) === String(target)).length > 1;
      if (isInside && !isShared && !walls.has(String(target))) rider.trail.push(target);
      else rider.crashedAt = this.steps;
    }
    const survivors = riding.filter(({ crashedAt }) => crashedAt === 0);
    this.isOver = survivors.length <= 1;
    if (this.isOver) for (const rider of survivors.length === 1 ? survivors : riding) rider.points += 1;
  }
}

function turn(rider: Rider, input: number): void {
  if (input === 0 || input === ABSENT) return;
  const requested = (input >> 8) & 15;
  const count = (requested - rider.turns) & 15;
  const lastThree = [(input >> 4) & 3, (input >> 2) & 3, input & 3];
  const waiting = lastThree.slice(Math.max(0, 3 - count));
  const taken = waiting.findIndex((heading) => (heading + rider.heading) % 2 === 1);
  const left = taken === -1 ? 0 : waiting.length - taken - 1;
  rider.heading = waiting[taken] ?? rider.heading;
  rider.turns = (requested - left) & 15;
}
