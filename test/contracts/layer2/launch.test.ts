import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { segmentOf } from "../../support/layer2/ledger";
import {
  DAY,
  IDLE,
  Layer2,
  PARAMS,
  claimOn,
  commit,
  deployRollup,
  launch,
  type RollupFixture,
} from "../../support/layer2/rollup";

/** Posts a false first batch a month after the deployment, and rolls it back. */
async function rollBackFirst(fixture: RollupFixture, meanwhile?: (layer2: Layer2) => Promise<unknown>): Promise<void> {
  const layer2 = new Layer2(fixture);
  await time.increase(30n * DAY);
  const posted = await layer2.post(Layer2.lie(await layer2.draft([segmentOf(0)]), 0));
  await meanwhile?.(layer2);
  await commit(fixture, posted, 0);
  await fixture.rollup.proveFraud(layer2.proofOf(posted, 0, await fixture.prover.getAddress()));
}

/** Requires that the rollup takes no entry, no batch of a stranger, and no freeze. */
async function expectWaiting(fixture: RollupFixture): Promise<void> {
  const { rollup, vault, other, beginning } = fixture;
  const value = await rollup.depositPrice();
  for (const send of [
    () => rollup.force("0x01", { value }),
    () => vault.execute(rollup, rollup.interface.encodeFunctionData("enqueue", ["0x01"]), { value }),
    () => rollup.freeze(beginning, beginning),
    async () => rollup.connect(other).postBatch(await claimOn(new Layer2(fixture)), IDLE),
  ]) {
    await expect(send()).to.be.revertedWithCustomError(rollup, "RollupNotLaunched");
  }
}

describe("Rollup: before the first batch", () => {
  it("reverts L1 queue entries, freeze and non-sequencer batches with RollupNotLaunched, even 30 days after deployment", async () => {
    const fixture = await loadFixture(deployRollup);
    const { rollup, sequencer, stranger } = fixture;
    await time.increase(30n * DAY);
    await expectWaiting(fixture);
    await launch(rollup, sequencer);
    const value = await rollup.forcePrice("0x01");
    await expect(rollup.connect(stranger).force("0x01", { value })).to.emit(rollup, "L1QueueEntryAdded");
  });

  it("reverts with RollupNotLaunched again if the first batch is rolled back while the L1 queue is empty", async () => {
    const fixture = await loadFixture(deployRollup);
    await rollBackFirst(fixture);
    await expectWaiting(fixture);
    await launch(fixture.rollup, fixture.sequencer);
    expect((await fixture.rollup.head()).number).to.equal(1);
  });

  it("starts the countdown to a freeze at the first L1 queue entry, not at deployment, if the first batch is rolled back", async () => {
    const fixture = await loadFixture(deployRollup);
    const { rollup, beginning } = fixture;
    await rollBackFirst(fixture, (layer2) => layer2.deposit(0, 5n));
    const at = (await rollup.l1QueueEntryOf(0)).queuedAt + PARAMS.openSeconds + PARAMS.challengeSeconds;
    await expect(rollup.freeze(beginning, beginning))
      .to.be.revertedWithCustomError(rollup, "FreezeTooEarly")
      .withArgs(at);
    await time.increaseTo(at);
    await expect(rollup.freeze(beginning, beginning)).to.emit(rollup, "RollupFrozen");
  });
});
