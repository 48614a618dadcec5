import { mine } from "@nomicfoundation/hardhat-network-helpers";
import hre from "hardhat";
import { MeteredChain } from "../../test/support/endpoints/meteredChain";
import { temporaryFolder } from "../../test/support/temporaryFolder";
import { Chain } from "../../test/sweep/harness/chain";
import { Interrupter } from "../../test/sweep/harness/interrupter";
import { interceptGlobals } from "../../test/sweep/harness/program";
import { titleOf, type Job, type Scenario } from "../../test/sweep/harness/scenario";
import { SCENARIOS } from "../../test/sweep/scenarios/all";
import { clientCostOf } from "./costs";
import { useNewUser } from "./newUser";
import type { Fixture } from "./row";

/** The tasks that search logs. No time passes here, so even a window of time has all blocks. */
const SEARCHING: ReadonlySet<string> = new Set(["qsc:renounce", "layer2:escape", "layer2:challenge"]);
/** The simulated sequencer of these scenarios reads all new logs in one request, which the meter would refuse. */
export const UNMETERED: readonly string[] = ["layer2:list-item", "layer2:offer"];

/** The first scenario of each task in the interruption sweep. */
const TASK_SCENARIOS: readonly Scenario[] = SCENARIOS.filter(
  (scenario) =>
    scenario.command in hre.tasks && scenario === SCENARIOS.find((each) => each.command === scenario.command),
);

/** Runs a scenario's job to its end, and returns why it failed if it did. */
export async function runJob(job: Job, flags?: object): Promise<Error | undefined> {
  using chain = await Chain.start();
  using _globals = interceptGlobals();
  return await new Interrupter({ ...job, run: (program) => job.run(program, flags) }, chain).run();
}

/** Each task that sends, with empty blocks between its preparation and its run. */
export const sendingTasks: Fixture = {
  usual: 50_000,
  unit: "blocks",
  async run({ size, seed, measure }) {
    for (const scenario of TASK_SCENARIOS) {
      const { command } = scenario;
      if (UNMETERED.includes(command)) continue;
      const growth = SEARCHING.has(command) ? "linear" : "flat";
      await measure({ name: titleOf(scenario), covers: [command], growth }, async () => {
        useNewUser();
        await using cleanup = new AsyncDisposableStack();
        const job = await scenario.prepare(temporaryFolder("breadth-"));
        cleanup.defer(() => job.close?.());
        await mine(size, { interval: 0 });
        return await clientCostOf(cleanup.use(new MeteredChain(seed)), async () => {
          const failure = await runJob(job);
          if (failure !== undefined) throw failure;
        });
      });
    }
  },
};
