import { expect } from "chai";
import { HOUR, PARAMS } from "../../../support/layer2/rollup";
import { LONG_WAIT, until } from "../../../support/until";
import { Layer1Process, TIMEOUT_MS, leafOf } from "./support";

describe("Sequencer process: first start long after the deployment", function () {
  this.timeout(2 * TIMEOUT_MS);
  let layer1: Layer1Process;

  before(async () => {
    layer1 = await Layer1Process.start(0, 0n);
  });
  after(() => layer1?.stop());

  it("posts its first batch and processes a deposit, and no relayer freezes the rollup for having been idle before that batch", async () => {
    const { fixture, layer2, keys } = layer1;
    await layer1.pass(PARAMS.openSeconds + PARAMS.challengeSeconds + HOUR);
    const challenger = await layer1.observer(keys.other);
    await until("the challenger has caught up", () => challenger.runner.node?.isCurrent === true, LONG_WAIT);

    const sequencer = await layer1.sequencer({ name: "late", key: keys.sequencer, ageMs: 50 });
    await until("the first batch is posted", async () => (await fixture.rollup.head()).number > 0n, {
      ...LONG_WAIT,
      details: sequencer.said,
    });
    await layer2.deposit(0, 1_000n);
    await challenger.sees(leafOf.balance(0), "Balance", ({ amount }) => amount === 1_000n);
    expect(challenger.events.filter(({ kind }) => kind === "freeze_sent")).to.deep.equal([]);
    expect((await fixture.rollup.head()).frozen).to.equal(false);
  });
});
