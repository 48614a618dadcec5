import { anyValue } from "@nomicfoundation/hardhat-chai-matchers/withArgs";
import { time, mine } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { ZeroAddress, getBytes, hexlify, id } from "ethers";
import type { OperatorMock } from "../../../typechain-types";
import { deploy } from "../../support/contracts/crosschain";
import { crypto, player } from "../../support/layer2/ledger";
import { Random } from "../../support/random";
import {
  DAY,
  IDLE,
  Layer2,
  PARAMS,
  bodyOf,
  claimOn,
  commit,
  commitmentOf,
  deployRollupFrom,
  hashOf,
  loadPlayed,
  stateHashOf,
  type Draft,
  type Played,
} from "../../support/layer2/rollup";
import { segmentHash } from "../../../protocol/layer2/batch";
import { nextQueueHash } from "../../../protocol/layer2/batches/queueHash";

const ALICE = player(0);
const TRANSFER = { kind: "Transfer", from: 2, to: 4, amount: 7n } as const;
const REWARD = PARAMS.bond / 2n;
const BURNED = "0x000000000000000000000000000000000000dEaD";
const ZERO = ethers.ZeroHash;

/** Three segments, each with one transfer. */
async function draftThree(layer2: Layer2): Promise<Draft> {
  return layer2.draft([0n, 1n, 2n].map((nonce) => bodyOf(layer2, 0, [ALICE.key, TRANSFER, nonce])));
}

async function postInvalid(played: Played, at = 1, poster = played.sequencer) {
  return played.layer2.post(Layer2.lie(await draftThree(played.layer2), at), poster);
}

