import type { TransactionOutcome, TxManager } from "../../runtime/ports";
import type { TransactionId } from "../../runtime/txManager/transactionStore";
import type { Store } from "./store";

type Attempts = { readonly transactions: Pick<Store["transactions"], "find"> };

/**
 * Submits a transaction, starting a new attempt if all earlier attempts with the same key have reverted.
 *
 * The transaction manager executes each key at most once. A call that reverted, for example because another operator
 * was faster, therefore needs a new key, which is formed by appending an attempt number.
 */
export async function submitAttempt(
  store: Attempts,
  txManager: TxManager,
  request: Parameters<TxManager["submit"]>[0] & { readonly chainId: bigint },
  signal: AbortSignal,
): Promise<TransactionOutcome> {
  const { chainId, key, ...call } = request;
  const attempt = await lastAttempt(store, { chainId, sender: txManager.address, key });
  return txManager.submit({ ...call, key: attempt.key }, signal);
}

/** Returns the key of the first attempt that has not reverted, with its row if it was submitted. */
export async function lastAttempt(store: Attempts, id: TransactionId) {
  for (let attempt = 0; ; attempt++) {
    const key = `${id.key}:${attempt}`;
    const row = await store.transactions.find({ ...id, key });
    if (row?.outcome?.succeeded !== false) return { key, row };
  }
}
