import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { concat, keccak256, ZeroAddress, getAddress } from "ethers";
import type { AirdropEntry } from "../../protocol/token/airdrop";
import { AirdropEntries } from "../../runtime/airdrop/airdropEntries";
import { AirdropTree } from "../../runtime/airdrop/airdropTree";
import { readTreeFile, TreeFileError } from "../../runtime/airdrop/treeFile";
import { airdropLeaf, airdropTree, treeFileOf } from "../support/airdropModel";
import { temporaryFolder } from "../support/temporaryFolder";

const entries = (count: number): readonly AirdropEntry[] =>
  Array.from({ length: count }, (_, index) => ({
    account: `0x${(index + 1).toString(16).padStart(40, "0")}`,
    amount: 10n ** 18n * BigInt(index + 1),
  }));

function rootOf(leaf: string, proof: readonly string[]): string {
  return proof.reduce(
    (node, sibling) => keccak256(BigInt(node) < BigInt(sibling) ? concat([node, sibling]) : concat([sibling, node])),
    leaf,
  );
}

describe("AirdropTree", () => {
  it("computes a leaf as the double keccak256 hash of the index, account and amount", () => {
    const [entry] = entries(1) as [AirdropEntry];
    // keccak256 of keccak256 of index 0, account 1 and 10^18, 32 bytes each.
    expect(airdropLeaf(0n, entry)).to.equal("0xa07c47999914533524b061ea33d8d650b5c240ce14f38b2868b31bc63fb252ee");
  });

  it("gives the model's root and a valid proof for every entry, for lists of 1 to 100 entries", () => {
    for (const count of [1, 2, 3, 4, 5, 7, 8, 9, 31, 33, 100]) {
      const list = entries(count).toReversed();
      const { root, proofs, total } = airdropTree(list);
      const tree = new AirdropTree(AirdropEntries.of(list));
      expect([tree.root, tree.entries.total]).to.deep.equal([root, total]);
      for (const [index, entry] of list.entries()) {
        const { proof = [], ...claim } = tree.claimOf(entry.account) ?? {};
        expect(claim).to.deep.equal({ index, account: getAddress(entry.account), amount: `${entry.amount}`, root });
        expect(proof).to.deep.equal(proofs[index]);
        expect(rootOf(airdropLeaf(BigInt(index), entry), proof), `${index} of ${count}`).to.equal(root);
      }
      expect(tree.claimOf(ZeroAddress)).to.equal(undefined);
    }
  });

  it("throws RangeError for an empty list", () => {
    expect(() => new AirdropTree(new AirdropEntries())).to.throw(RangeError);
  });
});

describe("readTreeFile", () => {
  const read = (text: string): Promise<AirdropTree> => {
    const path = join(temporaryFolder("tree-"), "tree.json");
    writeFileSync(path, text);
    return readTreeFile(path);
  };

  it("reads a list that spans several chunks and pages", async () => {
    const list = entries(4_200);
    const tree = await read(treeFileOf(list));
    expect(tree.root).to.equal(airdropTree(list).root);
    expect(tree.claimOf(list[4_100]?.account ?? "")?.index).to.equal(4_100);
  });

  const FILE = treeFileOf(entries(3));
  for (const [problem, text, cause] of [
    ["is cut off", FILE.slice(0, -4), "changed since"],
    ["has text after its end", `${FILE}{}`, "changed since"],
    ["has another amount", FILE.replace('"2000', '"3000'), "changed since"],
    ["has an entry that is not one", FILE.replace('["0x', 'null, ["0x'), "changed since"],
    ["is empty", "", "changed since"],
    ["is from a newer release", FILE.replace("airdrop-2", "airdrop-3"), "newer release"],
    ["is deeply nested", "[".repeat(1_000_000), "limit of 64 levels"],
    ["is small but deeply nested", "[".repeat(30_000) + "]".repeat(30_000), "limit of 64 levels"],
    ["has an endless string", `{"root":"${"a".repeat(1_000_000)}`, "limit of 100,000 characters"],
  ] as const) {
    it(`refuses a file that ${problem}`, async () => {
      const error = await read(text).catch((thrown: unknown) => thrown);
      expect(error).to.be.instanceOf(TreeFileError).with.property("message").that.contains(cause);
    });
  }
});
