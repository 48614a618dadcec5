import type { RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { lastAttempt } from "../../store/submitAttempt";
import { gasLimitFor } from "../../../runtime/txManager/fees/gasLimit";
import { ContractRevert } from "../../../runtime/errors";
import type { ChainReader, TransactionCall, TransactionOutcome, TxManager } from "../../../runtime/ports";
import type { Layer2Store } from "../layer2Store";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { revertName, revertOf } from "../../../runtime/chain/callResult";

/**
 * The result of `sendOnce`. `known` is true if the transaction had already succeeded before this call. A string means
 * that nothing was sent, and is the name of the error with which the call would revert, or `TooMuchGas`.
 */
export type Sent = { readonly outcome: TransactionOutcome; readonly known: boolean } | string;

export interface SendDeps {
  readonly rollup: RollupTarget;
  readonly reader: Pick<ChainReader, "estimateGas">;
  readonly txManager: TxManager;
  readonly store: Pick<Layer2Store, "transactions">;
}

export type Call = Pick<TransactionCall, "to" | "data" | "value"> & {
  /** The maximum gas. The call is not sent if its gas estimate is higher. */
  readonly maxGas?: bigint;
};

/**
 * Sends a contract call at most once per `key`, even across repeated invocations and crashes. A mined transaction is
 * checked again, because a reorg may have dropped it, and a reverted one is retried. A call that would revert is not
 * sent.
 * @param wanted The call to send, or just its calldata if it is a call to the rollup contract.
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
  // Skip gas estimation if a transaction already exists, because its effects could make the estimate revert.
  if (row !== undefined && row.status !== "abandoned") return submit(row.gasLimit);
  const gas = await reader.estimateGas({ from: txManager.address, ...call }, signal).catch(revertOf);
  if (gas instanceof ContractRevert) return revertName(ROLLUP, gas);
  return maxGas !== undefined && gas > maxGas ? "TooMuchGas" : submit(gasLimitFor(gas));
}
