import { AbiCoder, concat, keccak256 } from "ethers";
import type { AirdropEntry } from "../../protocol/token/airdrop";
import { AirdropEntries } from "../../runtime/airdrop/airdropEntries";
import { AirdropTree as BuiltTree } from "../../runtime/airdrop/airdropTree";
import { treeFileText } from "../../runtime/airdrop/treeFile";

// A plain implementation of the airdrop's tree, which gives the roots of release 3.0.0.

/** The Merkle tree of an airdrop round's recipient list. Each entry's index is its position in the list. */
export interface AirdropTree {
  readonly root: string;
  readonly total: bigint;
  /**
   * The Merkle proof of each entry, by entry index. Each proof lists the sibling hashes from the leaf up to the root.
   */
  readonly proofs: readonly (readonly string[])[];
}

/** Leaf hash. Hashed twice, so that no inner node (64 bytes, hashed once) can pass as a leaf. */
export function airdropLeaf(index: bigint, { account, amount }: AirdropEntry): string {
  const encoded = AbiCoder.defaultAbiCoder().encode(["uint256", "address", "uint256"], [index, account, amount]);
  return keccak256(keccak256(encoded));
}

/**
 * Builds the tree over the entries in their order. Siblings are hashed in ascending order; a node without a sibling
 * moves up unchanged.
 */
export function airdropTree(entries: readonly AirdropEntry[]): AirdropTree {
  const proofs: string[][] = entries.map(() => []);
  let level = entries.map((entry, index) => airdropLeaf(BigInt(index), entry));
  for (let depth = 0; level.length > 1; ++depth) {
    for (const [index, proof] of proofs.entries()) {
      const sibling = level[(index >> depth) ^ 1];
      if (sibling !== undefined) proof.push(sibling);
    }
    level = Array.from({ length: Math.ceil(level.length / 2) }, (_, parent) => {
      const [left, right] = level.slice(2 * parent, 2 * parent + 2);
      return right === undefined ? (left as string) : hashPair(left as string, right);
    });
  }
  const [root] = level;
  if (root === undefined) throw new RangeError("an airdrop must have at least one entry");
  return { root, total: entries.reduce((sum, { amount }) => sum + amount, 0n), proofs };
}

function hashPair(a: string, b: string): string {
  return keccak256(BigInt(a) < BigInt(b) ? concat([a, b]) : concat([b, a]));
}

/** Returns the text of the tree file that `airdrop:build` writes for some entries. */
export const treeFileOf = (entries: readonly AirdropEntry[]): string =>
  [...treeFileText(new BuiltTree(AirdropEntries.of(entries)))].join("");
