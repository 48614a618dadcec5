import { task } from "hardhat/config";
import { claimReward, type PositionArgs } from "../transactions/claimReward";
import { openCosStaking } from "../openDeployment";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";

withCommonParams(task("cos:claim", "Claims the reward of a COS staking position that has ended"), "amount")
  .addParam("position", "Staking position ID")
  .addOptionalParam("to", "Recipient of the reward (default: the sender)")
  .setAction(async (args: CommonArgs & PositionArgs, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const { pool, cos } = await openCosStaking(session);
    return claimReward(session, pool, cos, args);
  });
