import { concat } from "ethers";

/** Returns the number of signatures needed from a set of `n` signers, which is the smallest `k` with `3k ≥ 2n`. */
export function quorumOf(n: number): number {
  return Math.ceil((2 * n) / 3);
}

/**
 * The proof that a quorum has signed, in the form that a gateway accepts. `signers` is a bitmap over the signer set,
 * sorted by address, and `signatures` concatenates the signatures in the same order.
 */
export interface QuorumProof {
  readonly signers: bigint;
  readonly signatures: string;
}

/**
 * Assembles a quorum proof from 64-byte signatures, keyed by signer address. It uses exactly as many signatures as the
 * quorum needs, starting with the lowest addresses, and ignores those from outside the set. Returns undefined if there
 * are too few.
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
