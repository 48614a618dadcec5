import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Detector } from "./plant";
import { run, type Output } from "./programs";
import type { Suite } from "./suites";

export interface Fuzzing {
  readonly seed: number;
  /** The number of call sequences. Each starts from a fresh deployment. */
  readonly runs: number;
}

/** The number of actions in a run. */
export const DEPTH = 60;
const FIRST_RUNS = 8;
const STATES_FILE = "states.txt";

function fuzz(folder: string, suite: Suite, { seed, runs }: Fuzzing, env: NodeJS.ProcessEnv = {}): Output {
  writeFileSync(join(folder, STATES_FILE), "");
  // Forge would replay a stored failure instead of starting from the seed.
  rmSync(join(folder, "cache/invariant/failures", suite.contract), { recursive: true, force: true });
  return run("forge", ["test", "--match-path", suite.file, "--fuzz-seed", `${seed}`], {
    cwd: folder,
    env: { STATES_FILE, FOUNDRY_INVARIANT_RUNS: `${runs}`, FOUNDRY_INVARIANT_DEPTH: `${DEPTH}`, ...env },
  });
}

/**
 * Counts the runs that reached each state, rarest first.
 *
 * @param report One line for each run and state that the run considered: 1 if it was reached or 0 if not, and its name.
 * @param required States that count even if no run considered them.
 */
export function countStates(report: string, required: readonly string[]): readonly (readonly [string, number])[] {
  const counts = new Map(required.map((state) => [state, 0]));
  for (const [, flag, state = ""] of report.matchAll(/^([01]) (.+)$/gm)) {
    counts.set(state, (counts.get(state) ?? 0) + Number(flag));
  }
  return [...counts].sort((a, b) => a[1] - b[1]);
}

/** Runs a campaign. It fails if a property is violated, or if no run reaches one of its required states. */
export function runCampaign(folder: string, suite: Suite, fuzzing: Fuzzing): Output {
  const { passed, text } = fuzz(folder, suite, fuzzing);
  const calls = /\[PASS\] invariant_properties.*calls: (\d+)/.exec(text)?.[1];
  if (!passed || calls === undefined) return { passed: false, text };
  const states = countStates(readFileSync(join(folder, STATES_FILE), "utf8"), suite.states);
  const missed = states.filter(([, count]) => count === 0).map(([state]) => `"${state}"`);
  if (missed.length > 0) {
    return { passed: false, text: `The campaign is vacuous, because no run reached ${missed.join(", ")}.` };
  }
  const [rarest, count] = states[0] ?? [];
  const reach = `All ${states.length} states were reached, the rarest ("${rarest}") in ${count} runs.`;
  return { passed, text: `${suite.properties.length} properties held in ${calls} actions. ${reach}` };
}

/**
 * Returns a detector that fuzzes with one bug and one property switched on. It first makes the same runs without any
 * bug, and throws if they fail. That control checks all properties, so the suite's bugs share it.
 */
export function fuzzingDetector(folder: string, suite: Suite, { seed, runs: maxRuns }: Fuzzing): Detector {
  let controlledRuns = 0;
  const control = (runs: number): void => {
    if (runs <= controlledRuns) return;
    const { passed, text } = fuzz(folder, suite, { seed, runs });
    if (!passed) throw new Error(`${text}\n${suite.name} fails without a planted bug.`);
    controlledRuns = runs;
  };
  return (plant, property) => {
    const env = { PLANT: `${plant}`, PROPERTY: property, FOUNDRY_INVARIANT_SHRINK_RUN_LIMIT: "0" };
    // Forge completes all of its runs if a property fails only at the end of one, so start with a few.
    for (let runs = Math.min(FIRST_RUNS, maxRuns); ; runs = Math.min(4 * runs, maxRuns)) {
      control(runs);
      const { passed, text } = fuzz(folder, suite, { seed, runs }, env);
      if (!passed || runs === maxRuns) return { passed: text.includes(`[FAIL: ${property}]`), text };
    }
  };
}
