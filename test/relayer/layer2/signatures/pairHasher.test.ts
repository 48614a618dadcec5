import { expect } from "chai";
import { ZeroHash, getBytes, hexlify, keccak256 } from "ethers";
import type { PairHasher } from "../../../../protocol/layer2/crypto";
import { LedgerTree, rootOf } from "../../../../protocol/layer2/ledger/tree";
import { createPairHasher } from "../../../../relayer/layer2/signatures/pairHasher";
import { Random } from "../../../support/random";

const hash = (bytes: Uint8Array): Uint8Array => getBytes(keccak256(bytes));

describe("PairHasher: hashing many pairs of Merkle tree nodes at once", () => {
  let hasher: PairHasher;
  before(async () => {
    hasher = await createPairHasher();
  });

  function parentsOf(pairs: readonly Uint8Array[]): readonly string[] {
    for (const [i, pair] of pairs.entries()) hasher.input.set(pair, 64 * i);
    hasher.hash(pairs.length);
    return pairs.map((_, i) => hexlify(hasher.output.subarray(32 * i, 32 * (i + 1))));
  }

  it("returns the same keccak256 hashes as ethers for odd and even numbers of pairs, up to its capacity", () => {
    const random = new Random(1);
    for (const count of [hasher.capacity, hasher.capacity - 1, 0, 1, 2, 3]) {
      const pairs = Array.from({ length: count }, () => random.bytes(64));
      expect(parentsOf(pairs)).to.deep.equal(pairs.map((pair) => keccak256(pair)));
    }
  });

  it("returns zero for an all-zero pair at an even or odd position, and a hash if any byte is set", () => {
    const zeros = new Uint8Array(64);
    expect(parentsOf([zeros, zeros, zeros])).to.deep.equal([ZeroHash, ZeroHash, ZeroHash]);
    for (let at = 0; at < 64; at++) {
      const pair = zeros.with(at, 1);
      expect(parentsOf([zeros, pair, pair, zeros])).to.deep.equal([
        ZeroHash,
        keccak256(pair),
        keccak256(pair),
        ZeroHash,
      ]);
    }
  });

  it("produces the correct Merkle root if more leaves change than it can hash in one call", () => {
    const random = new Random(2);
    const tree = new LedgerTree(hash, undefined, hasher);
    const indices = Array.from({ length: 2 * hasher.capacity + 3 }, (_, i) => i + 1);
    const leaves = indices.map(() => random.bytes(32));
    for (const [i, index] of indices.entries()) tree.set(index, leaves[i]!);
    const root = tree.root();
    const emptySiblings = tree.prove(indices).map(() => new Uint8Array(32));
    expect(root).to.deep.equal(rootOf(hash, indices, leaves, emptySiblings));

    for (const index of indices) tree.set(index, new Uint8Array(32));
    expect(hexlify(tree.root())).to.equal(ZeroHash);
  });
});
