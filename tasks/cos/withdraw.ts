import { formatEther } from "ethers";
import { task } from "hardhat/config";
import type { COSStakingClient } from "../../sdk/staking/cosStakingClient";
import { NEVER } from "../../sdk/staking/stakePoolClient";
import { ownPosition, type PositionArgs } from "../transactions/claimReward";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openCosStaking } from "../openDeployment";
import { openSession, type Session } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { receiverOf } from "../receivers";

/** The result of `cos:withdraw`: either the staked COS was paid out, or the position's cooldown has started. */
export type WithdrawResult =
  | { readonly outcome: "paid"; readonly amount: bigint }
  | { readonly outcome: "leaving"; readonly withdrawableAt: bigint };

withCommonParams(
  task(
    "cos:withdraw",
    "Withdraws a COS staking position that has ended. For a flexible position, the first run starts the " +
      "cooldown and a second run withdraws",
  ),
)
  .addParam("position", "Staking position ID")
  .addOptionalParam("to", "Recipient of the COS (default: the sender)")
  .setAction(async (args: CommonArgs & PositionArgs, hre): Promise<WithdrawResult> => {
    const session = await openSession(hre, args);
    const { pool } = await openCosStaking(session);
    const receiver = await receiverOf(session, "to", args.to, { payment: "token" });
    const { id: position, principal: amount, withdrawableAt } = await ownPosition(session, pool, args.position);
    if (amount === 0n) throw new TaskError(`Position ${position} has already been withdrawn.`);
    if (withdrawableAt === NEVER) return leave(session, pool, position, amount);
    if ((await session.time()) < withdrawableAt) {
      throw new TaskError(
        `This position is still locked. Its ${formatEther(amount)} COS can be withdrawn from ` +
          `${formatTime(withdrawableAt)}.`,
      );
    }
    const what = `Withdraw the ${formatEther(amount)} COS of position ${position} to ${receiver}`;
    await submit(session, what, pool.prepareWithdraw(position, receiver));
    session.say(`  ${formatEther(amount)} COS paid to ${receiver}`);
    return { outcome: "paid", amount };
  });

async function leave(
  session: Session,
  pool: COSStakingClient,
  position: bigint,
  amount: bigint,
): Promise<WithdrawResult> {
  const what =
    `Unstake position ${position} (${formatEther(amount)} COS). It stops earning rewards and can be ` +
    "withdrawn after a cooldown";
  await submit(session, what, pool.prepareUnstake(position));
  const { withdrawableAt } = await pool.position(position);
  session.say(
    `  Run this command again after ${formatTime(withdrawableAt)} to withdraw. You can claim the reward ` +
      "now with cos:claim.",
  );
  return { outcome: "leaving", withdrawableAt };
}
