import { loadFixture, mine } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { ZeroAddress } from "ethers";
import { encodeTransaction, type Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { Random } from "../../../support/random";
import { player, segmentOf } from "../../../support/layer2/ledger";
import {
  Layer2,
  PARAMS,
  bodyOf,
  commitmentOf,
  deployRollup,
  type PostedBatch,
  type RollupFixture,
} from "../../../support/layer2/rollup";
import { ChallengerRig } from "../../../support/layer2/adversary";

const BATCHES = 5;
const SEGMENTS = 3;

/** Returns a random transaction of one of the two players, which may be invalid or forged, with its signature. */
function randomTransaction(layer2: Layer2, random: Random, nonces: readonly bigint[]): Uint8Array {
  const who = random.below(2);
  const to = 4 - 2 * who;
  const from = 2 + 2 * who;
  const amount = BigInt(random.pick([0, 1, 500, 40_000_000]));
  const make: readonly Transaction[] = [
    { kind: "Transfer", from, to, amount },
    { kind: "Transfer", from: to, to: from, amount },
    { kind: "Withdraw", from, amount, receiver: player(who).address, fee: 0n, fillDeadline: 0n },
    { kind: "TransferToNew", from, to: player(5).address, amount },
    { kind: "OpenBalance", account: from - 1, asset: random.below(2) },
    { kind: "RevokeKey", account: from - 1, slot: 1 },
    { kind: "SessionMove", session: 6, player: 0, move: random.bytes(1) },
    { kind: "CollectFees", leaf: 5 },
  ];
  const transaction = random.pick(make);
  const nonce = (nonces[who] ?? 0n) + BigInt(random.below(2));
  const signed = transaction.kind === "CollectFees" ? [] : [layer2.sign(player(who).key, transaction, nonce)];
  return segmentOf(0, [transaction, ...signed]).subarray(1);
}

/**
 * Returns the bodies of an honest batch that begins by consuming one entry. They contain the transactions that are
 * applied, and some garbage. The other transactions are forced, and one more segment consumes them.
 */
async function honestBodies(layer2: Layer2, random: Random, nonces: readonly bigint[]): Promise<Uint8Array[]> {
  const bodies: Uint8Array[] = [];
  let forced = 0;
  for (let segment = 0; segment < SEGMENTS; segment++) {
    let body = segmentOf(segment === 0 ? 1 : 0);
    for (let left = 1 + random.below(3); left > 0; left--) {
      const transaction = randomTransaction(layer2, random, nonces);
      const longer = Uint8Array.from([...body, ...transaction]);
      if (await layer2.isForbidden([...bodies, longer])) {
        await layer2.force(layer2.fixture.stranger, transaction);
        forced++;
      } else {
        body = longer;
      }
    }
    // No transaction has the type 0, so the execution ends there.
    const garbage = random.below(3) === 0 ? [0, ...random.bytes(random.below(200))] : [];
    bodies.push(Uint8Array.from([...body, ...garbage]));
  }
  return [...bodies, segmentOf(forced)];
}

/** An honest sequencer's batches. */
async function honestBatches() {
  const fixture = await loadFixture(deployRollup);
  const layer2 = new Layer2(fixture);
  const random = new Random(7);
  await layer2.deposit(0, 1_000_000n);
  await layer2.deposit(1, 1_000_000n);
  await layer2.post(await layer2.draft([bodyOf(layer2, 2)]));
  for (let i = 1; i < BATCHES; i++) {
    const nonces = [1, 3].map((account) => {
      const leaf = layer2.ledger.leaf(account);
      return leaf?.kind === "Account" ? leaf.nonce : 0n;
    });
    layer2.ledger.discard();
    await layer2.deposit(random.below(2), 5n, 2 + 2 * random.below(2));
    await layer2.run(await honestBodies(layer2, random, nonces));
  }
  return { fixture, layer2 };
}

async function commitAll({ rollup, prover }: RollupFixture, posted: PostedBatch): Promise<void> {
  const address = await prover.getAddress();
  for (const segment of posted.segments.keys()) {
    await rollup.connect(prover).commitProof(commitmentOf(posted, segment, address));
  }
  await mine(2);
}

describe("Rollup: an honest sequencer", () => {
  it("is not slashed, because a fraud proof against any segment of any of its batches reverts with BatchIsValid [ROLLUP-3]", async () => {
    const { fixture, layer2 } = await loadFixture(honestBatches);
    const { rollup, verifier, sequencer, prover } = fixture;
    expect(await verifier.getAddress()).to.equal(await rollup.VERIFIER());
    for (const posted of layer2.batches) {
      await commitAll(fixture, posted);
      for (const segment of posted.segments.keys()) {
        const proof = layer2.proofOf(posted, segment, await prover.getAddress());
        await expect(rollup.connect(prover).proveFraud.staticCall(proof))
          .to.be.revertedWithCustomError(rollup, "BatchIsValid")
          .withArgs(posted.batch.number, segment);
      }
    }
    expect((await rollup.posterOf(sequencer)).bond).to.equal(PARAMS.bond);
  });

  it("has all of its batches re-executed by a challenger, which finds none invalid", async () => {
    const { fixture, layer2 } = await loadFixture(honestBatches);
    const rig = await ChallengerRig.start(fixture);
    await rig.settle();
    expect(rig.node.replica.at.hash).to.equal(layer2.latest.hash);
    expect(rig.ofKind("batch_applied").map(({ number }) => number)).to.deep.equal(
      layer2.batches.map(({ batch }) => batch.number),
    );
    expect(rig.ofKind("batch_invalid")).to.deep.equal([]);
    expect(rig.ofKind("proof_committed")).to.deep.equal([]);
  });

  it("is not slashed by a proof with a forged, truncated leaf that could overwrite the verifier's memory [ROLLUP-3]", async () => {
    const fixture = await loadFixture(deployRollup);
    const { rollup, verifier, prover } = fixture;
    const layer2 = new Layer2(fixture);
    await layer2.deposit(0, 1_000_000n);
    // Anybody can force this transaction. It writes to its leaf if the witness presents that as a market.
    await layer2.force(fixture.stranger, encodeTransaction({ kind: "CollectFees", leaf: 9 }));
    await layer2.run([segmentOf(2)]);
    const posted = layer2.batches.at(-1) as PostedBatch;
    await commitAll(fixture, posted);
    const proof = layer2.proofOf(posted, 0, await prover.getAddress());
    for (const length of [1, 72]) {
      const market = "0x0b".padEnd(2 + 2 * length, "1");
      const forged = witness(proof, { leaves: proof.witness.leaves.with(-1, market) });
      await expect(rollup.connect(prover).proveFraud(forged)).to.be.revertedWithCustomError(verifier, "WrongRoot");
    }
  });

  type Proof = ReturnType<Layer2["proofOf"]>;
  type Spoil = (proof: Proof, layer2: Layer2) => Proof;
  const flip = (hex: string): string => `0x${((parseInt(hex[2] as string, 16) ^ 1) & 15).toString(16)}${hex.slice(3)}`;
  const witness = (proof: Proof, change: Partial<Proof["witness"]>): Proof => ({
    ...proof,
    witness: { ...proof.witness, ...change },
  });
  const spoils: Readonly<Record<string, readonly [error: string, spoil: Spoil]>> = {
    "a modified Merkle leaf": [
      "WrongRoot",
      (proof) =>
        witness(proof, { leaves: proof.witness.leaves.map((leaf, i) => (i === 0 ? `${leaf.slice(0, -2)}7f` : leaf)) }),
    ],
    "a Merkle leaf replaced with an empty one": [
      "WrongRoot",
      (proof) => witness(proof, { leaves: proof.witness.leaves.map((leaf, i) => (i === 0 ? "0x" : leaf)) }),
    ],
    "a missing Merkle leaf": [
      "WrongRoot",
      (proof) => witness(proof, { leaves: proof.witness.leaves.slice(1), indices: proof.witness.indices.slice(1) }),
    ],
    "no Merkle leaves": ["LeafMissing", (proof) => witness(proof, { leaves: [], indices: [], siblings: [] })],
    "a leaf index without a matching leaf": [
      "LeavesUnpaired",
      (proof) => witness(proof, { indices: [...proof.witness.indices, 2n ** 32n - 1n] }),
    ],
    "a Merkle leaf at the wrong index": [
      "LeavesNotAscending",
      (proof) => witness(proof, { indices: proof.witness.indices.map((index, i) => (i === 0 ? index + 90n : index)) }),
    ],
    "a modified Merkle sibling hash": [
      "WrongRoot",
      (proof) => witness(proof, { siblings: proof.witness.siblings.map((each, i) => (i === 0 ? flip(each) : each)) }),
    ],
    "a missing Merkle sibling hash": [
      "SiblingsMissing",
      (proof) => witness(proof, { siblings: proof.witness.siblings.slice(0, -1) }),
    ],
    "an extra Merkle sibling hash": [
      "SiblingsLeft",
      (proof) => witness(proof, { siblings: [...proof.witness.siblings, ethers.ZeroHash] }),
    ],
    "no L1 queue entries": ["L1QueueEntryMissing", (proof) => witness(proof, { entries: [] })],
    "a forged L1 queue entry": [
      "L1QueueEntryMismatch",
      (proof) => witness(proof, { entries: proof.witness.entries.map((each) => `${each}00`) }),
    ],
    "an L1 queue entry from the wrong queue position": [
      "L1QueueEntryMismatch",
      (proof, layer2) => witness(proof, { entries: [ethers.hexlify(layer2.entries[0] as Uint8Array)] }),
    ],
    "a wrong pre-state root": [
      "WrongStateBefore",
      (proof) => ({ ...proof, before: { ...proof.before, root: flip(proof.before.root) } }),
    ],
    "a wrong L1 queue position in its pre-state": [
      "WrongStateBefore",
      (proof) => ({
        ...proof,
        before: { ...proof.before, queue: proof.before.queue + 1n },
      }),
    ],
    "a wrong next free leaf index in its pre-state": [
      "WrongStateBefore",
      (proof) => ({
        ...proof,
        before: { ...proof.before, nextLeaf: proof.before.nextLeaf + 1 },
      }),
    ],
    "a wrong parent batch": [
      "WrongParent",
      (proof, layer2) => ({ ...proof, parent: (layer2.batches[0] as PostedBatch).batch }),
    ],
    "a batch that was never posted": [
      "NotCanonical",
      (proof) => ({ ...proof, batch: { ...proof.batch, time: proof.batch.time - 1n } }),
    ],
    "an out-of-range segment index": [
      "SegmentOutOfRange",
      (proof) => ({ ...proof, segment: BigInt(proof.batch.segments) }),
    ],
    "the data of another batch": [
      "WrongSegments",
      (proof, layer2) => ({
        ...proof,
        opening: Layer2.openingOf(layer2.batches[1] as PostedBatch, 0),
      }),
    ],
    "the data of another segment": [
      "WrongSegment",
      (proof, layer2) => ({
        ...proof,
        opening: Layer2.openingOf(layer2.batches.at(-1) as PostedBatch, 1),
      }),
    ],
  };
  for (const [name, [error, spoil]] of Object.entries(spoils)) {
    it(`is not slashed by a tampered fraud proof that has ${name}`, async () => {
      const { fixture, layer2 } = await loadFixture(honestBatches);
      const { rollup, prover, sequencer } = fixture;
      const posted = layer2.batches.at(-1) as PostedBatch;
      await commitAll(fixture, posted);
      const proof = spoil(layer2.proofOf(posted, 0, await prover.getAddress()), layer2);
      const parts = [rollup, fixture.verifier, fixture.calldataSegments];
      const errors = new Set(parts.flatMap((part) => part.interface.fragments.map((each) => each.format("full"))));
      const rejecting = { interface: new ethers.Interface([...errors].filter((each) => each.startsWith("error "))) };
      await expect(rollup.connect(prover).proveFraud(proof)).to.be.revertedWithCustomError(rejecting, error);
      expect(await rollup.batchHashOf(posted.batch.number)).to.equal(posted.hash);
      expect((await rollup.posterOf(sequencer)).bond).to.equal(PARAMS.bond);
      expect(await rollup.owed(prover, ZeroAddress)).to.equal(0n);
    });
  }
});
