import { formatEther, type Provider } from "ethers";
import { feesOf, priceOf } from "../../deploy/transactions/gasPrice";
import { MAX_TRANSACTION_GAS, nativeSymbolOf } from "../../protocol/chains";
import { counted } from "../../protocol/counted";
import { withGasMargin } from "../../protocol/gasMargin";
import { withExplainedErrors, type Session } from "../session";
import { TaskError } from "../taskError";
import type { Call } from "./submit";

const TRANSFER_GAS = 21_000n;
/** The gas assumed for a contract call that a node will not simulate, because the sender lacks its value. */
const UNKNOWN_CALL_GAS = 1_000_000n;

/**
 * Checks that the sender's balance covers the values of all calls and the most that their gas can cost. Call it before
 * the first of several steps, so that a task does not run out of funds halfway.
 *
 * @throws TaskError that names the missing amount.
 */
export async function requireFunds(session: Session, calls: readonly Call[]): Promise<void> {
  if (calls.length === 0) return;
  const { provider, chainId } = session;
  const { address } = await session.signer();
  await withExplainedErrors(session, async () => {
    const balance = await provider.getBalance(address);
    const gasPrice = priceOf(await (session.fees?.() ?? feesOf(provider, chainId)));
    const value = calls.reduce((sum, call) => sum + (call.value ?? 0n), 0n);
    // Most balances cover any transaction, which saves the estimates.
    if (balance >= value + BigInt(calls.length) * MAX_TRANSACTION_GAS * gasPrice) return;
    let needed = value;
    for (const call of calls) needed += gasPrice * (await gasLimitOf(provider, address, balance, call));
    if (balance >= needed) return;
    const show = (wei: bigint): string => `${formatEther(wei)} ${nativeSymbolOf(chainId)}`;
    throw new TaskError(
      `${address} has insufficient funds for the gas and the value of ${counted(calls.length, "transaction")}. It ` +
        `holds ${show(balance)}, but needs up to ${show(needed)}. Send it ${show(needed - balance)} more, and run ` +
        "this command again.",
    );
  });
}

/** Predicts the gas limit with which a call will be sent. A node demands the funds for all of it in advance. */
async function gasLimitOf(provider: Provider, from: string, balance: bigint, call: Call): Promise<bigint> {
  const { to, data, value = 0n, gasLimit, minGasLimit = 0n } = call;
  if (gasLimit !== undefined) return gasLimit;
  const assumed = value > balance && data !== "0x" ? UNKNOWN_CALL_GAS : TRANSFER_GAS;
  // A call that reverts has no estimate. Its simulation, which follows this check, explains the revert.
  const estimate = await provider.estimateGas({ from, to, data, value }).catch(() => assumed);
  const limit = withGasMargin(estimate);
  return limit > minGasLimit ? limit : minGasLimit;
}
