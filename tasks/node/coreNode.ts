import { findCoreNode } from "../../deploy/operators";
import { openNodes } from "../openDeployment";
import { withExplainedErrors, type Session } from "../session";
import { TaskError } from "../taskError";
import { stakeNode } from "./pledge";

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
    return sent === 0 ? undefined : findCoreNode(nodes, address);
  });
  return found ?? (await stakeNode(session, nodes, "core", { isRepeatable: true })).position;
}