describe("Rollup: proveFraud", () => {
  for (const at of [0, 1, 2]) {
    it(`rolls back a three-segment batch that claims a wrong state after the segment at index ${at}, and slashes the poster's bond`, async () => {
      const played = await loadPlayed();
      const { rollup, layer2, prover, stranger, sequencer } = played;
      const posted = await postInvalid(played, at);
      await commit(played, posted, at);
      const proving = rollup.connect(stranger).proveFraud(layer2.proofOf(posted, at, await prover.getAddress()));
      await expect(proving)
        .to.emit(rollup, "FraudProven")
        .withArgs(3, posted.hash, await sequencer.getAddress(), await prover.getAddress(), REWARD);
      await expect(proving).to.changeEtherBalances([rollup, BURNED, stranger], [-REWARD, REWARD, 0]);
      const { batch } = layer2.batches[1]!;
      const head = await rollup.head();
      expect([...head]).to.deep.equal([2n, batch.time, 2n, batch.postedAt, batch.blockNumber, 2n, false]);
      expect(await rollup.batchHashOf(3)).to.equal(ZERO);
      expect(await rollup.isProvenInvalid(posted.hash)).to.equal(true);
      expect((await rollup.posterOf(sequencer)).bond).to.equal(0);
    });
  }

  it("accepts a proof against a batch that claims L1 queue entries that its segments do not consume", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, prover } = played;
    await layer2.deposit(0, 5n);
    const draft = await layer2.draft([bodyOf(layer2, 0)]);
    const posted = await layer2.post(Layer2.lie(draft, 0, (state) => ({ ...state, queue: 3n })));
    await commit(played, posted, 0);
    await expect(rollup.proveFraud(layer2.proofOf(posted, 0, await prover.getAddress()))).to.emit(
      rollup,
      "FraudProven",
    );
  });

  it("reverts with BatchIsValid for every segment of a valid batch [ROLLUP-3]", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, prover } = played;
    await layer2.deposit(2, 9n);
    const transfers = [0n, 1n, 2n].map((nonce) => bodyOf(layer2, 0, [ALICE.key, TRANSFER, nonce]));
    const posted = await layer2.run([bodyOf(layer2, 1), ...transfers]);
    for (const at of posted.segments.keys()) {
      await commit(played, posted, at);
      await expect(rollup.proveFraud(layer2.proofOf(posted, at, await prover.getAddress())))
        .to.be.revertedWithCustomError(rollup, "BatchIsValid")
        .withArgs(3, at);
    }
  });

  it("reverts for any tampered witness or proof field against a valid batch", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, prover } = played;
    await layer2.deposit(2, 9n);
    const posted = await layer2.run([bodyOf(layer2, 1, [ALICE.key, TRANSFER, 0n])]);
    await commit(played, posted, 0);
    const proof = layer2.proofOf(posted, 0, await prover.getAddress());
    const random = new Random(11);
    const bent = (bytes: string): string => {
      const changed = getBytes(bytes);
      if (changed.length === 0) return "0x01";
      changed[random.below(changed.length)]! ^= 1 + random.below(255);
      return hexlify(changed);
    };
    const replace = <Value>(list: readonly Value[], by: (value: Value) => Value): Value[] => {
      const at = random.below(list.length);
      return list.map((value, i) => (i === at ? by(value) : value));
    };
    const without = <Value>(list: readonly Value[]): Value[] => {
      const at = random.below(list.length);
      return list.filter((_, i) => i !== at);
    };
    const { witness } = proof;
    const changes: readonly (() => typeof proof)[] = [
      () => ({ ...proof, witness: { ...witness, leaves: replace(witness.leaves, bent) } }),
      () => ({ ...proof, witness: { ...witness, siblings: replace(witness.siblings, bent) } }),
      () => ({ ...proof, witness: { ...witness, siblings: without(witness.siblings) } }),
      () => ({ ...proof, witness: { ...witness, siblings: [...witness.siblings, id("one more")] } }),
      () => ({ ...proof, witness: { ...witness, entries: replace(witness.entries, bent) } }),
      () => ({ ...proof, witness: { ...witness, entries: [] } }),
      () => ({ ...proof, witness: { ...witness, entries: [...witness.entries, bent(witness.entries[0]!)] } }),
      () => ({ ...proof, witness: { ...witness, indices: replace(witness.indices, (index) => index + 1n) } }),
      () => ({ ...proof, witness: { ...witness, indices: [...witness.indices].reverse() } }),
      () => {
        const at = random.below(witness.leaves.length);
        const rest = <Value>(list: readonly Value[]): Value[] => list.filter((_, i) => i !== at);
        return { ...proof, witness: { ...witness, indices: rest(witness.indices), leaves: rest(witness.leaves) } };
      },
      () => ({ ...proof, witness: { ...witness, leaves: witness.leaves.map(() => "0x") } }),
      () => ({
        ...proof,
        opening: Layer2.openingOf({ ...posted, segments: [{ ...posted.segments[0]!, body: Uint8Array.of(0) }] }, 0),
      }),
      () => ({ ...proof, opening: bent(proof.opening) }),
      () => ({ ...proof, before: { ...proof.before, nextLeaf: proof.before.nextLeaf + 1 } }),
      () => ({ ...proof, before: { ...proof.before, queue: 0n } }),
      () => ({ ...proof, batch: { ...proof.batch, queueTime: 0n } }),
      () => ({ ...proof, parent: { ...proof.parent, time: 0n } }),
    ];
    for (const change of [...changes, ...changes, ...changes]) {
      await expect(rollup.proveFraud.staticCall(change()), String(change)).to.be.reverted;
    }
    expect((await rollup.head()).number).to.equal(3);
  });

  it("reverts with a specific error for a wrong previous state, parent, segment index, segment data or L1 queue entry", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, prover, calldataSegments, beginning } = played;
    await layer2.deposit(2, 9n);
    const bodies = [bodyOf(layer2, 1), bodyOf(layer2, 0, [ALICE.key, TRANSFER, 0n])];
    const posted = await layer2.run(bodies);
    const proverAddress = await prover.getAddress();
    for (const at of [0, 1]) await commit(played, posted, at);
    const proof = layer2.proofOf(posted, 0, proverAddress);
    const second = layer2.proofOf(posted, 1, proverAddress);
    const rejected = (changed: typeof proof, error: string, contract: { interface: object } = rollup) =>
      expect(rollup.proveFraud(changed)).to.be.revertedWithCustomError(contract as never, error);

    const wrong = { ...proof.before, nextLeaf: 77 };
    await rejected({ ...proof, before: wrong }, "WrongStateBefore").withArgs(
      stateHashOf(wrong),
      stateHashOf(proof.before),
    );
    // The commitment includes the previous segment's claim together with its bytes.
    await rejected({ ...second, before: wrong }, "WrongSegment", calldataSegments);
    await rejected({ ...proof, parent: beginning }, "WrongParent").withArgs(hashOf(beginning), posted.batch.parent);
    await rejected({ ...proof, segment: 2n }, "SegmentOutOfRange").withArgs(2, 2);
    await rejected({ ...second, opening: proof.opening }, "WrongSegment", calldataSegments);
    const other = { ...posted, segments: posted.segments.slice(0, 1) };
    await rejected({ ...proof, opening: Layer2.openingOf(other, 0) }, "WrongSegments", calldataSegments);
    const entry = "0x1234";
    await rejected({ ...proof, witness: { ...proof.witness, entries: [entry] } }, "L1QueueEntryMismatch").withArgs(
      2,
      nextQueueHash((await rollup.l1QueueEntryOf(1)).queueHash, ethers.getBytes(entry)),
      (await rollup.l1QueueEntryOf(2)).queueHash,
    );
    const witness = { ...proof.witness, entries: [...proof.witness.entries, entry] };
    await rejected({ ...proof, witness }, "L1QueueEntryMismatch").withArgs(3, anyValue, anyValue);
  });

  it("reverts with WrongSegment if the proof's segment body or claimed state differs from the posted one", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, prover, calldataSegments } = played;
    const posted = await layer2.post(await draftThree(layer2));
    await commit(played, posted, 1);
    const proof = layer2.proofOf(posted, 1, await prover.getAddress());
    const hashes = posted.segments.map((segment) => segmentHash(crypto, segment));
    const [first, second] = posted.segments.map(({ body, claimed }) => ({ body, claimed }));
    for (const shown of [
      { ...second!, body: Uint8Array.of(0) },
      { ...second!, claimed: first!.claimed },
    ]) {
      const value = [hashes, ethers.keccak256(first!.body), shown.body, shown.claimed];
      const opening = ethers.AbiCoder.defaultAbiCoder().encode(["tuple(bytes32[],bytes32,bytes,bytes32)"], [value]);
      await expect(rollup.proveFraud({ ...proof, opening }))
        .to.be.revertedWithCustomError(calldataSegments, "WrongSegment")
        .withArgs(1, segmentHash(crypto, shown), hashes[1]);
    }
  });

  it("reads the last segment's claimed state from the batch, not from the data that the prover supplies", async () => {
    const { layer2, calldataSegments } = await loadPlayed();
    const posted = await layer2.run([bodyOf(layer2, 0)]);
    const [segment] = posted.segments;
    const value = [[segmentHash(crypto, segment!)], ZERO, segment!.body, ZERO];
    const opening = ethers.AbiCoder.defaultAbiCoder().encode(["tuple(bytes32[],bytes32,bytes,bytes32)"], [value]);
    const { claimed } = await calldataSegments.open(posted.batch.data, 1, 0, ZERO, segment!.claimed, opening);
    expect(claimed).to.equal(ethers.hexlify(segment!.claimed));
  });

  it("reverts with WrongParent for the genesis batch, and with NotCanonical for a batch of another rollup", async () => {
    const played = await loadPlayed();
    const { rollup, beginning, layer2, prover, manager, gateway, wallets } = played;
    const posted = layer2.batches[1]!;
    const begun = { ...posted, batch: beginning, hash: hashOf(beginning) };
    await commit(played, begun, 0);
    const proof = layer2.proofOf(posted, 0, await prover.getAddress());
    await expect(rollup.proveFraud({ ...proof, batch: beginning, parent: beginning }))
      .to.be.revertedWithCustomError(rollup, "WrongParent")
      .withArgs(hashOf(beginning), ZERO);

    const elsewhere = await deployRollupFrom(await ethers.getSigners(), PARAMS, undefined, {
      manager,
      gateway,
      wallets,
    });
    const foreign = new Layer2(elsewhere);
    const there = await foreign.post(Layer2.lie(await foreign.draft([Uint8Array.of(0)]), 0));
    await commit(played, there, 0);
    await expect(rollup.proveFraud(foreign.proofOf(there, 0, await prover.getAddress())))
      .to.be.revertedWithCustomError(rollup, "NotCanonical")
      .withArgs(1, there.hash);
    // Signatures are valid for one rollup: elsewhere they have no effect.
    const transfer = bodyOf(layer2, 0, [ALICE.key, TRANSFER, 0n]);
    await foreign.deposit(0, 1_000n);
    await foreign.deposit(1, 1_000n);
    foreign.forgetFrom(there);
    const { segments } = await foreign.draft([bodyOf(foreign, 2), transfer!]);
    expect(segments[1]!.after.root).to.deep.equal(segments[1]!.before.root);
  });

  it("rewards the prover who committed to the proof, even if an attacker copies it from the mempool", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, prover, stranger } = played;
    const posted = await postInvalid(played);
    await commit(played, posted, 1);
    const proof = layer2.proofOf(posted, 1, await prover.getAddress());
    // The copy names the thief as prover: that commitment does not exist, or is too young.
    const thief = await stranger.getAddress();
    const copy = { ...proof, prover: thief };
    const commitment = commitmentOf(posted, 1, thief);
    await expect(rollup.connect(stranger).proveFraud(copy))
      .to.be.revertedWithCustomError(rollup, "NoCommitment")
      .withArgs(commitment);
    const committing = await rollup.connect(stranger).commitProof(commitment);
    await expect(rollup.connect(stranger).proveFraud(copy))
      .to.be.revertedWithCustomError(rollup, "CommitmentTooYoung")
      .withArgs(commitment, committing.blockNumber! + 2);
    await expect(rollup.connect(stranger).proveFraud(proof)).to.emit(rollup, "FraudProven");
    expect(await rollup.owed(prover, ZeroAddress)).to.equal(REWARD);
    expect(await rollup.owed(thief, ZeroAddress)).to.equal(0);
  });

  it("reverts with NoCommitment if the prover committed to a different witness", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, prover } = played;
    const draft = await layer2.draft([bodyOf(layer2, 0, [ALICE.key, TRANSFER, 0n])]);
    const posted = await layer2.post(Layer2.lie(draft, 0));
    const proof = layer2.proofOf(posted, 0, await prover.getAddress());
    for (const part of ["indices", "leaves", "siblings"]) {
      await commit(played, posted, 0, { ...proof.witness, [part]: [] });
    }
    await commit(played, posted, 0, { ...proof.witness, entries: ["0x00"] });
    await expect(rollup.proveFraud(proof))
      .to.be.revertedWithCustomError(rollup, "NoCommitment")
      .withArgs(commitmentOf(posted, 0, proof.prover));
  });

  it("keeps the block number of the first commitProof call if the same commitment is submitted again", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, prover, stranger } = played;
    const posted = await postInvalid(played);
    const commitment = commitmentOf(posted, 1, await prover.getAddress());
    const committing = await rollup.connect(prover).commitProof(commitment);
    await expect(committing)
      .to.emit(rollup, "ProofCommitted")
      .withArgs(commitment, await prover.getAddress());
    await rollup.connect(stranger).commitProof(commitment);
    expect(await rollup.committedAt(commitment)).to.equal(committing.blockNumber);
    await expect(rollup.proveFraud(layer2.proofOf(posted, 1, await prover.getAddress()))).to.emit(
      rollup,
      "FraudProven",
    );
  });

  it("also rolls back the descendants of an invalid batch, without slashing their posters' bonds", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, prover, other, admin } = played;
    const posted = await postInvalid(played, 2);
    await rollup.connect(admin).setSequencer(other, true);
    const above: string[] = [];
    for (let i = 0; i < 3; i++) {
      const { hash } = await layer2.post(await layer2.draft([Uint8Array.of(0)]), other);
      above.push(hash);
    }
    expect((await rollup.head()).number).to.equal(6);
    await commit(played, posted, 2);
    await rollup.proveFraud(layer2.proofOf(posted, 2, await prover.getAddress()));
    expect((await rollup.head()).number).to.equal(2);
    expect((await rollup.posterOf(other)).bond).to.equal(PARAMS.bond);
    for (const hash of above) expect(await rollup.isProvenInvalid(hash)).to.equal(false);
    for (const number of [3, 4, 5, 6]) expect(await rollup.batchHashOf(number)).to.equal(ZERO);

    // A batch that was rolled back is no longer canonical, and the true one takes its number.
    await expect(rollup.proveFraud(layer2.proofOf(posted, 2, await prover.getAddress())))
      .to.be.revertedWithCustomError(rollup, "NotCanonical")
      .withArgs(3, posted.hash);
    layer2.forgetFrom(posted);
    const honest = await layer2.post(await draftThree(layer2), other);
    expect(await rollup.batchHashOf(3)).to.equal(honest.hash);
    for (const number of [4, 5, 6]) expect(await rollup.batchHashOf(number)).to.equal(ZERO);
    await commit(played, honest, 2);
    await expect(rollup.proveFraud(layer2.proofOf(honest, 2, await prover.getAddress())))
      .to.be.revertedWithCustomError(rollup, "BatchIsValid")
      .withArgs(3, 2);
  });

  it("slashes a bond only once, and still rolls back a second invalid batch of the same poster", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, prover, sequencer } = played;
    const proverAddress = await prover.getAddress();
    const first = await postInvalid(played, 2);
    const drafted = await layer2.draft([Uint8Array.of(0)]);
    const second = await layer2.post(Layer2.lie(drafted, 0, (state) => ({ ...state, nextLeaf: 99 })));
    // A second false batch, built on the first: its state before is the first one's claim.
    const lied = first.batch.state;
    const proof = { ...layer2.proofOf(second, 0, proverAddress), before: lied };
    await commit(played, second, 0);
    await expect(rollup.proveFraud(proof))
      .to.emit(rollup, "FraudProven")
      .withArgs(4, second.hash, await sequencer.getAddress(), proverAddress, REWARD);
    await expect(rollup.connect(sequencer).postBatch(await claimOn(layer2), IDLE))
      .to.be.revertedWithCustomError(rollup, "BondMissing")
      .withArgs(await sequencer.getAddress(), 0, PARAMS.bond);
    layer2.forgetFrom(second);
    await commit(played, first, 2);
    await expect(rollup.proveFraud(layer2.proofOf(first, 2, proverAddress)))
      .to.emit(rollup, "FraudProven")
      .withArgs(3, first.hash, await sequencer.getAddress(), proverAddress, 0);
    expect(await rollup.owed(prover, ZeroAddress)).to.equal(REWARD);
    expect((await rollup.head()).number).to.equal(2);
  });

  it("accepts a proof until the last second of the challenge period, then reverts with BatchIsFinal [ROLLUP-3]", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, prover } = played;
    const posted = await postInvalid(played);
    await commit(played, posted, 1);
    const proof = layer2.proofOf(posted, 1, await prover.getAddress());
    const finalAt = posted.batch.postedAt + PARAMS.challengeSeconds;
    const snapshot = (await ethers.provider.send("evm_snapshot", [])) as string;
    await time.setNextBlockTimestamp(finalAt);
    await expect(rollup.proveFraud(proof)).to.be.revertedWithCustomError(rollup, "BatchIsFinal").withArgs(3);
    await ethers.provider.send("evm_revert", [snapshot]);
    await time.setNextBlockTimestamp(finalAt - 1n);
    await expect(rollup.proveFraud(proof)).to.emit(rollup, "FraudProven");
  });

  it("pays the prover's reward only once if the receiver reenters withdraw", async () => {
    const played = await loadPlayed();
    const { rollup, layer2 } = played;
    const receiver = await deploy<OperatorMock>("OperatorMock");
    const posted = await postInvalid(played);
    const call = rollup.interface.encodeFunctionData("commitProof", [
      commitmentOf(posted, 1, await receiver.getAddress()),
    ]);
    await receiver.execute(rollup, call);
    await mine(2);
    await rollup.proveFraud(layer2.proofOf(posted, 1, await receiver.getAddress()));
    const withdrawal = rollup.interface.encodeFunctionData("withdraw", [ZeroAddress, await receiver.getAddress()]);
    await receiver.setReaction(rollup, withdrawal);
    const taking = receiver.execute(rollup, withdrawal);
    await expect(taking)
      .to.emit(rollup, "PayoutWithdrawn")
      .withArgs(await receiver.getAddress(), ZeroAddress, await receiver.getAddress(), REWARD);
    await expect(taking).to.changeEtherBalances([rollup, receiver], [-REWARD, REWARD]);
    expect(await receiver.reacted()).to.equal(false);
    await expect(receiver.execute(rollup, withdrawal))
      .to.be.revertedWithCustomError(rollup, "NothingOwed")
      .withArgs(ZeroAddress);
    await receiver.setRejects(true);
  });

  it("does not let a poster of daily invalid batches delay the finality of earlier batches or prevent the freeze", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, prover, sequencer } = played;
    const honest = layer2.batches[1]!;
    const { postedAt } = honest.batch;
    for (let day = 1n; ; day++) {
      await time.increaseTo(postedAt + day * DAY - DAY / 2n);
      if ((await rollup.posterOf(sequencer)).bond === 0n) {
        await rollup.connect(sequencer).payBond({ value: PARAMS.bond });
      }
      const posted = await layer2.post(Layer2.lie(await layer2.draft([Uint8Array.of(0)]), 0));
      await commit(played, posted, 0);
      await time.setNextBlockTimestamp(postedAt + day * DAY);
      const proving = rollup.proveFraud(layer2.proofOf(posted, 0, await prover.getAddress()));
      await expect(proving).to.emit(rollup, "FraudProven");
      layer2.forgetFrom(posted);
      if (day < 8n) {
        await expect(proving).not.to.emit(rollup, "RollupFrozen");
        continue;
      }
      await expect(proving).to.emit(rollup, "RollupFrozen").withArgs(2, honest.hash);
      break;
    }
    expect((await rollup.head()).frozen).to.equal(true);
    expect((await rollup.finalState(honest.batch)).root).to.equal(honest.batch.state.root);
  });
});
