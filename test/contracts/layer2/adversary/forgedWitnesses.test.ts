import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { concat, getBytes, toBeHex } from "ethers";
import { Ledger } from "../../../../protocol/layer2/ledger/ledger";
import { encodeTransaction } from "../../../../protocol/layer2/transactions/transactions";
import type { WitnessStruct } from "../../../../typechain-types/contracts/layer2/RollupVerifier";
import { crypto, digests, signInContext } from "../../../support/layer2/ledger";
import { PLAYERS, SegmentGenerator } from "../../../support/layer2/segmentGenerator";
import { Twins } from "../../../support/layer2/twins";
import { Random } from "../../../support/random";

const SEED = 7;
const SEGMENTS = 24;
const LEAF_KINDS = 12;
/** Makes each segment read the last leaf of its witness, which the leaves' hashes follow in memory. */
const READ_LAST = encodeTransaction({ kind: "CollectFees", leaf: 1_000 });

/** Corrupted parts of a witness, by name. */
function forgeriesOf(
  { indices, leaves }: WitnessStruct,
  random: Random,
  kind: number,
): Record<string, Partial<WitnessStruct>> {
  const at = random.pick([0, ...[...leaves.keys()].filter((i) => leaves[i] !== "0x")]);
  const [index, leaf] = [indices[at]!, getBytes(leaves[at]!)];
  const offset = random.below(leaf.length + 1);
  const [head, tail] = [leaf.slice(0, offset), leaf.slice(offset + 1)];
  return {
    shortened: { leaves: leaves.with(at, head) },
    lengthened: { leaves: leaves.with(at, concat([leaf, random.bytes(random.pick([1, 65, 82]))])) },
    changed: { leaves: leaves.with(at, concat([head, random.bytes(1), tail])) },
    invented: { leaves: leaves.with(-1, toBeHex(kind)) },
    omitted: { indices: indices.toSpliced(at, 1), leaves: leaves.toSpliced(at, 1) },
    doubled: { indices: indices.toSpliced(at, 0, index), leaves: leaves.toSpliced(at, 0, "0x") },
    reordered: { indices: random.pick([indices, indices.toReversed()]), leaves: leaves.toReversed() },
  };
}

describe("a forged witness", () => {
  it("makes the verifier revert or return the true result", async () => {
    const twins = await loadFixture(Twins.deploy);
    const [ledger, random] = [new Ledger(crypto), new Random(SEED)];
    const generator = new SegmentGenerator(new Random(SEED), ledger, twins.games, (number, ...signed) =>
      signInContext(PLAYERS[number]!.key, ...signed),
    );
    const variants = new Set<string>();
    for (let number = 0; number < SEGMENTS; number++) {
      const generated = generator.next();
      const segment = { ...generated, parts: [READ_LAST, ...generated.parts] };
      // A forged leaf can make the segment append more leaves.
      const surplus = Array.from({ length: 8 }, (_, i) => ledger.nextLeaf + i);
      const { call, applied, difference } = await twins.execute(ledger, segment, { digests, crypto }, surplus);
      expect(difference, `segment ${number}`).to.equal(undefined);
      for (const variant of applied) variants.add(variant);

      const [state, context, body, witness] = call;
      for (const [name, forged] of Object.entries(forgeriesOf(witness, random, 1 + (number % LEAF_KINDS)))) {
        const response = await twins.verify([state, context, body, { ...witness, ...forged }]);
        if (!response.startsWith("failed"))
          expect(response, `${name} in segment ${number}`).to.equal(await twins.verify(call));
      }
    }
    expect(variants.size).to.be.greaterThan(15);
  });
});
