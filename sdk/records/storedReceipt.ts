import { TransactionReceipt, type Provider, type TransactionReceiptParams } from "ethers";

/** A receipt as plain data, with its transaction's nonce. A node forgets old receipts, so a record keeps its own. */
export type StoredReceipt = TransactionReceiptParams & { readonly nonce: number };

export function storeReceipt(receipt: TransactionReceipt, nonce: number): StoredReceipt {
  const { provider: _provider, ...fields } = receipt;
  const logs = receipt.logs.map(({ provider: _same, ...log }) => log);
  return { ...fields, logs, nonce };
}

export const restoreReceipt = (stored: unknown, provider: Provider): TransactionReceipt =>
  new TransactionReceipt(stored as StoredReceipt, provider);

export const isStoredReceipt = (result: unknown): result is StoredReceipt =>
  typeof result === "object" && result !== null && "blockHash" in result && "nonce" in result;
