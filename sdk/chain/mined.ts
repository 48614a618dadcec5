import type { BaseContract, TransactionReceipt, TransactionResponse } from "ethers";
import { awaitReceipt } from "./awaitReceipt";

/** Short, because the callers use local chains. */
const POLL_MS = 50;

/**
 * Waits for a transaction that ethers has sent, and returns its receipt. Use it instead of ethers' `wait()`, where one
 * failed request causes an unhandled rejection. It does not parse the logs of a contract's transaction.
 * @throws `UnconfirmedError` if the transaction reverts, is replaced, or is not mined in time.
 */
export async function mined(sending: TransactionResponse | Promise<TransactionResponse>): Promise<TransactionReceipt> {
  const { provider, hash, from, nonce, to, data, value } = await sending;
  // The block of the broadcast is unknown, so only blocks after the first check of the nonce can show a replacement.
  const afterBlock = Infinity;
  return awaitReceipt(provider, { hash, from, nonce, to, data, value, afterBlock }, { pollMs: POLL_MS });
}

/** Waits with {@link mined} for the transaction that creates a contract, and returns the contract. */
export async function deployed<Contract extends BaseContract>(contract: Contract): Promise<Contract> {
  const creation = contract.deploymentTransaction();
  if (creation === null) throw new TypeError("The contract does not come from a factory's deploy().");
  await mined(creation);
  return contract;
}
