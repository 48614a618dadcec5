import { TypedDataEncoder, getBytes, keccak256, type TypedDataDomain } from "ethers";
import type { LedgerCrypto } from "../../protocol/layer2/crypto";
import { TransactionDigests } from "../../protocol/layer2/transactions/transactions";

/** Identifies the rollup that transactions are signed for. Both fields are part of the EIP-712 domain. */
export interface L2Venue {
  /** The chain ID of layer 1. */
  readonly chainId: bigint;
  /** The address of the `Rollup` contract. */
  readonly rollup: string;
}

/** Returns the EIP-712 domain for a rollup's transactions. */
export function l2Domain({ chainId, rollup }: L2Venue): TypedDataDomain {
  return { name: "COS GameNet", version: "1", chainId, verifyingContract: rollup };
}

export const hashing: Pick<LedgerCrypto, "keccak256"> = { keccak256: (bytes) => getBytes(keccak256(bytes)) };

/** Creates an object that computes the EIP-712 digests of one rollup's transactions. */
export function l2Digests(venue: L2Venue): TransactionDigests {
  const separator = getBytes(TypedDataEncoder.hashDomain(l2Domain(venue)));
  // Computing digests never recovers a signer, so `recover` is a stub.
  return new TransactionDigests({ ...hashing, recover: () => undefined }, separator);
}
