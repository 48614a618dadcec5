import { randomInt } from "node:crypto";

/** Options of a run. */
export interface ChaosOptions {
  /** Duration of the disturbances. */
  readonly minutes: number;
  /** Seed of all random choices. */
  readonly seed: number;
}

const DEFAULT_MINUTES = 2;
const MOST_MINUTES = 24 * 60;
const SEEDS = 2 ** 32;

/** Reads MINUTES and SEED; throws for a value out of range, and for any other argument. */
export function readOptions(environment: NodeJS.ProcessEnv, args: readonly string[]): ChaosOptions {
  if (args.length > 0) throw new Error(`unknown option ${args.join(" ")}: give MINUTES and SEED in the environment`);
  const given = (name: "MINUTES" | "SEED"): number | undefined => {
    const text = environment[name];
    if (text === undefined || text === "") return undefined;
    if (!/^\d+(\.\d+)?$/.test(text)) throw new Error(`${name} is ${text}: give a number`);
    return Number(text);
  };
  const minutes = given("MINUTES") ?? DEFAULT_MINUTES;
  if (minutes <= 0 || minutes > MOST_MINUTES) throw new Error(`MINUTES is ${minutes}: give up to ${MOST_MINUTES}`);
  const seed = given("SEED") ?? randomInt(SEEDS);
  if (!Number.isInteger(seed) || seed >= SEEDS) throw new Error(`SEED is ${seed}: give a whole number below ${SEEDS}`);
  return { minutes, seed };
}
