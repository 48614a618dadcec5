import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";

/** Command-line options of a chaos test run. */
export interface ChaosOptions {
  /** How long to inject faults, in minutes. */
  readonly minutes: number;
  /** Seed of all random choices. */
  readonly seed: number;
  /** True to run two sequencers that share a log in PostgreSQL, instead of one with a log in files. */
  readonly standby: boolean;
}

const DEFAULT_MINUTES = 2;
const MAX_MINUTES = 24 * 60;
const SEEDS = 2 ** 32;

/**
 * Parses `--minutes`, `--seed` and `--standby`.
 * @throws If a value is out of range, or if any other argument is given.
 */
export function readOptions(args: readonly string[]): ChaosOptions {
  const { values } = parseArgs({
    args: [...args],
    options: { minutes: { type: "string" }, seed: { type: "string" }, standby: { type: "boolean" } },
  });
  const given = (name: "minutes" | "seed"): number | undefined => {
    const text = values[name];
    if (text === undefined) return undefined;
    if (!/^\d+(\.\d+)?$/.test(text)) throw new Error(`--${name} is ${text}: give a number`);
    return Number(text);
  };
  const minutes = given("minutes") ?? DEFAULT_MINUTES;
  if (minutes <= 0 || minutes > MAX_MINUTES) throw new Error(`--minutes is ${minutes}: give up to ${MAX_MINUTES}`);
  const seed = given("seed") ?? randomInt(SEEDS);
  if (!Number.isInteger(seed) || seed >= SEEDS) {
    throw new Error(`--seed is ${seed}: give a whole number below ${SEEDS}`);
  }
  return { minutes, seed, standby: values.standby === true };
}
