import { formatEther, formatUnits } from "ethers";
import { task } from "hardhat/config";
import { showCOS } from "../currency";
import { permitPayment } from "../transactions/allowance";
import { openedPosition } from "../transactions/claimReward";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openCosStaking } from "../openDeployment";
import { openSession } from "../session";
import { parseTime, parseAmount } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { parseTerm, formatLockPeriod } from "./term";

interface StakeArgs extends CommonArgs {
  readonly amount: string;
  readonly term: string;
  readonly rewardsUntil?: string;
}

const DECIMALS = 18;

/**
 * The result of `cos:pledge`: the new staking position's ID, its end time, and its initial daily reward in wei of COS.
 */
export interface StakeResult {
  readonly position: bigint;
  readonly end: bigint;
  readonly daily: bigint;
}

withCommonParams(task("cos:pledge", "Stakes COS for a lock period to earn COS rewards"))
  .addParam("amount", "Amount of COS to stake, such as 250.5")
  .addParam(
    "term",
    `Lock period, such as 90d for 90 days, or "open" for a flexible position that you can leave at any time`,
  )
  .addOptionalParam(
    "rewardsUntil",
    "Stake only if rewards are funded until this time: Unix seconds, or a time such as 2027-01-31T12:00:00Z",
  )
  .setAction(async (args: StakeArgs, hre): Promise<StakeResult> => {
    const session = await openSession(hre, args);
    const { pool, cos } = await openCosStaking(session);
    const amount = parseAmount("amount", args.amount, DECIMALS, "COS");
    const period = parseTerm(await pool.lockPeriods(), args.term);
    const { seconds: length, multiplierBps: multiplier, minimum } = period;
    if (amount < minimum) {
      throw new TaskError(`--amount ${args.amount}: you must stake at least ${formatEther(minimum)} COS.`);
    }
    const rewardsUntil = args.rewardsUntil === undefined ? 0n : parseTime("rewards-until", args.rewardsUntil);

    const plain = pool.prepareStake(period, amount, { rewardsUntil });
    const token = await cos.getAddress();
    const payment = { token, amount, show: showCOS, payee: pool.address, name: "the pool" };
    const call = await permitPayment(
      session,
      payment,
      plain,
      (permit) => pool.prepareStake(period, amount, { rewardsUntil, permit }).data,
    );
    const what =
      `Stake ${formatEther(amount)} COS with lock period ${formatLockPeriod(length)} and a reward multiplier ` +
      `of ${formatUnits(multiplier, 4)}`;
    const receipt = await submit(session, what, call);
    const { id: position, end } = openedPosition(pool, receipt);
    const until = length === 0n ? "until you unstake it with cos:withdraw" : `until ${formatTime(end)}`;
    const daily = await pool.dailyReward(position);
    session.say(`  position ${position} earns rewards ${until}, currently ${showCOS(daily)} per day`);
    return { position, end, daily };
  });
