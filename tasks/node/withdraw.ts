import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { NEVER } from "../../sdk/staking/stakePoolClient";
import { ownPosition, type PositionArgs } from "../transactions/claimReward";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openNodes } from "../openDeployment";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { receiverOf } from "../receivers";

withCommonParams(task("node:withdraw", "Withdraws the BNB of a node stake whose lock period has ended"), "amount")
  .addParam("position", "ID of the staking position")
  .addOptionalParam("to", "Account that receives the payment (default: the sender)")
  .setAction(async (args: CommonArgs & PositionArgs, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const { pool } = await openNodes(session);
    const receiver = await receiverOf(session, "to", args.to, { payment: "native" });
    const { id: position, principal: amount, withdrawableAt: free } = await ownPosition(session, pool, args.position);
    if (amount === 0n) throw new TaskError(`Position ${position} has no BNB left to withdraw.`);
    if (free === NEVER) {
      throw new TaskError(
        `Position ${position} is a validator's collateral. It cannot be withdrawn until the validator has left and ` +
          "been closed.",
      );
    }
    if ((await session.time()) < free) {
      throw new TaskError(
        `The stake is still locked. ${formatEther(amount)} BNB can be withdrawn from ${formatTime(free)} onward.`,
      );
    }
    const what = `Withdraw the ${formatEther(amount)} BNB of position ${position} to ${receiver}`;
    await submit(session, what, pool.prepareWithdraw(position, receiver));
    session.say(`  ${formatEther(amount)} BNB paid to ${receiver}; claim the rewards separately with node:claim`);
    return amount;
  });
