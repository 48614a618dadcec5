import { MEASURING, judgeMachine, type MeasureMachine } from "../../relayer/layer2/speed/judgeMachine";
import type * as measureModule from "../../relayer/layer2/speed/measureMachine";
import { openDeployment } from "../openDeployment";
import type { Session } from "../session";
import { TaskError } from "../taskError";

export interface SpeedArgs {
  readonly skipSpeedCheck?: boolean;
}

/** Loads the measurement only when it is needed, so that other tasks start without the follower's code. */
const measureThisMachine: MeasureMachine = (rates) => {
  const { measureMachine } = require("../../relayer/layer2/speed/measureMachine") as typeof measureModule;
  return measureMachine(rates);
};

/**
 * Measures this machine against the rollup's rates on chain, as the relayer's `doctor` does. Throws if it is too slow
 * for the mainnet. Does nothing on a local chain or a chain without a rollup.
 */
export async function requireFastMachine(
  session: Session,
  { skipSpeedCheck }: SpeedArgs,
  measure = measureThisMachine,
): Promise<void> {
  if (!session.live) return;
  const { rollup } = await openDeployment(session);
  if (rollup === undefined) return;
  if (skipSpeedCheck === true) {
    session.say(
      "The speed check was skipped. If your relayer follows the rollup, run `relayer doctor` on its machine.",
    );
    return;
  }
  session.say(MEASURING);
  const rates = await rollup.rollup.workRates();
  const speed = await session.remember("speed of this machine", () => measure(rates));
  const verdict = judgeMachine(speed, session.chainId);
  if (verdict.kind === "failure") {
    throw new TaskError(
      `Nothing was staked or registered. ${verdict.detail} ${verdict.remedy} If your relayer runs on another ` +
        "machine or does not follow the rollup, add --skip-speed-check.",
    );
  }
  session.say(verdict.kind === "passed" ? `  ${verdict.detail}` : `! ${verdict.detail} ${verdict.remedy}`);
}
