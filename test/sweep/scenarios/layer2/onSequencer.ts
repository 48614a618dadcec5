import type { Deployment } from "../../../../deploy/deployment";
import { RestartableSequencer } from "../../../tasks/layer2/restartableSequencer";
import { ALICE, BOB, stockedLayer2 } from "../../../tasks/layer2/stockedLayer2";
import { taskScenarios, type Scenario, type Stage } from "../../harness/scenario";

/** Its `run` passes the sequencer's URL, and sends as Alice by default. */
export type Layer2Stage = Stage & { readonly deployment: Deployment; readonly item: string };

export const AS_BOB = { from: BOB };

/** Defines a scenario of a task that needs the rollup's contracts, but no sequencer. */
export const onRollup = taskScenarios(stockedLayer2);

/** Defines a scenario of a task that Alice runs by default, with a sequencer whose whole state is compared. */
export function onSequencer(
  command: string,
  variant: string | undefined,
  args: (stage: Layer2Stage) => object | Promise<object>,
): Scenario {
  let sequencer: RestartableSequencer;
  return onRollup(command, {
    ...(variant !== undefined && { variant }),
    async args(stage) {
      sequencer = await RestartableSequencer.start(stage.deployment.rollup!);
      stage.onClose(() => sequencer.stop());
      const common = { sequencer: sequencer.url, from: ALICE };
      const chosen = await args({ ...stage, run: (task, given) => stage.run(task, { ...common, ...given }) });
      await sequencer.save();
      return { ...common, ...chosen };
    },
    hooks: { reset: () => sequencer.restore(), effects: () => sequencer.describe(ALICE) },
  });
}
