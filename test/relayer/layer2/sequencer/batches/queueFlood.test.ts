import { expect } from "chai";
import { MICROS, WORK_RATES } from "../../../../../protocol/layer2/batches/batchRateLimiter";
import { ENTRY_WORK, workOfTransaction } from "../../../../../protocol/layer2/work";
import { encodeTransaction } from "../../../../../protocol/layer2/transactions/transactions";
import { OPTIONS, player, stakesOf } from "../../../../support/layer2/sequencer";
import { DEFAULTS, SequencerScene, burning, tally } from "../../../../support/layer2/sequencerScene";
import { until } from "../../../../support/until";

/** The `callGas` with which a forced settlement costs 50 ms. */
const CALL_GAS = 50_000 * Number(WORK_RATES.gasPerMicro) - ENTRY_WORK - workOfTransaction("SessionSettle");

describe("Sequencer: flood of forced transactions in the L1 queue", () => {
  let scene: SequencerScene;

  afterEach(() => scene.stop());

  const consumed = (): number => Number(scene.running.sequencer.state?.engine.consumed);

  /** Starts a table, and forces `count` transactions behind it, each for 50 ms of the clock; returns the table. */
  async function flooded(count: number, isExhausted: boolean): Promise<number> {
    const { ageMs } = DEFAULTS.batch;
    scene = await SequencerScene.open(
      2,
      {
        limits: { ...OPTIONS.limits, ageMs, ageBehindMs: ageMs },
        callRules: burning,
        maxUnposted: DEFAULTS.maxUnposted,
        stakes: stakesOf({ 1: 1 }),
      },
      CALL_GAS,
    );
    const { chain } = scene;
    const session = await scene.table(0, 1, { moveSeconds: 60 });
    if (isExhausted) chain.clocks = { ...chain.clocks, busyUntil: (chain.time + 15n) * MICROS };
    await scene.pass(15);
    const body = encodeTransaction({ kind: "SessionSettle", session });
    for (let i = 0; i < count; i++) chain.enqueue({ kind: "Forced", sender: player(1).address, body });
    await until("the first entries of the flood are consumed", () => consumed() > 3);
    await scene.polled();
    return session;
  }

  it("seals four batches per second while queue entries are pending", async () => {
    await flooded(400, false);
    for (let batches = 2; batches <= 3; batches++) {
      await scene.pass(0.25);
      await until("the whole flood is consumed", () => consumed() === 3 + 128 * batches);
    }
  });

  it("keeps accepting game moves when the batch rate limit is exhausted, and gives the L1 queue about half the capacity", async () => {
    const session = await flooded(2_000, true);
    const seconds = 90;
    const stakers = await scene.table(1, 1);
    const codes: string[] = [];
    for (let second = 0; second < seconds; second += 2) {
      if (second % 30 === 0) codes.push(await scene.move(0, session));
      // A staker takes nearly the other half.
      codes.push(...(await scene.repeat(1, scene.moving(stakers), 19)));
      await scene.pass(2);
    }
    expect(tally(codes)).to.deep.equal({ taken: 3 + (19 * seconds) / 2 });
    expect(((consumed() - 3) * 0.05) / seconds).to.be.within(0.45, 0.6);
    expect(Number(scene.chain.latest.batch.state.queue)).to.be.at.least(consumed() - 2 * 128);
  });
});
