import type { TransactionReceipt } from "ethers";
import { NODE_STAKING } from "../../protocol/abi/nodeStaking";
import type { ContractTypes } from "../../deploy/contracts";
import { eventIn } from "../transactions/submit";

/** A node that a transaction opened. */
export interface NodeResult {
  readonly position: bigint;
  readonly end: bigint;
}

export function openedNode(pool: ContractTypes["NodeStaking"], receipt: TransactionReceipt): NodeResult {
  const { position, end } = eventIn(receipt, pool, NODE_STAKING, "NodePledged");
  return { position, end } as NodeResult;
}
