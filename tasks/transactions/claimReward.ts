import { formatEther, type TransactionReceipt } from "ethers";
import type { ContractTypes } from "../../deploy/contracts";
import type { OpenedPosition, StakePoolClient, StakePosition } from "../../sdk/staking/stakePoolClient";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { parseId } from "../parseValues";
import type { Session } from "../session";
import { submit } from "./submit";
import { receiverOf } from "../receivers";

export interface PositionArgs {
  readonly position: string;
  readonly to?: string;
}

/** Reads the position with this ID. Throws if the position does not exist or the sender does not own it. */
export async function ownPosition(session: Session, pool: StakePoolClient, position: string): Promise<StakePosition> {
  const number = parseId("position", position);
  const last = await pool.lastPositionId();
  if (number === 0n || number > last) {
    throw new TaskError(`Position ${position} does not exist. The highest position ID is ${last}.`);
  }
  const found = await pool.position(number);
  const { address } = await session.signer();
  if (found.owner !== address) {
    throw new TaskError(
      `Position ${position} belongs to ${found.owner}, but you are sending from ${address}. Select its owner with --from.`,
    );
  }
  return found;
}

/** Returns the position that a transaction created. Throws if there is none. */
export function openedPosition(pool: StakePoolClient, receipt: TransactionReceipt): OpenedPosition {
  const opened = pool.openedPosition(receipt);
  if (opened === undefined) {
    throw new TaskError(
      `Transaction ${receipt.hash} did not create a staking position. Inspect it in a block explorer.`,
    );
  }
  return opened;
}

/** Claims the reward of a position that has ended. */
export async function claimReward(
  session: Session,
  pool: StakePoolClient,
  cos: ContractTypes["COSToken"],
  args: PositionArgs,
): Promise<bigint> {
  const receiver = await receiverOf(session, "to", args.to, { payment: "token" });
  const { id: position, end } = await ownPosition(session, pool, args.position);
  if ((await session.time()) < end) {
    throw new TaskError(`The position has not ended yet. Its reward can be claimed from ${formatTime(end)} onward.`);
  }
  const before = await cos.balanceOf(receiver);
  const what = `Claim the reward of position ${position} for ${receiver}`;
  await submit(session, what, pool.prepareClaim(position, receiver));
  const amount = (await cos.balanceOf(receiver)) - before;
  session.say(`  ${formatEther(amount)} COS paid to ${receiver}`);
  return amount;
}
