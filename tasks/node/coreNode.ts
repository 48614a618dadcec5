import { formatEther } from "ethers";
import type { NodeStakingClient } from "../../sdk/staking/nodeStakingClient";
import { openNodes } from "../openDeployment";
import { withExplainedErrors, type Session } from "../session";
import { TaskError } from "../taskError";
import { stakeNode } from "./pledge";

/**
 * How many of the newest positions to search for an account's core node. Each takes one call, because public RPC
 * endpoints do not serve logs.
 */
const SEARCHED = 500n;

/**
 * Returns the position of the sender's core node, and stakes one if it has none. Throws if an earlier stake cannot be
 * ruled out, so that repeating the task never pays twice.
 */
export async function coreNodeOf(session: Session): Promise<bigint> {
  const { pool: nodes } = await openNodes(session);
  const { address } = await session.signer();
  const { provider } = session;
  const found = await withExplainedErrors(session, async () => {
    const sent = await provider.getTransactionCount(address, "latest");
    if ((await provider.getTransactionCount(address, "pending")) > sent) {
      throw new TaskError(
        `${address} has a pending transaction, which could be a node stake. Run this command again once it is mined.`,
      );
    }
    return sent === 0 ? undefined : heldBy(nodes, address);
  });
  if (found !== undefined) return found;
  const [{ price }, balance] = await Promise.all([nodes.terms("core"), provider.getBalance(address)]);
  if (balance <= price) {
    throw new TaskError(
      `${address} has only ${formatEther(balance)} BNB. Fund it with ${formatEther(price)} BNB for the core node ` +
        "stake, plus some BNB for gas.",
    );
  }
  return (await stakeNode(session, nodes, "core")).position;
}

/**
 * Returns the newest core node that `account` holds among the last `searched` positions. Throws if it finds none and
 * older positions remain unchecked.
 */
export async function heldBy(
  nodes: NodeStakingClient,
  account: string,
  searched = SEARCHED,
): Promise<bigint | undefined> {
  const last = await nodes.lastPositionId();
  for (let position = last; position > 0n; position--) {
    if (last - position === searched) {
      throw new TaskError(
        `${account} has no core node among the last ${searched} staking positions. Pass --position with the ID of ` +
          "an older core node, or of a new one that you create with node:pledge.",
      );
    }
    if ((await nodes.ownerOf(position)) !== account) continue;
    if ((await nodes.kindOf(position)) === "core" && (await nodes.stateOf(position)) === "held") return position;
  }
  return undefined;
}
