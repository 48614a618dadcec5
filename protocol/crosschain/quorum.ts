import { concat } from "ethers";

/** Signatures needed from a set of `n` signers: the least `k` with `3k ≥ 2n`. */
export function quorumOf(n: number): number {
  return Math.ceil((2 * n) / 3);
}

/** Proof of a quorum for a gateway: a bitmap over the ascending set, and the signatures in that order. */
export interface QuorumProof {
  readonly signers: bigint;
  readonly signatures: string;
}

/**
 * Assembles a proof from 64-byte signatures by signer address. Uses exactly as many as the quorum needs, lowest
 * addresses first; undefined if there are fewer. Signatures of non-members are ignored.
 */
export function quorumProof(set: readonly string[], signatures: ReadonlyMap<string, string>): QuorumProof | undefined {
  const needed = quorumOf(set.length);
  let signers = 0n;
  const chosen: string[] = [];
  for (const [index, signer] of set.entries()) {
    const signature = signatures.get(signer);
    if (signature === undefined || chosen.length === needed) continue;
    signers |= 1n << BigInt(index);
    chosen.push(signature);
  }
  return set.length > 0 && chosen.length === needed ? { signers, signatures: concat(chosen) } : undefined;
}

/** Sorts signers ascending by address value, as gateways store them. */
export function sortSigners(signers: readonly string[]): string[] {
  return [...signers].sort((a, b) => (BigInt(a) < BigInt(b) ? -1 : 1));
}
