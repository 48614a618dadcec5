import { formatEther } from "ethers";
import type { ContractTypes } from "../../deploy/contracts";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { parseWhole } from "../parseValues";
import type { Session } from "../session";
import { submit } from "./submit";

/** Either of the two pools of stakers, for code that uses what they have in common. */
export type StakePool = ContractTypes["COSStaking"] | ContractTypes["NodeStaking"];

export interface PositionArgs {
  readonly position: string;
  readonly to?: string;
}

/** Parses a position ID. Throws if the position does not exist or the sender does not own it. */
export async function ownPosition(session: Session, pool: StakePool, position: string): Promise<bigint> {
  const number = parseWhole("position", position);
  const last = await pool.lastPosition();
  if (number === 0n || number > last)
    throw new TaskError(`Position ${position} does not exist. The highest position ID is ${last}.`);
  const { owner } = await pool.earningPeriodOf(number);
  const { address } = await session.signer();
  if (owner !== address)
    throw new TaskError(
      `Position ${position} belongs to ${owner}, but you are sending from ${address}. Select its owner with --from.`,
    );
  return number;
}

/** Claims the reward of a position that has ended. */
export async function claimReward(
  session: Session,
  pool: StakePool,
  cos: ContractTypes["COSToken"],
  args: PositionArgs,
): Promise<bigint> {
  const position = await ownPosition(session, pool, args.position);
  const receiver = await session.accountOrSender("to", args.to);
  const end = await pool.endOf(position);
  if ((await session.time()) < end)
    throw new TaskError(`The position has not ended yet. Its reward can be claimed from ${formatTime(end)} onward.`);
  const before = await cos.balanceOf(receiver);
  const data = pool.interface.encodeFunctionData("claim", [position, receiver]);
  const what = `Claim the reward of position ${position} for ${receiver}`;
  await submit(session, what, { to: await pool.getAddress(), data });
  const amount = (await cos.balanceOf(receiver)) - before;
  session.say(`  ${formatEther(amount)} COS paid to ${receiver}`);
  return amount;
}
