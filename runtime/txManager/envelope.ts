import { RLP, type Input } from "@ethereumjs/rlp";
import { keccak256, type SigningKey } from "ethers";
import { hexToBytes } from "../../protocol/hex";
import type { SidecarBlob } from "../ports";
import type { Fees } from "./fees/gasPrice";
import { EMPTY_BLOB, withSidecar } from "./sidecar";
import { versionedHash } from "../../protocol/layer2/batches/versionedHash";
import type { TransactionAttempt, TransactionRow } from "./transactionStore";

/** Gas of a transaction that only uses up its nonce. */
export const NOOP_GAS = 21_000n;

/** Key of one account, such as an ethers `Wallet`. */
export interface TransactionSigner {
  readonly address: string;
  readonly signingKey: Pick<SigningKey, "sign">;
}

type Call = Pick<
  TransactionRow,
  "key" | "chainId" | "sender" | "nonce" | "to" | "data" | "value" | "gasLimit" | "blobs"
>;

/**
 * Signs a stored transaction's call, or a no-op in its place, as an EIP-155 or EIP-1559 transaction. If the fees
 * include a blob gas price, it is signed as an EIP-4844 transaction.
 *
 * The encoding is done here because ethers would block the thread for a quarter of a block time to encode a
 * maximum-size transaction.
 */
export function signAttempt(
  { signingKey }: TransactionSigner,
  row: Call,
  kind: TransactionAttempt["kind"],
  fees: Fees,
): string {
  const { maxFeePerGas, maxPriorityFeePerGas, maxFeePerBlobGas } = fees;
  const { chainId, nonce } = row;
  const { gasLimit, to, data } = kind === "call" ? row : { gasLimit: NOOP_GAS, to: row.sender, data: "0x" };
  const value = kind === "call" ? (row.value ?? 0n) : 0n;
  const call = [gasLimit, hexToBytes(to), value, hexToBytes(data)];
  const sign = (
    type: readonly number[],
    fields: readonly Input[],
    unsignedEnd: readonly Input[] = [],
    firstV = 0n,
  ): string => {
    const encode = (end: readonly Input[]): Buffer =>
      Buffer.concat([Buffer.from(type), RLP.encode([...fields, ...end])]);
    const { yParity, r, s } = signingKey.sign(keccak256(encode(unsignedEnd)));
    return `0x${encode([firstV + BigInt(yParity), BigInt(r), BigInt(s)]).toString("hex")}`;
  };
  const accessList: Input = [];
  const typed = [chainId, nonce, maxPriorityFeePerGas, maxFeePerGas, ...call, accessList];
  if (maxFeePerBlobGas !== undefined) {
    const hashes = carriedBy(row, kind).map(({ commitment }) => hexToBytes(versionedHash(commitment)));
    return sign([3], [...typed, maxFeePerBlobGas, hashes]);
  }
  return fees.legacy
    ? sign([], [nonce, maxFeePerGas, ...call], [chainId, 0n, 0n], 2n * chainId + 35n)
    : sign([2], typed);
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
