import { toBeHex, type TransactionReceipt } from "ethers";
import { AdminTxReader, withAdminTx } from "../../deploy/roles/adminTxs";
import { firstBlockOf } from "../../deploy/logHistory";
import type { AdminTx, DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import { TaskError } from "../taskError";
import { loadDeploymentFile } from "../openDeployment";
import type { Session } from "../session";
import { submit, type Call } from "../transactions/submit";
import type { Manager } from "./roleMember";
import { lockingDeployment, saveDeploymentFile } from "../fileChanges";

/**
 * Imports a transaction's changes into the deployment file. The caller must hold the file's lock. Returns undefined if
 * the transaction changed nothing that is tracked.
 */
export async function importAdminTx(session: Session, receipt: TransactionReceipt): Promise<AdminTx | undefined> {
  const deploymentFile = await loadDeploymentFile(session);
  const adminTx = (await AdminTxReader.over(deploymentFile, session.artifacts)).adminTxOf(receipt);
  if (adminTx === undefined) return undefined;
  await saveDeploymentFile(session.deploymentPath, withAdminTx(deploymentFile, adminTx));
  return adminTx;
}

/** Sends a transaction while holding the deployment file's lock, and imports the changes that it made. */
export function sendAndImport(session: Session, what: string, call: Call): Promise<TransactionReceipt> {
  return lockingDeployment(session.deploymentPath, async () => {
    const receipt = await submit(session, what, call);
    await importAdminTx(session, receipt);
    return receipt;
  });
}

/** Takes the deployment file's lock and imports the transaction with this hash. */
export async function importAdminTxByHash(session: Session, hash: string): Promise<AdminTx | undefined> {
  const receipt = await session.provider.getTransactionReceipt(hash);
  if (receipt === null) {
    throw new TaskError(
      `The RPC endpoint does not know the transaction ${hash}. Check the hash and --network, and that it has been mined.`,
    );
  }
  return lockingDeployment(session.deploymentPath, () => importAdminTx(session, receipt));
}

/**
 * Returns the transaction that last executed a scheduled call, or undefined if the call was cancelled or expired.
 * The search stops at the call's newest event. Throws if the RPC endpoint does not serve the logs that far back.
 */
export async function findExecution(
  { history, network, waitFor }: Session,
  deploymentFile: DeploymentFile,
  manager: Manager,
  { operation, nonce }: { readonly operation: string; readonly nonce: bigint },
): Promise<string | undefined> {
  const events = ["OperationExecuted", "OperationCanceled", "OperationScheduled"] as const;
  const topics = events.map((event) => manager.interface.getEvent(event).topicHash);
  const hasLog = ({ length }: readonly unknown[]): boolean => length > 0;
  const search = history.scan(
    { address: await manager.getAddress(), topics: [topics, operation, toBeHex(nonce, 32)] },
    { from: firstBlockOf(deploymentFile, "AccessManager"), until: hasLog, isComplete: hasLog, needsNoOlder: true },
  );
  const { logs } = await waitFor("the search for the scheduled call in the logs", search);
  const last = logs.at(-1);
  if (last !== undefined) return last.topics[0] === topics[0] ? last.transactionHash : undefined;
  throw new TaskError(
    `This call was scheduled before, but the RPC endpoint of ${network} does not serve the logs that show whether ` +
      "it was executed. If it was, import its transaction with role:import-tx --transaction 0x…. Otherwise, add " +
      "--again.",
  );
}
