import { task } from "hardhat/config";
import { claimReward, type PositionArgs } from "../transactions/claimReward";
import { openNodes } from "../openDeployment";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";

withCommonParams(task("node:claim", "Claims the COS rewards of a node stake after its lock period has ended"), "amount")
  .addParam("position", "ID of the staking position")
  .addOptionalParam("to", "Account that receives the payment (default: the sender)")
  .setAction(async (args: CommonArgs & PositionArgs, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const { pool, cos } = await openNodes(session);
    return claimReward(session, pool, cos, args);
  });
