import { TICK_MS } from "../../../protocol/game/live";
import { liveRulesOfCode } from "../../../sdk/live/liveRules";
import { Predictor } from "../../../sdk/live/predictor";

// The script that `rollback.ts` runs in Chromium.

/** A stretch of a duel. */
export interface Recording {
  /** The deployed bytecode of the rules, in hex. */
  readonly code: string;
  /** The tick at which the stretch begins, and the world after that tick. */
  readonly tick: number;
  readonly world: readonly number[];
  /** Both seats' inputs for each following tick. The second seat's input changes on every tick. */
  readonly frames: readonly (readonly number[])[];
}

const ROLLBACK_TICKS = 10;

/**
 * Plays a recording as the first seat, which is so far from the referee that each frame causes a rollback of ten ticks.
 * @returns The mean time of one rollback in each pass through the recording, in milliseconds.
 */
export async function timeRollbacks({ code, tick, world, frames }: Recording, passes: number): Promise<number[]> {
  const rules = await liveRulesOfCode(code);
  const runTick = rules.tick.bind(rules);
  let simulatedTicks = 0;
  rules.tick = (before, inputs) => {
    simulatedTicks += 1;
    return runTick(before, inputs);
  };

  const timePass = (): number => {
    const predictor = new Predictor(rules, 0, 2, () => undefined);
    // Only the first stamp is echoed, so the predictor keeps its distance from the referee.
    const stamps = [tick + 1, tick + 1];
    const playFrame = (inputs: readonly number[], index: number): void => {
      predictor.receive({ type: "frame", tick: tick + 1 + index, inputs, stamps });
      const ownInput = frames[index + ROLLBACK_TICKS]?.[0] ?? 0;
      predictor.advance((index + ROLLBACK_TICKS) * TICK_MS, ownInput);
    };
    predictor.receive({ type: "snapshot", tick, startsIn: 0, world: Uint8Array.from(world) });
    predictor.advance(0, 0);
    simulatedTicks = 0;
    const began = performance.now();
    frames.forEach(playFrame);
    const elapsedMs = performance.now() - began;
    if (simulatedTicks !== ROLLBACK_TICKS * frames.length) {
      throw new Error(`${frames.length} rollbacks of ${ROLLBACK_TICKS} ticks simulated ${simulatedTicks} ticks`);
    }
    return elapsedMs / frames.length;
  };
  return Array.from({ length: passes }, timePass);
}
