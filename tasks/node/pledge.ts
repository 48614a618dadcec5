import { formatEther } from "ethers";
import { task } from "hardhat/config";
import type { ContractTypes } from "../../deploy/contracts";
import { showCOS } from "../currency";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openNodes } from "../openDeployment";
import { openSession, type Session } from "../session";
import { parseTime } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { dailyReward } from "../transactions/dailyReward";
import { submit } from "../transactions/submit";
import { openedNode, type NodeResult } from "./openedNode";

interface PledgeArgs extends CommonArgs {
  readonly kind: string;
  readonly rewardsUntil?: string;
}

/** `NodeKind` in the contract's order. */
const KINDS = ["cellular", "core"] as const;

withCommonParams(task("node:pledge", "Stakes BNB in a node for two years to earn COS rewards"))
  .addParam("kind", "Kind of node stake: cellular (1 BNB on BSC) or core (100 BNB on BSC)")
  .addOptionalParam(
    "rewardsUntil",
    "Stake only if rewards are funded until this time (Unix seconds, or a date and time with a time zone)",
  )
  .setAction(async (args: PledgeArgs, hre): Promise<NodeResult> => {
    const session = await openSession(hre, args);
    const { pool } = await openNodes(session);
    const kind = KINDS.find((each) => each === args.kind);
    if (kind === undefined) throw new TaskError(`Invalid --kind ${args.kind}. Expected one of: ${KINDS.join(", ")}.`);
    const rewardsUntil = args.rewardsUntil === undefined ? 0n : parseTime("rewards-until", args.rewardsUntil);
    return pledgeNode(session, pool, kind, rewardsUntil);
  });

/** Pledges a node from the sending account. @param rewardsUntil Unix seconds until which rewards must be funded. */
export async function pledgeNode(
  session: Session,
  pool: ContractTypes["NodeStaking"],
  kind: (typeof KINDS)[number],
  rewardsUntil = 0n,
): Promise<NodeResult> {
  const value = await pool.priceOf(KINDS.indexOf(kind));
  const data = pool.interface.encodeFunctionData("pledge", [KINDS.indexOf(kind), rewardsUntil]);
  const what = `Lock ${formatEther(value)} BNB in a ${kind} node for 730 days`;
  const receipt = await submit(session, what, { to: await pool.getAddress(), data, value });
  const node = openedNode(pool, receipt);
  const daily = showCOS(await dailyReward(pool, node.position));
  session.say(`  position ${node.position} earns rewards until ${formatTime(node.end)}, currently ${daily} per day`);
  return node;
}
