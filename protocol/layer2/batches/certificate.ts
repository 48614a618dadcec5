import { TypedDataEncoder, type TypedDataDomain } from "ethers";

/** A validator's signed statement that it re-executed a batch and arrived at the claimed state. */
export interface Certificate {
  readonly batchHash: string;
  readonly number: bigint;
  /** The epoch of the gateway's signer set that the validator belongs to. */
  readonly epoch: bigint;
}

/** The `Rollup` contract that a signature is for. */
export interface RollupTarget {
  readonly chainId: bigint;
  readonly rollup: string;
}

export const CERTIFICATE_TYPES = {
  BatchCertificate: [
    { name: "batchHash", type: "bytes32" },
    { name: "number", type: "uint64" },
    { name: "epoch", type: "uint64" },
  ],
};

/** EIP-712 domain of all rollup signatures. */
export function rollupDomain({ chainId, rollup }: RollupTarget): TypedDataDomain {
  return { name: "COS GameNet", version: "1", chainId, verifyingContract: rollup };
}

export function certificateDigest(certificate: Certificate, target: RollupTarget): string {
  return TypedDataEncoder.hash(rollupDomain(target), CERTIFICATE_TYPES, certificate);
}
