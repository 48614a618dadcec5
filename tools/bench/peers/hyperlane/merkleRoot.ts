import { ZeroHash, concat, keccak256 } from "ethers";

const DEPTH = 32;

/** Returns the root of Hyperlane's message tree, whose unused leaves are zero. */
export function merkleRoot(leaves: readonly string[]): string {
  let level = leaves;
  let empty = ZeroHash;
  for (let depth = 0; depth < DEPTH; depth++) {
    const parents: string[] = [];
    for (let at = 0; at < level.length; at += 2) {
      parents.push(keccak256(concat([level[at] as string, level[at + 1] ?? empty])));
    }
    level = parents;
    empty = keccak256(concat([empty, empty]));
  }
  return level[0] ?? empty;
}
