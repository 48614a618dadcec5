import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { DAY, HOUR, IDLE, PARAMS, claimOn, loadPlayed, postIdle } from "../../support/layer2/rollup";

describe("Rollup: freeze (the permanent halt that lets users withdraw without the sequencer)", () => {
  it("succeeds once no batch was posted for a day plus a challenge period, after which new batches and deposits revert [ROLLUP-7]", async () => {
    const { rollup, layer2, stranger, sequencer, beginning } = await loadPlayed();
    const { batch, hash } = layer2.latest;
    const at = batch.postedAt + PARAMS.openSeconds + PARAMS.challengeSeconds;
    await time.setNextBlockTimestamp(at - 1n);
    await expect(rollup.connect(stranger).freeze(batch, batch))
      .to.be.revertedWithCustomError(rollup, "FreezeTooEarly")
      .withArgs(at);
    // Not at a batch before the last final one.
    await expect(rollup.connect(stranger).freeze(beginning, batch))
      .to.be.revertedWithCustomError(rollup, "NotTheLastFinal")
      .withArgs(0);
    await expect(rollup.connect(stranger).freeze(batch, beginning)).to.emit(rollup, "RollupFrozen").withArgs(2, hash);
    expect([...(await rollup.head())]).to.deep.equal([2n, batch.time, 2n, batch.postedAt, batch.blockNumber, 2n, true]);
    expect((await rollup.finalState(batch)).root).to.equal(batch.state.root);

    await expect(rollup.freeze(batch, batch)).to.be.revertedWithCustomError(rollup, "RollupIsFrozen");
    await expect(rollup.connect(sequencer).postBatch(await claimOn(layer2), IDLE)).to.be.revertedWithCustomError(
      rollup,
      "RollupIsFrozen",
    );
    await expect(rollup.connect(sequencer).postBlobs(await claimOn(layer2), 1)).to.be.revertedWithCustomError(
      rollup,
      "RollupIsFrozen",
    );
    const value = await rollup.forcePrice("0x01");
    await expect(rollup.force("0x01", { value })).to.be.revertedWithCustomError(rollup, "RollupIsFrozen");
    await expect(layer2.deposit(0, 1n)).to.be.revertedWithCustomError(rollup, "RollupIsFrozen");
    // Bonds can also be withdrawn then.
    await rollup.connect(sequencer).announceLeaving();
    await time.increase(PARAMS.challengeSeconds);
    await expect(rollup.connect(sequencer).withdrawBond(sequencer)).to.changeEtherBalance(sequencer, PARAMS.bond);
  });

  it("reverts with FreezeTooEarly while batches are still being posted", async () => {
    const { rollup, layer2 } = await loadPlayed();
    await time.increase(6n * DAY);
    const second = await layer2.run([Uint8Array.of(0)]);
    await time.increaseTo(layer2.batches[1]!.batch.postedAt + 8n * DAY);
    await expect(rollup.freeze(layer2.batches[1]!.batch, second.batch))
      .to.be.revertedWithCustomError(rollup, "FreezeTooEarly")
      .withArgs(second.batch.postedAt + 8n * DAY);
  });

  it("freezes once an L1 queue entry has waited a day plus a challenge period, even if batches are still posted", async () => {
    const played = await loadPlayed();
    const { rollup, layer2 } = played;
    // More entries than a batch must consume: the last one is not served.
    for (let i = 0; i <= 128; i++) await layer2.deposit(0, 1n);
    const { queuedAt } = await rollup.l1QueueEntryOf(130);
    const last = await postIdle(played, layer2.latest, queuedAt + 2n * HOUR, 128n);
    const at = queuedAt + PARAMS.openSeconds + PARAMS.challengeSeconds;
    expect(at).to.be.lessThan(last.batch.postedAt + PARAMS.openSeconds + PARAMS.challengeSeconds);
    await time.setNextBlockTimestamp(at - 1n);
    await expect(rollup.freeze(last.batch, last.batch))
      .to.be.revertedWithCustomError(rollup, "FreezeTooEarly")
      .withArgs(at);
    await expect(rollup.freeze(last.batch, last.batch)).to.emit(rollup, "RollupFrozen").withArgs(3, last.hash);
    expect((await rollup.head()).queue).to.equal(130);
  });

  it("rolls back to the last final batch if later batches are still in their challenge period", async () => {
    const played = await loadPlayed();
    const { rollup, layer2 } = played;
    for (let i = 0; i <= 256; i++) await layer2.deposit(0, 1n);
    const { queuedAt } = await rollup.l1QueueEntryOf(258);
    const { batch: first } = layer2.latest;
    const second = await postIdle(played, layer2.latest, queuedAt + 2n * HOUR, 128n);
    const third = await postIdle(played, second, queuedAt + 7n * DAY, 128n);
    const at = queuedAt + PARAMS.openSeconds + PARAMS.challengeSeconds;
    await time.setNextBlockTimestamp(at);
    await expect(rollup.freeze(third.batch, third.batch))
      .to.be.revertedWithCustomError(rollup, "BatchNotFinal")
      .withArgs(4, third.batch.postedAt + PARAMS.challengeSeconds);
    await expect(rollup.freeze(first, second.batch))
      .to.be.revertedWithCustomError(rollup, "NotTheLastFinal")
      .withArgs(2);
    await expect(rollup.freeze(first, third.batch))
      .to.be.revertedWithCustomError(rollup, "NotTheLastFinal")
      .withArgs(2);
    const unknown = { ...third.batch, queueTime: 0n };
    await expect(rollup.freeze(second.batch, unknown)).to.be.revertedWithCustomError(rollup, "NotCanonical");
    await expect(rollup.freeze({ ...second.batch, time: 0n }, third.batch)).to.be.revertedWithCustomError(
      rollup,
      "NotCanonical",
    );
    await expect(rollup.freeze(second.batch, third.batch)).to.emit(rollup, "RollupFrozen").withArgs(3, second.hash);
    const head = await rollup.head();
    expect([head.number, head.queue, head.queueLength, head.frozen]).to.deep.equal([3n, 130n, 259n, true]);
    // The growth clock is reset, as in any rollback.
    expect((await rollup.rateLimitState()).grownUntil).to.equal(0);
    await expect(rollup.finalState(third.batch))
      .to.be.revertedWithCustomError(rollup, "NotCanonical")
      .withArgs(4, third.hash);
    expect((await rollup.finalState(first)).queue).to.equal(2);
  });
});
