import { formatEther } from "ethers";
import type { ContractTypes } from "../../deploy/contracts";
import { CORE_NODE } from "../../deploy/operators";
import { withExplainedErrors, type Session } from "../session";
import { TaskError } from "../taskError";
import { pledgeNode } from "./pledge";

type Nodes = ContractTypes["NodeStaking"];

/** Newest positions that are searched for an account's node, at one call each: public endpoints serve no logs. */
const SEARCHED = 500n;
/** `NodeState.Held`. */
const HELD = 0n;

/**
 * Returns the position of the sending account's core node, and pledges one if it has none. Refuses where it cannot rule out
 * an earlier pledge, so that a repeated task never pays twice.
 */
export async function coreNodeOf(session: Session, nodes: Nodes): Promise<bigint> {
  const { address } = await session.signer();
  const { provider } = session;
  const found = await withExplainedErrors(session, async () => {
    const sent = await provider.getTransactionCount(address, "latest");
    if ((await provider.getTransactionCount(address, "pending")) > sent) {
      throw new TaskError(`a transaction of ${address} waits, perhaps a pledge: run this again once it is mined`);
    }
    return sent === 0 ? undefined : heldBy(nodes, address);
  });
  if (found !== undefined) return found;
  const [price, balance] = await Promise.all([nodes.priceOf(CORE_NODE), provider.getBalance(address)]);
  if (balance <= price) {
    throw new TaskError(
      `${address} has ${formatEther(balance)} BNB: send it the ${formatEther(price)} of a core node, and some for gas`,
    );
  }
  return (await pledgeNode(session, nodes, "core")).position;
}

/** Returns the newest core node that `account` holds among the last `searched` positions; refuses if there are more. */
export async function heldBy(nodes: Nodes, account: string, searched = SEARCHED): Promise<bigint | undefined> {
  const last = await nodes.lastPosition();
  for (let position = last; position > 0n; position--) {
    if (last - position === searched) {
      throw new TaskError(
        `${account} has no core node among the last ${searched} nodes: give --position, of an older one or of a new one (node:pledge)`,
      );
    }
    if ((await nodes.earningPeriodOf(position)).owner !== account) continue;
    if ((await nodes.kindOf(position)) === CORE_NODE && (await nodes.stateOf(position)) === HELD) return position;
  }
  return undefined;
}
