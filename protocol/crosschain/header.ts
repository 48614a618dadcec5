import { N, Signature, TypedDataEncoder, recoverAddress, type TypedDataDomain } from "ethers";

/**
 * A lane header, which validators sign. It is the source gateway's state for one lane at the end of a finalized block.
 */
export interface Header {
  readonly source: bigint;
  readonly sourceBlock: bigint;
  readonly epoch: bigint;
  readonly toSeq: bigint;
  readonly acc: string;
  readonly ackSeq: bigint;
  readonly resAcc: string;
}

/** A rotation, which replaces a gateway's current signer set with a new epoch. `signers` must be sorted by address. */
export interface Rotation {
  readonly epoch: bigint;
  readonly validUntil: bigint;
  readonly signers: readonly string[];
}

/** The gateway that a signature is for. */
export interface Target {
  readonly chainId: bigint;
  readonly gateway: string;
}

export const HEADER_TYPES = {
  Header: [
    { name: "source", type: "uint64" },
    { name: "sourceBlock", type: "uint64" },
    { name: "epoch", type: "uint64" },
    { name: "toSeq", type: "uint64" },
    { name: "acc", type: "bytes32" },
    { name: "ackSeq", type: "uint64" },
    { name: "resAcc", type: "bytes32" },
  ],
};

export const ROTATION_TYPES = {
  Rotation: [
    { name: "epoch", type: "uint64" },
    { name: "validUntil", type: "uint64" },
    { name: "signers", type: "address[]" },
  ],
};

export function domain(target: Target): TypedDataDomain {
  return { name: "QCP", version: "1", chainId: target.chainId, verifyingContract: target.gateway };
}

export function headerDigest(header: Header, target: Target): string {
  return TypedDataEncoder.hash(domain(target), HEADER_TYPES, header);
}

export function rotationDigest(rotation: Rotation, target: Target): string {
  return TypedDataEncoder.hash(domain(target), ROTATION_TYPES, rotation);
}

/**
 * Recovers the signer's address from a 64-byte EIP-2098 signature. Throws if the signature is malformed, or if its
 * `s` exceeds half the curve's order, which the contracts reject (EIP-2).
 */
export function recoverSigner(digest: string, compact: string): string {
  const signature = Signature.from(compact);
  // ethers accepts every `s` below 2^255. A signer can choose its key so that a prepared signature falls into that gap.
  if (BigInt(signature.s) > N / 2n) throw new Error("The signature's s value is too high.");
  return recoverAddress(digest, signature);
}
