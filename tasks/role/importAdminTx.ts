import type { TransactionReceipt } from "ethers";
import { AdminTxReader, withAdminTx } from "../../deploy/roles/adminTxs";
import { eventsSince } from "../../deploy/eventLogs";
import { fileDeploymentStore, type AdminTx, type DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import { withDeploymentLock } from "../../deploy/deploymentFile/deploymentLock";
import { TaskError } from "../taskError";
import { loadDeploymentFile } from "../openDeployment";
import type { Session } from "../session";
import type { Manager } from "./roleMember";

/** Enters into the record what a transaction decided; its caller holds the record. Undefined where it decided nothing. */
export async function importAdminTx(session: Session, receipt: TransactionReceipt): Promise<AdminTx | undefined> {
  const deploymentFile = await loadDeploymentFile(session);
  const adminTx = (await AdminTxReader.over(deploymentFile, session.artifacts)).adminTxOf(receipt);
  if (adminTx === undefined) return undefined;
  await fileDeploymentStore(session.deploymentPath).save(withAdminTx(deploymentFile, adminTx));
  return adminTx;
}

/** The same of a transaction by its hash. */
export async function importAdminTxByHash(session: Session, hash: string): Promise<AdminTx | undefined> {
  const receipt = await session.provider.getTransactionReceipt(hash);
  if (receipt === null) throw new TaskError(`the endpoint does not know the transaction ${hash}`);
  return withDeploymentLock(session.deploymentPath, () => importAdminTx(session, receipt));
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
      "was, enter its transaction (role:import-tx --transaction 0x…); otherwise add --again",
  );
}
