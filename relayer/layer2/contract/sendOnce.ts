import type { RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { lastAttempt } from "../../store/submitAttempt";
import { gasLimitFor } from "../../../runtime/txManager/fees/gasLimit";
import { ContractRevert } from "../../../runtime/errors";
import type { ChainReader, TransactionCall, TransactionOutcome, TxManager } from "../../../runtime/ports";
import type { Layer2Store } from "../layer2Store";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { revertName, revertOf } from "../../../runtime/chain/callResult";

/**
 * Result of a call. `known`: it had already succeeded before. A string is the name of the error with which it would
 * revert now.
 */
export type Sent = { readonly outcome: TransactionOutcome; readonly known: boolean } | string;

export interface SendDeps {
  readonly rollup: RollupTarget;
  readonly reader: Pick<ChainReader, "estimateGas">;
  readonly txManager: TxManager;
  readonly store: Pick<Layer2Store, "transactions">;
}

export type Call = Pick<TransactionCall, "to" | "data" | "value"> & {
  /** A call whose estimate is higher is not sent. */
  readonly maxGas?: bigint;
};

/**
 * Calls a contract once per key, across repeated calls and crashes. A mined call is checked again, since a reorg may
 * have dropped it; a reverted one gets another attempt. A call that would revert is not sent.
 * @param wanted A call, or the data of one to the rollup.
 */
export async function sendOnce(deps: SendDeps, key: string, wanted: string | Call, signal: AbortSignal): Promise<Sent> {
  const { store, txManager, reader } = deps;
  const { chainId, rollup } = deps.rollup;
  const { maxGas, ...call }: Call = typeof wanted === "string" ? { to: rollup, data: wanted } : wanted;
  const { key: attempt, row } = await lastAttempt(store, { chainId, sender: txManager.address, key });
  const known = row?.outcome?.succeeded === true;
  const submit = async (gasLimit: bigint): Promise<Sent> => ({
    outcome: await txManager.submit({ key: attempt, ...call, gasLimit }, signal),
    known,
  });
  // Skip the estimate if a transaction is open: it could fail because of that one.
  if (row !== undefined && row.status !== "abandoned") return submit(row.gasLimit);
  const gas = await reader.estimateGas({ from: txManager.address, ...call }, signal).catch(revertOf);
  if (gas instanceof ContractRevert) return revertName(ROLLUP, gas);
  return maxGas !== undefined && gas > maxGas ? "TooMuchGas" : submit(gasLimitFor(gas));
}
