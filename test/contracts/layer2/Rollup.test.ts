import { expect } from "chai";
import { ethers } from "hardhat";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { ZeroAddress } from "ethers";
import { player } from "../../support/layer2/ledger";
import { Layer2, PARAMS, bodyOf, commit, hashOf, loadPlayed, stateHashOf } from "../../support/layer2/rollup";

const ALICE = player(0);
const BURNED = "0x000000000000000000000000000000000000dEaD";

describe("Rollup", () => {
  it("accepts a valid batch, and on a fraud proof rolls back an invalid one and slashes its poster's bond", async () => {
    const { layer2, ...fixture } = await loadPlayed();
    const { rollup, sequencer, prover } = fixture;
    const first = layer2.batches[1]!;
    await expect(rollup.deploymentTransaction()).to.emit(rollup, "BatchPosted").withArgs(0, hashOf(fixture.beginning));
    expect(await rollup.batchHashOf(0)).to.equal(hashOf(fixture.beginning));
    expect(await rollup.batchHashOf(2)).to.equal(first.hash);

    const transfer = { kind: "Transfer", from: 2, to: 4, amount: 7n } as const;
    const bodies = [bodyOf(layer2, 0, [ALICE.key, transfer, 0n]), bodyOf(layer2, 0, [ALICE.key, transfer, 1n])];
    const draft = await layer2.draft(bodies);
    const posted = await layer2.post(Layer2.lie(draft, 0));
    expect(await rollup.batchHashOf(3)).to.equal(posted.hash);

    await commit(fixture, posted, 0);
    const proof = layer2.proofOf(posted, 0, await prover.getAddress());
    const reward = PARAMS.bond / 2n;
    const proving = rollup.proveFraud(proof);
    await expect(proving)
      .to.emit(rollup, "FraudProven")
      .withArgs(3, posted.hash, await sequencer.getAddress(), await prover.getAddress(), reward);
    await expect(proving).to.changeEtherBalances([rollup, BURNED], [-reward, reward]);
    expect(await rollup.batchHashOf(3)).to.equal(`0x${"0".repeat(64)}`);
    expect((await rollup.head()).number).to.equal(2);
    expect(await rollup.isProvenInvalid(posted.hash)).to.equal(true);
    expect(await rollup.isProvenInvalid(first.hash)).to.equal(false);
    await expect(rollup.connect(prover).withdraw(ZeroAddress, prover)).to.changeEtherBalance(prover, reward);
    // Only the other poster's bond is still owed: all the rest is fees.
    await rollup.withdrawL1QueueFees(BURNED);
    expect(await ethers.provider.getBalance(rollup)).to.equal(PARAMS.bond);
  });

  it("returns a batch's state only once it is final, and reverts a fraud proof against a valid segment", async () => {
    const { layer2, ...fixture } = await loadPlayed();
    const { rollup, prover } = fixture;
    const posted = layer2.batches[1]!;
    await commit(fixture, posted, 0);
    const proof = layer2.proofOf(posted, 0, await prover.getAddress());
    await expect(rollup.proveFraud(proof)).to.be.revertedWithCustomError(rollup, "BatchIsValid").withArgs(2, 0);

    const finalAt = posted.batch.postedAt + PARAMS.challengeSeconds;
    await expect(rollup.finalState(posted.batch))
      .to.be.revertedWithCustomError(rollup, "BatchNotFinal")
      .withArgs(2, finalAt);
    await time.increaseTo(finalAt);
    const { root, nextLeaf, queue, work } = await rollup.finalState(posted.batch);
    expect(stateHashOf({ root, nextLeaf: Number(nextLeaf), queue, work })).to.equal(stateHashOf(posted.batch.state));
    await expect(rollup.proveFraud(proof)).to.be.revertedWithCustomError(rollup, "BatchIsFinal").withArgs(2);
  });
});
