import { expect } from "chai";
import { scaled } from "../support/operationCount";
import { Random } from "../support/random";
import { titleOf } from "./harness/scenario";
import { sweep } from "./harness/sweep";
import { SCENARIOS } from "./scenarios/all";

/** Selects the sample of a short run. It is fixed, because the cost of a sample varies severalfold with its fixtures. */
const SEED = Number(process.env.SWEEP_SEED ?? 1);
const SCENARIO_COUNT = scaled(8, Infinity);
/** The number of faults that a failure shows. */
const SHOWN_FAULTS = 5;

/** Returns at most `count` of the values, in their order. */
function sample<Value>(values: readonly Value[], count: number): Value[] {
  const random = new Random(SEED + values.length);
  const kept = [...values];
  while (kept.length > count) kept.splice(random.below(kept.length), 1);
  return kept;
}

/** A short run tries ten points of a typical task, and fewer of a command that is longer and so costs more at each. */
const pointCountOf = (all: number): number => scaled(Math.min(10, Math.ceil(600 / all)), all);

describe(`A command that is interrupted and run again${scaled(` (SWEEP_SEED=${SEED})`, "")}`, function () {
  // The full sweep of a deployment runs it hundreds of times.
  this.timeout(scaled(1, 3) * this.timeout());
  const commands = new Set<string>();
  let scenarioCount = 0;
  let pointCount = 0;
  let trialCount = 0;

  for (const scenario of sample(SCENARIOS, SCENARIO_COUNT)) {
    it(`does its job once: ${titleOf(scenario)}`, async () => {
      const { points, trials, faults } = await sweep(scenario, (all) => sample(all, pointCountOf(all.length)));
      commands.add(scenario.command);
      scenarioCount += 1;
      pointCount += points;
      trialCount += trials;
      const shown = faults.slice(0, SHOWN_FAULTS).map(({ point, kind, detail }) => `${point}: ${kind}: ${detail}`);
      expect(faults.length, `faults at ${points} points\n${shown.join("\n")}\n`).to.equal(0);
    });
  }

  after(() => {
    const swept = `${commands.size} commands in ${scenarioCount} scenarios`;
    console.log(`    Swept ${swept} at ${pointCount} points, of which ${trialCount} are distinct.`);
  });
});
