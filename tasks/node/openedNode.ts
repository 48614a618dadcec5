import type { TransactionReceipt } from "ethers";
import type { ContractTypes } from "../../deploy/contracts";
import { eventIn } from "../transactions/submit";

/** A node that a transaction opened. */
export interface NodeResult {
  readonly position: bigint;
  readonly end: bigint;
}

export function openedNode(pool: ContractTypes["NodeStaking"], receipt: TransactionReceipt): NodeResult {
  const { position, end } = eventIn(receipt, pool, "NodePledged");
  return { position, end } as NodeResult;
}
