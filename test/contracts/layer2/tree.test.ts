import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroHash, hexlify, id } from "ethers";
import { ethers } from "hardhat";
import { LedgerTree, rootOf } from "../../../protocol/layer2/ledger/tree";
import { crypto } from "../../support/layer2/ledger";
import { Random } from "../../support/random";
import { scaled } from "../../support/operationCount";

async function deployTree() {
  return ethers.deployContract("LedgerTreeMock");
}

/** Some leaves of a tree, empty ones included, with their new values and their proof. */
function sample(random: Random) {
  const tree = new LedgerTree(crypto.keccak256);
  const size = 1 + random.below(60);
  const empty = new Uint8Array(32);
  const hashes = Array.from({ length: size }, () => (random.below(4) === 0 ? empty : random.bytes(32)));
  hashes.forEach((hash, index) => tree.set(index, hash));
  const root = tree.root();
  const chosen = new Set(Array.from({ length: 1 + random.below(12) }, () => random.below(size + 4)));
  if (random.below(3) === 0) chosen.add(4_294_967_295);
  const indices = [...chosen].sort((a, b) => a - b);
  const older = indices.map((index) => hashes[index] ?? empty);
  const newer = older.map((hash) => random.pick([hash, empty, random.bytes(32)]));
  const siblings = tree.prove(indices);
  return { root, indices, older, newer, siblings };
}

describe("LedgerTree in Solidity", () => {
  describe("multiproofRoot [gas]", () => {
    it("computes the same roots as the naive Solidity version and TypeScript, with less than half of the naive version's gas", async () => {
      const mock = await loadFixture(deployTree);
      const random = new Random(7);
      for (let round = 0; round < scaled(15, 60); round++) {
        const { root, indices, older, newer, siblings } = sample(random);
        const changed = rootOf(crypto.keccak256, indices, newer, siblings) as Uint8Array;
        for (const [hashes, expected] of [
          [older, root],
          [newer, changed],
        ] as const) {
          const [found, gas] = await mock.multiproofRoot(indices, hashes, [...siblings]);
          const [plain, plainGas] = await mock.plainRoot(indices, hashes, [...siblings]);
          expect([found, plain], `round ${round}`).to.deep.equal([hexlify(expected), hexlify(expected)]);
          expect(2n * gas).to.be.lessThan(plainGas);
        }
      }
    });
  });

  it("computes the same root as TypeScript from the proof of one leaf, whether or not that leaf is empty", async () => {
    const mock = await loadFixture(deployTree);
    const random = new Random(3);
    const tree = new LedgerTree(crypto.keccak256);
    const hashes = new Map([0, 1, 6, 2 ** 31 + 5].map((index) => [index, random.bytes(32)]));
    for (const [index, hash] of hashes) tree.set(index, hash);
    const root = hexlify(tree.root());
    for (const index of [...hashes.keys(), 7, 100]) {
      const found = await mock.singleRoot(index, hashes.get(index) ?? ZeroHash, [...tree.prove([index])]);
      expect(found, `leaf ${index}`).to.equal(root);
    }
  });

  it("reverts with SiblingsLeft if the proof of one leaf does not have 32 siblings", async () => {
    const mock = await loadFixture(deployTree);
    for (const count of [31, 33]) {
      await expect(mock.singleRoot(5, id("leaf"), Array<string>(count).fill(ZeroHash)))
        .to.be.revertedWithCustomError(mock, "SiblingsLeft")
        .withArgs(count, 32);
    }
  });

  it("reverts with SiblingsMissing or SiblingsLeft if a multiproof has too few or too many siblings", async () => {
    const mock = await loadFixture(deployTree);
    const leaf = id("leaf");
    const siblings = Array<string>(33).fill(ZeroHash);
    for (const call of [mock.multiproofRoot, mock.plainRoot]) {
      await expect(call([5], [leaf], siblings.slice(2)))
        .to.be.revertedWithCustomError(mock, "SiblingsMissing")
        .withArgs(31);
      await expect(call([5], [leaf], siblings))
        .to.be.revertedWithCustomError(mock, "SiblingsLeft")
        .withArgs(33, 32);
    }
  });
});
