import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { NODE_KINDS, type NodeKind, type NodeStakingClient } from "../../sdk/staking/nodeStakingClient";
import { showCOS } from "../currency";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openNodes } from "../openDeployment";
import { openSession, type Session } from "../session";
import { parseTime } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { openedPosition } from "../transactions/claimReward";
import { submit } from "../transactions/submit";

interface StakeArgs extends CommonArgs {
  readonly kind: string;
  readonly rewardsUntil?: string;
}

/** The node stake that a transaction created, and the end of its lock period. */
export interface NodeResult {
  readonly position: bigint;
  readonly end: bigint;
}

withCommonParams(task("node:pledge", "Stakes BNB in a node for two years to earn COS rewards"))
  .addParam("kind", "Kind of node stake: cellular (1 BNB on BSC) or core (100 BNB on BSC)")
  .addOptionalParam(
    "rewardsUntil",
    "Stake only if rewards are funded until this time (Unix seconds, or a date and time with a time zone)",
  )
  .setAction(async (args: StakeArgs, hre): Promise<NodeResult> => {
    const session = await openSession(hre, args);
    const { pool } = await openNodes(session);
    const kind = NODE_KINDS.find((each) => each === args.kind);
    if (kind === undefined) {
      throw new TaskError(`Invalid --kind ${args.kind}. Expected one of: ${NODE_KINDS.join(", ")}.`);
    }
    const rewardsUntil = args.rewardsUntil === undefined ? 0n : parseTime("rewards-until", args.rewardsUntil);
    return stakeNode(session, pool, kind, { rewardsUntil });
  });

interface StakeOptions {
  /** Stake only if rewards are funded until this time, in Unix seconds. */
  readonly rewardsUntil?: bigint;
  /** True if the task has looked for an earlier stake on the chain, and would do so again. */
  readonly isRepeatable?: boolean;
}

/** Stakes BNB in a node from the sender's account. */
export async function stakeNode(
  session: Session,
  pool: NodeStakingClient,
  kind: NodeKind,
  { rewardsUntil = 0n, isRepeatable = false }: StakeOptions,
): Promise<NodeResult> {
  const call = { ...(await pool.prepareStake(kind, rewardsUntil)), isRepeatable };
  const what = `Lock ${formatEther(call.value)} BNB in a ${kind} node for 730 days`;
  const { id: position, end } = openedPosition(pool, await submit(session, what, call));
  const daily = showCOS(await pool.dailyReward(position));
  session.say(`  position ${position} earns rewards until ${formatTime(end)}, currently ${daily} per day`);
  return { position, end };
}
