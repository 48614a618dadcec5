import type { TransactionOutcome, TransactionSender } from "../../runtime/ports";
import type { Store } from "./store";

/**
 * Submits under the key's first attempt that has not reverted. A key is executed at most once, so a call that reverted,
 * for example because another operator was faster, needs another attempt.
 */
export async function submitAttempt(
  store: { readonly transactions: Pick<Store["transactions"], "find"> },
  sender: TransactionSender,
  request: Parameters<TransactionSender["submit"]>[0] & { readonly chainId: bigint },
  signal: AbortSignal,
): Promise<TransactionOutcome> {
  const { chainId, key, ...call } = request;
  for (let attempt = 0; ; attempt++) {
    const id = { chainId, sender: sender.address, key: `${key}:${attempt}` };
    const row = await store.transactions.find(id);
    if (row?.outcome?.succeeded === false) continue;
    return sender.submit({ ...call, key: id.key }, signal);
  }
}
