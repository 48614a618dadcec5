import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { openedPosition, ownPosition } from "../transactions/claimReward";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openNodes } from "../openDeployment";
import { openSession } from "../session";
import { parseTime } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import type { NodeResult } from "./pledge";

interface RenewArgs extends CommonArgs {
  readonly position: string;
  readonly rewardsUntil?: string;
}

withCommonParams(task("node:repledge", "Renews a node stake whose lock period has ended for another two years"))
  .addParam("position", "ID of the staking position")
  .addOptionalParam(
    "rewardsUntil",
    "Renew only if rewards are funded until this time (Unix seconds, or a date and time with a time zone)",
  )
  .setAction(async (args: RenewArgs, hre): Promise<NodeResult> => {
    const session = await openSession(hre, args);
    const { pool } = await openNodes(session);
    const { id: position, principal: amount, end } = await ownPosition(session, pool, args.position);
    if ((await session.time()) < end) {
      throw new TaskError(`Position ${position} is still locked. It can be renewed from ${formatTime(end)} onward.`);
    }
    const rewardsUntil = args.rewardsUntil === undefined ? 0n : parseTime("rewards-until", args.rewardsUntil);
    const what = `Lock the ${formatEther(amount)} BNB of position ${position} for another 730 days`;
    const receipt = await submit(session, what, pool.prepareRenew(position, rewardsUntil));
    const node = openedPosition(pool, receipt);
    session.say(
      `  position ${node.id} earns rewards until ${formatTime(node.end)}; claim the rewards of position ` +
        `${position} separately with node:claim`,
    );
    return { position: node.id, end: node.end };
  });
