import type { RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { submitAttempt } from "../../store/submitAttempt";
import { gasLimitFor } from "../../../runtime/sender/fees/gasLimit";
import type { TransactionRow } from "../../../runtime/sender/transactionStore";
import { ContractRevert } from "../../../runtime/errors";
import type { ChainReader, TransactionCall, TransactionOutcome, TransactionSender } from "../../../runtime/ports";
import type { Layer2Store } from "../layer2Store";
import { ROLLUP } from "../../../protocol/abi/rollup";

/**
 * Result of a call. `known`: it had already succeeded before. A string is the name of the error with which it would
 * revert now.
 */
export type Sent = { readonly outcome: TransactionOutcome; readonly known: boolean } | string;

export interface SendDeps {
  readonly rollup: RollupTarget;
  readonly reader: Pick<ChainReader, "estimateGas">;
  readonly sender: TransactionSender;
  readonly store: Pick<Layer2Store, "transactions">;
}

export type Call = Pick<TransactionCall, "to" | "data" | "value"> & {
  /** A call whose estimate is higher is not sent. */
  readonly mostGas?: bigint;
};

/**
 * Calls a contract once per key, across repeated calls and crashes. A mined call is checked again, since a reorg may
 * have dropped it; a reverted one gets another attempt. A call that would revert is not sent.
 * @param wanted A call, or the data of one to the rollup.
 */
export async function sendOnce(deps: SendDeps, key: string, wanted: string | Call, signal: AbortSignal): Promise<Sent> {
  const { store, sender } = deps;
  const { chainId, rollup } = deps.rollup;
  const { mostGas, ...call }: Call = typeof wanted === "string" ? { to: rollup, data: wanted } : wanted;
  const row = await lastAttempt(deps, key);
  const known = row?.outcome?.succeeded === true;
  // Skip the estimate if a transaction is open: it could fail because of that one.
  if (row === undefined || row.status === "abandoned") {
    const gas = await estimate(deps, call, signal);
    if (typeof gas === "string") return gas;
    if (mostGas !== undefined && gas > mostGas) return "TooMuchGas";
    const request = { chainId, key, ...call, gasLimit: gasLimitFor(gas) };
    return { outcome: await submitAttempt(store, sender, request, signal), known };
  }
  const { gasLimit } = row;
  return { outcome: await submitAttempt(store, sender, { chainId, key, ...call, gasLimit }, signal), known };
}

/** Latest attempt that has not reverted on chain; undefined if there is none. */
async function lastAttempt(
  { store, sender, rollup: { chainId } }: SendDeps,
  key: string,
): Promise<TransactionRow | undefined> {
  for (let attempt = 0; ; attempt++) {
    const row = await store.transactions.find({ chainId, sender: sender.address, key: `${key}:${attempt}` });
    if (row?.outcome?.succeeded !== false) return row;
  }
}

/** Gas estimate, or the name of the error with which the call would revert. */
async function estimate({ reader, sender }: SendDeps, call: Call, signal: AbortSignal): Promise<bigint | string> {
  try {
    return await reader.estimateGas({ from: sender.address, ...call }, signal);
  } catch (error) {
    if (error instanceof ContractRevert) return errorName(error.data);
    throw error;
  }
}

function errorName(data: string): string {
  try {
    return ROLLUP.parseError(data)?.name ?? data;
  } catch {
    return data;
  }
}
