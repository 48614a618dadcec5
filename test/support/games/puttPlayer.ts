import { PUTT, readPutt, shotOf, type Point, type PuttView } from "../../../sdk/games/putt";
import type { TestRules } from "../../../sdk/rules/testRules";

const tileOf = ([x, y]: Point): number => Math.floor(y) * PUTT.columns + Math.floor(x);

/** Returns the number of tiles between the ball and the cup, around walls and water. */
function distanceOf({ tiles, cup, ball }: PuttView): number {
  const steps = new Map([[tileOf(cup), 0]]);
  for (const [tile, count] of steps) {
    const sideways = [tile - 1, tile + 1].filter(
      (next) => Math.abs((next % PUTT.columns) - (tile % PUTT.columns)) === 1,
    );
    for (const next of [...sideways, tile - PUTT.columns, tile + PUTT.columns]) {
      if (!steps.has(next) && (tiles[next] === "grass" || tiles[next] === "sand")) steps.set(next, count + 1);
    }
  }
  return steps.get(tileOf(ball)) ?? Infinity;
}

/** Tries a fan of shots in a state of Putt, and returns the one that ends nearest to the cup. */
export async function bestShot(rules: TestRules, state: Uint8Array): Promise<[angle: number, power: number]> {
  const { ball, cup } = readPutt(state);
  const direct = Math.atan2(cup[1] - ball[1], cup[0] - ball[0]);
  let best = { distance: Infinity, angle: 0, power: 0 };
  for (let turn = 0; turn < 16; turn++) {
    for (const power of [0.3, 0.7]) {
      const angle = direct + (turn * Math.PI) / 8;
      const view = readPutt(await rules.play(state, 0n, shotOf(angle, power)));
      if (view.phase === "sunk") return [angle, power];
      if (distanceOf(view) < best.distance) best = { distance: distanceOf(view), angle, power };
    }
  }
  return [best.angle, best.power];
}
