import { RLP, type Input } from "@ethereumjs/rlp";
import { keccak256, type Signature, type SigningKey } from "ethers";
import { hexToBytes } from "../../protocol/hex";
import type { RemoteTransactionSigner, SidecarBlob, UnsignedTransaction } from "../ports";
import type { Fees } from "./fees/gasPrice";
import { EMPTY_BLOB, withSidecar } from "./sidecar";
import { versionedHash } from "../../protocol/layer2/batches/versionedHash";
import type { TransactionAttempt, TransactionRow } from "./transactionStore";

/** The key of one account. It is either local, such as an ethers `Wallet`, or held by a remote signer. */
export type TransactionSigner =
  | { readonly address: string; readonly signingKey: Pick<SigningKey, "sign"> }
  | RemoteTransactionSigner;

export const isRemote = (signer: TransactionSigner): signer is RemoteTransactionSigner => !("signingKey" in signer);

type Call = Pick<
  TransactionRow,
  "key" | "chainId" | "sender" | "nonce" | "to" | "data" | "value" | "gasLimit" | "blobs"
>;

/**
 * Signs a stored transaction's call, or a no-op in its place, as an EIP-155 or EIP-1559 transaction. If the fees
 * include a blob gas price, it is signed as an EIP-4844 transaction. Both kinds get the gas limit of `row`.
 */
export async function signAttempt(
  signer: TransactionSigner,
  row: Call,
  kind: TransactionAttempt["kind"],
  fees: Fees,
  signal: AbortSignal,
): Promise<string> {
  const { maxFeePerGas, maxPriorityFeePerGas, maxFeePerBlobGas } = fees;
  const { chainId, nonce, gasLimit } = row;
  const { to, data } = kind === "call" ? row : { to: row.sender, data: "0x" };
  const blobs = maxFeePerBlobGas === undefined ? [] : carriedBy(row, kind);
  const transaction: UnsignedTransaction = {
    type: maxFeePerBlobGas !== undefined ? 3 : fees.legacy ? 0 : 2,
    chainId,
    nonce,
    gasLimit,
    to,
    data,
    value: kind === "call" ? (row.value ?? 0n) : 0n,
    maxFeePerGas,
    maxPriorityFeePerGas,
    maxFeePerBlobGas: maxFeePerBlobGas ?? 0n,
    blobVersionedHashes: blobs.map(({ commitment }) => versionedHash(commitment)),
  };
  if (isRemote(signer)) return signer.requestTransaction(transaction, signal);
  return encodeSigned(transaction, signer.signingKey.sign(signingHash(transaction)));
}

/** Returns a transaction's fields by name, in the order of its RLP encoding and without the signature. */
export function fieldsOf(transaction: UnsignedTransaction): Readonly<Record<string, Input>> {
  const { type, chainId, nonce, gasLimit, value, maxFeePerGas, maxPriorityFeePerGas, maxFeePerBlobGas } = transaction;
  const call = { gasLimit, to: hexToBytes(transaction.to), value, data: hexToBytes(transaction.data) };
  if (type === 0) return { nonce, gasPrice: maxFeePerGas, ...call };
  const typed = { chainId, nonce, maxPriorityFeePerGas, maxFeePerGas, ...call, accessList: [] };
  const blobVersionedHashes = transaction.blobVersionedHashes.map((hash) => hexToBytes(hash));
  return type === 2 ? typed : { ...typed, maxFeePerBlobGas, blobVersionedHashes };
}

/**
 * Encodes a transaction's fields followed by `end`. The encoding is done here because ethers would block the thread for
 * a quarter of a block time to encode a maximum-size transaction.
 */
function encode(transaction: UnsignedTransaction, end: readonly Input[]): Buffer {
  const prefix = transaction.type === 0 ? [] : [transaction.type];
  return Buffer.concat([Buffer.from(prefix), RLP.encode([...Object.values(fieldsOf(transaction)), ...end])]);
}

/** Returns the hash that the sender signs. */
export const signingHash = (transaction: UnsignedTransaction): string =>
  keccak256(encode(transaction, transaction.type === 0 ? [transaction.chainId, 0n, 0n] : []));

/** Returns a signed transaction as hex, without a sidecar. */
export function encodeSigned(transaction: UnsignedTransaction, { yParity, r, s }: Signature): string {
  const firstV = transaction.type === 0 ? 2n * transaction.chainId + 35n : 0n;
  return `0x${encode(transaction, [firstV + BigInt(yParity), BigInt(r), BigInt(s)]).toString("hex")}`;
}

/** Signed transaction with its sidecar, as nodes accept it. */
export function broadcastForm(row: TransactionRow, { raw, kind, maxFeePerBlobGas }: TransactionAttempt): string {
  return maxFeePerBlobGas === undefined ? raw : withSidecar(raw, carriedBy(row, kind));
}

/**
 * Returns the blobs that an attempt carries. Transaction pools only replace a blob transaction with another blob
 * transaction, so a no-op carries one empty blob.
 */
function carriedBy({ key, blobs }: Call, kind: TransactionAttempt["kind"]): readonly SidecarBlob[] {
  if (kind === "noop") return [EMPTY_BLOB];
  if (blobs === undefined) throw new TypeError(`The blobs of transaction ${key} are no longer stored.`);
  return blobs;
}
