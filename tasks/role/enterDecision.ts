import type { TransactionReceipt } from "ethers";
import { DecisionReader, withDecision } from "../../deploy/roles/decisions";
import { eventsSince } from "../../deploy/eventLogs";
import { fileDeploymentStore, type DecisionRecord, type DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import { withDeploymentLock } from "../../deploy/deploymentFile/deploymentLock";
import { TaskError } from "../taskError";
import { loadDeploymentFile } from "../openDeployment";
import type { Session } from "../session";
import type { Manager } from "./holder";

/** Enters into the record what a transaction decided; its caller holds the record. Undefined where it decided nothing. */
export async function enterDecision(
  session: Session,
  receipt: TransactionReceipt,
): Promise<DecisionRecord | undefined> {
  const deploymentFile = await loadDeploymentFile(session);
  const decision = (await DecisionReader.over(deploymentFile, session.artifacts)).decisionOf(receipt);
  if (decision === undefined) return undefined;
  await fileDeploymentStore(session.deploymentPath).save(withDecision(deploymentFile, decision));
  return decision;
}

/** The same of a transaction by its hash. */
export async function enterTransaction(session: Session, hash: string): Promise<DecisionRecord | undefined> {
  const receipt = await session.provider.getTransactionReceipt(hash);
  if (receipt === null) throw new TaskError(`the endpoint does not know the transaction ${hash}`);
  return withDeploymentLock(session.deploymentPath, () => enterDecision(session, receipt));
}

/**
 * The transaction that executed a scheduled call last; undefined where it was cancelled or has expired. Refuses where the
 * endpoint serves no logs, which alone tell.
 */
export async function findExecution(
  { provider, network }: Session,
  deploymentFile: DeploymentFile,
  manager: Manager,
  { operation, nonce }: { readonly operation: string; readonly nonce: bigint },
): Promise<string | undefined> {
  const executed = manager.filters.OperationExecuted(operation, nonce);
  const events = await eventsSince(provider, deploymentFile.contracts.AccessManager?.block ?? 0, (from, to) =>
    manager.queryFilter(executed, from, to),
  );
  if (events !== undefined) return events.at(-1)?.transactionHash;
  throw new TaskError(
    `this call was scheduled before. Whether it was executed only logs tell, and the endpoint of ${network} serves none: where it ` +
      "was, enter its transaction (role:enter --transaction 0x…); otherwise add --again",
  );
}
