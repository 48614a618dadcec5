import { loadFixture, setBalance, takeSnapshot, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { HDNodeWallet, Mnemonic, dataLength, type ContractTransactionResponse } from "ethers";
import { ethers } from "hardhat";
import { BLOB_BYTES } from "../../../protocol/layer2/batches/blobs";
import { ENTRY_WORK, workOfChanges, workOfTransaction } from "../../../protocol/layer2/work";
import { RESULT, type Result } from "../../../protocol/layer2/transition/result";
import { encodeTransaction } from "../../../protocol/layer2/transactions/transactions";
import { MICROS, MILLIS, charged, isWithinRateLimit } from "../../../protocol/layer2/batches/batchRateLimiter";
import { mined } from "../../../sdk/chain/mined";
import type { Rollup } from "../../../typechain-types";
import { deployFurnace } from "../../support/games/furnace";
import { player, segmentOf } from "../../support/layer2/ledger";
import { Random } from "../../support/random";
import {
  MOVE,
  RATES,
  SESSION,
  callRules,
  forceSettlement,
  furnaceScene,
  moving,
} from "../../support/layer2/furnaceScene";
import { expectCaught } from "../../support/layer2/lies";
import {
  DAY,
  HOUR,
  IDLE,
  Layer2,
  PARAMS,
  blobTransaction,
  bodyOf,
  claimOn,
  commit,
  deployRollupFrom,
  type PostedBatch,
} from "../../support/layer2/rollup";
import { METER, SEGMENT_METER } from "../../../protocol/layer2/batches/meter";
import { scaled } from "../../support/operationCount";

const TERMS = { ...PARAMS, rates: RATES };
const PHRASE = "test test test test test test test test test test test junk";
/** Work that fills an hour, in a batch of one segment. */
const HOUR_OF_WORK = 71_997_965_000n;
const WEEK_OF_LEAVES = 1_234_285;
/** Commitment and proof of a blob of zeros: the point at infinity. */
const INFINITY = `0xc0${"00".repeat(47)}`;
const ZERO_BLOB = { data: new Uint8Array(BLOB_BYTES), commitment: INFINITY, proof: INFINITY };
const ROLLBACKS = scaled(20, 1_000);

async function deployIdle() {
  const seed = HDNodeWallet.fromMnemonic(Mnemonic.fromPhrase(PHRASE), "m/44'/60'/0'/0");
  const fixture = await deployRollupFrom(await ethers.getSigners(), TERMS);
  // The sequencer's own key: only a wallet sends blobs.
  return { ...fixture, wallet: seed.deriveChild(1).connect(ethers.provider) };
}

/** A rollup that has been idle for longer than either clock saves up. */
async function idle() {
  const fixture = await loadFixture(deployIdle);
  return { ...fixture, layer2: new Layer2(fixture), now: BigInt(await time.latest()) + 7n * DAY + HOUR };
}

/** Posts empty segments at `now`, and claims so much more than the latest batch: layer 1 does not execute them. */
async function claim(
  layer2: Layer2,
  now: bigint,
  { work = 0n, leaves = 0, entries = 0, segments = 1 },
): Promise<PostedBatch> {
  const before = layer2.latest.batch.state;
  const counters = {
    work: before.work + work,
    nextLeaf: before.nextLeaf + leaves,
    queue: before.queue + BigInt(entries),
  };
  const { queueTime } = await claimOn(layer2, { time: now, state: { ...before, ...counters } });
  const draft = await layer2.draft(Array<Uint8Array>(segments).fill(segmentOf(0)), { time: now, queueTime });
  const undo = await takeSnapshot();
  await time.setNextBlockTimestamp(now);
  try {
    return await layer2.post(Layer2.lie(draft, segments - 1, (state) => ({ ...state, ...counters })));
  } catch (error) {
    // A reverted transaction is mined, and would use up this second.
    await undo.restore();
    throw error;
  }
}

async function prove(layer2: Layer2, posted: PostedBatch) {
  await commit(layer2.fixture, posted, 0);
  const { rollup, prover } = layer2.fixture;
  return rollup.proveFraud(layer2.proofOf(posted, 0, await prover.getAddress()));
}

/** Proves a batch false, and lets its poster pay a new bond. */
async function rollBack(layer2: Layer2, posted: PostedBatch): Promise<void> {
  await prove(layer2, posted);
  layer2.forgetFrom(posted);
  await layer2.fixture.rollup.connect(layer2.fixture.sequencer).payBond({ value: PARAMS.bond });
}

describe("Rollup: rate limit on batches' execution work (the estimated time needed to re-execute them)", () => {
  it("accepts a burst of at most one hour of work after an idle time, and then one second of work per second [ROLLUP-9]", async () => {
    const { rollup, layer2, now } = await idle();
    const rejects = (at: bigint, work: bigint) =>
      expect(claim(layer2, at, { work }))
        .to.be.revertedWithCustomError(rollup, "BatchRateLimitExceeded")
        .withArgs(at * MICROS + 1n, at * MICROS);
    await rejects(now, HOUR_OF_WORK + 20n);
    await claim(layer2, now, { work: HOUR_OF_WORK });
    await rejects(now + 1n, 17_965_020n);
    await claim(layer2, now + 2n, { work: 37_965_000n });
    expect((await rollup.rateLimitState()).busyUntil).to.equal((now + 2n) * MICROS);
  });

  it("limits a burst of work to half of the challenge period if that period is short", async () => {
    const fixture = await deployRollupFrom(await ethers.getSigners(), { ...TERMS, challengeSeconds: 20n });
    const { batch } = await new Layer2(fixture).run([segmentOf(0)]);
    expect((await fixture.rollup.rateLimitState()).busyUntil).to.equal((batch.postedAt - 10n) * MICROS + 101_750n);
  });

  it("reverts if a batch lowers the state's total work or leaf count, or raises either close to its integer maximum", async () => {
    const { rollup, layer2, now } = await idle();
    await claim(layer2, now, { work: 5n, leaves: 2 });
    await expect(claim(layer2, now + 1n, { work: -1n }))
      .to.be.revertedWithCustomError(rollup, "CounterFalls")
      .withArgs(4, 5);
    await expect(claim(layer2, now + 1n, { leaves: -1 }))
      .to.be.revertedWithCustomError(rollup, "CounterFalls")
      .withArgs(2, 3);
    await expect(claim(layer2, now + 1n, { work: 2n ** 64n - 6n })).to.be.revertedWithCustomError(
      rollup,
      "BatchRateLimitExceeded",
    );
    await expect(claim(layer2, now + 1n, { leaves: 2 ** 32 - 4 })).to.be.revertedWithCustomError(
      rollup,
      "LeafRateLimitExceeded",
    );
  });

  it("charges the rate limit for every blob of a batch, including blobs that hold no segment", async () => {
    const { rollup, wallet, layer2, now } = await idle();
    await time.setNextBlockTimestamp(now);
    await rollup
      .connect(wallet)
      .postBlobs(await claimOn(layer2, { time: now }), 1, blobTransaction(Array<typeof ZERO_BLOB>(6).fill(ZERO_BLOB)));
    expect((await rollup.rateLimitState()).busyUntil).to.equal((now - HOUR) * MICROS + 161_750n);
  });

  it("accepts 128 overdue worst-case forced timeouts 13 seconds after the limit was used up, and reverts a batch that skips any [ROLLUP-10]", async () => {
    const { rollup, stranger, layer2 } = await idle();
    await layer2.launch();
    // All in one block, so that they are due in the same second.
    const timeout = encodeTransaction({ kind: "SessionTimeout", session: SESSION });
    const { maxFeePerGas: gasPrice } = await ethers.provider.getFeeData();
    const options = { value: await rollup.forcePrice(timeout), gasLimit: 120_000, gasPrice };
    await ethers.provider.send("evm_setAutomine", [false]);
    try {
      for (let i = 0; i < 128; i++) await rollup.connect(stranger).force(timeout, options);
      await ethers.provider.send("evm_mine", []);
    } finally {
      await ethers.provider.send("evm_setAutomine", [true]);
    }
    const { queuedAt } = await rollup.l1QueueEntryOf(127);
    const drained = queuedAt + HOUR - 1n;
    await claim(layer2, drained, { work: HOUR_OF_WORK });
    const segments = Math.ceil(128 / Math.floor(SEGMENT_METER / METER.SessionTimeout));
    const all = { entries: 128, segments, work: 128n * 2_000_000n };
    await expect(claim(layer2, drained + 12n, all)).to.be.revertedWithCustomError(rollup, "BatchRateLimitExceeded");
    for (const entries of [0, 127]) {
      await expect(claim(layer2, drained + 13n, { entries }))
        .to.be.revertedWithCustomError(rollup, "QueueSkipped")
        .withArgs(entries, queuedAt);
    }
    await claim(layer2, drained + 13n, all);
  });

  it("keeps counting the work of invalid batches against the limit after they are rolled back [ROLLUP-9]", async () => {
    const { rollup, sequencer, layer2, now } = await idle();
    await setBalance(await sequencer.getAddress(), 2_000n * PARAMS.bond);
    await rollBack(layer2, await claim(layer2, now, { work: HOUR_OF_WORK }));
    for (let i = 1n; i <= ROLLBACKS; i++) {
      await rollBack(layer2, await claim(layer2, (await layer2.now()) + 1n, { work: 69_965_000n }));
      // Each is charged 3.6 seconds.
      expect((await rollup.rateLimitState()).slice(0, 4)).to.deep.equal([0n, 1n, now * MICROS + i * 3_600_000n, 0n]);
    }
  });

  it("reverts deployment with ZeroRate if any of the rate limit's parameters is zero", async () => {
    const fixture = await loadFixture(deployIdle);
    const { rollup, manager, gateway, verifier, calldataSegments, blobSegments } = fixture;
    expect(await rollup.workRates()).to.deep.equal(Object.values(RATES));
    for (const name of Object.keys(RATES)) {
      const params = { ...TERMS, rates: { ...RATES, [name]: 0n } };
      await expect(
        ethers.deployContract("Rollup", [manager, gateway, verifier, calldataSegments, blobSegments, params]),
      ).to.be.revertedWithCustomError(rollup, "ZeroRate");
    }
  });

  it("matches the TypeScript rate limiter for random batches close to the work and leaf limits", async () => {
    const { rollup, layer2, now: first } = await idle();
    await claim(layer2, first, { work: HOUR_OF_WORK, leaves: WEEK_OF_LEAVES });
    const random = new Random(5);
    const seen = new Set<boolean>();
    for (let now = first + 1n; now < first + 40n; now++) {
      const before = await rollup.rateLimitState();
      const more = { work: BigInt(random.below(70_000_000)), leaves: random.below(9), segments: 1 + random.below(4) };
      const load = { ...more, work: before.work + more.work, nextLeaf: Number(before.nextLeaf) + more.leaves };
      const after = charged(TERMS, before, { ...load, entries: 0, blobs: 0 }, now);
      seen.add(isWithinRateLimit(after, now));
      if (isWithinRateLimit(after, now)) {
        await claim(layer2, now, more);
        expect((await rollup.rateLimitState()).slice(0, 4)).to.deep.equal(Object.values(after));
      } else {
        const error = after.busyUntil > now * MICROS ? "BatchRateLimitExceeded" : "LeafRateLimitExceeded";
        await expect(claim(layer2, now, more)).to.be.revertedWithCustomError(rollup, error);
      }
    }
    expect(seen.size).to.equal(2);
  });
});

describe("Rollup: recorded gas cost of posting batches", () => {
  const GWEI = 10n ** 9n;

  /** Wei that a posting is counted with; never more than its sender has paid. */
  async function counted(rollup: Rollup, send: () => Promise<ContractTransactionResponse>): Promise<bigint> {
    const before = (await rollup.rateLimitState()).postingGwei;
    const { fee } = await mined(send());
    const cost = ((await rollup.rateLimitState()).postingGwei - before) * GWEI;
    expect(cost).to.be.at.most(fee);
    return cost;
  }

  it("never exceeds the transaction fee actually paid, for calldata and blob batches, also after a rollback", async () => {
    const { rollup, wallet, layer2 } = await idle();
    const price = { maxFeePerGas: 2n * GWEI, maxPriorityFeePerGas: 2n * GWEI };
    const zeros = `0x1770${"00".repeat(6_000)}`;
    const poster = rollup.connect(wallet);
    for (const isRolledBack of [false, true]) {
      if (isRolledBack) await rollBack(layer2, await claim(layer2, (await layer2.now()) + 1n, { leaves: 1 }));
      else await layer2.launch();
      const next = await claimOn(layer2);
      const bytes = BigInt(dataLength(rollup.interface.encodeFunctionData("postBatch", [next, zeros])));
      const before = await takeSnapshot();
      for (const [send, gas] of [
        [() => poster.postBatch(next, IDLE, price), 45_000n],
        [() => poster.postBatch(next, zeros, price), 21_000n + 10n * bytes],
        [() => poster.postBlobs(next, 1, { ...blobTransaction([ZERO_BLOB]), ...price }), 45_000n],
      ] as const) {
        expect(await counted(rollup, send)).to.equal(gas * 2n * GWEI);
        await before.restore();
      }
    }
  });

  it("caps the gas price at 10 gwei, so that a poster who builds blocks cannot inflate the cost", async () => {
    const { rollup, sequencer, layer2 } = await idle();
    const send = async () =>
      rollup.connect(sequencer).postBatch(await claimOn(layer2), IDLE, { gasPrice: 99n * GWEI, gasLimit: 1_000_000n });
    expect(await counted(rollup, send)).to.equal(45_000n * 10n * GWEI);
  });
});

describe("Rollup: rate limit on new state tree leaves", () => {
  it("accepts a burst of a week's worth of new leaves, and then two per second plus two per consumed L1 queue entry [ROLLUP-10]", async () => {
    const { rollup, wallet, layer2, now } = await idle();
    const rejects = (at: bigint, more: { leaves: number; entries?: number }, beyond: bigint) =>
      expect(claim(layer2, at, more))
        .to.be.revertedWithCustomError(rollup, "LeafRateLimitExceeded")
        .withArgs(at * MILLIS + beyond, at * MILLIS);
    await layer2.launch();
    await time.setNextBlockTimestamp(now - 1n);
    await layer2.deposit(0, 1n);
    await rejects(now, { leaves: WEEK_OF_LEAVES + 1 }, 140n);
    await claim(layer2, now, { leaves: WEEK_OF_LEAVES });
    await rejects(now + 1n, { leaves: 3 }, 120n);
    await rejects(now + 1n, { leaves: 5, entries: 1 }, 120n);
    await claim(layer2, now + 1n, { leaves: 4, entries: 1 });
    // The entry counts once, by calldata and by blobs. 13 leaves fill the clock to the millisecond.
    await rejects(now + 7n, { leaves: 14 }, 490n);
    const { state } = (await claim(layer2, now + 7n, { leaves: 13 })).batch;
    const next = await claimOn(layer2, { state: { ...state, nextLeaf: state.nextLeaf + 3 } });
    await time.setNextBlockTimestamp(now + 8n);
    const posting = rollup.connect(wallet).postBlobs(next, 1, blobTransaction([ZERO_BLOB]));
    await expect(posting).to.be.revertedWithCustomError(rollup, "LeafRateLimitExceeded");
  });

  it("stops counting an invalid batch's new leaves against the limit once the batch is rolled back", async () => {
    const { rollup, layer2, now } = await idle();
    await rollBack(layer2, await claim(layer2, now, { leaves: WEEK_OF_LEAVES }));
    await claim(layer2, (await layer2.now()) + 1n, { leaves: WEEK_OF_LEAVES });
    expect((await rollup.rateLimitState()).nextLeaf).to.equal(1 + WEEK_OF_LEAVES);
  });
});

describe("Rollup: the L2 state's counter of execution work (estimated re-execution cost)", () => {
  const CALL_GAS = 50_000;
  const running = async (): Promise<Layer2> => furnaceScene((await deployFurnace(1)).address, CALL_GAS);

  /** Posts a valid batch of one segment, and asserts its result and its charge. `work` excludes its changed leaves. */
  async function expectCharge(layer2: Layer2, body: Uint8Array, result: Result, work: number): Promise<void> {
    const { rollup } = layer2.fixture;
    const before = await rollup.rateLimitState();
    const posted = await layer2.run([body], { callRules });
    await expect(prove(layer2, posted))
      .to.be.revertedWithCustomError(rollup, "BatchIsValid")
      .withArgs(posted.batch.number, 0);
    expect(posted.segments[0]?.results).to.deep.equal([result]);

    const after = await rollup.rateLimitState();
    const total = BigInt(work + workOfChanges(layer2.lastChanges()));
    const micros = RATES.batchMicros + RATES.segmentMicros + total / RATES.gasPerMicro;
    expect(after.work - before.work).to.equal(total);
    expect(after.busyUntil - (posted.batch.postedAt - HOUR) * MICROS).to.equal(micros);
  }

  it("adds the full gas limit for each call to the game rules, even a rejected one, and no call gas if the rules are not called", async () => {
    const layer2 = await running();
    const ofSettlement = ENTRY_WORK + workOfTransaction("SessionSettle");
    await expectCharge(layer2, await forceSettlement(layer2), RESULT.RulesRejected, ofSettlement + CALL_GAS);
    const forged = bodyOf(layer2, 0, [player(7).key, MOVE, 0n]);
    await layer2.force(layer2.fixture.stranger, forged.subarray(1));
    await expectCharge(layer2, segmentOf(1), RESULT.NotAuthorized, ENTRY_WORK + workOfTransaction("SessionMove"));
    // Just after the deadline: a later time-out would give the turn again, by one call.
    await time.increase(2n * HOUR + 60n);
    const timeout = segmentOf(0, [{ kind: "SessionTimeout", session: SESSION }]);
    await expectCharge(layer2, timeout, RESULT.Applied, workOfTransaction("SessionTimeout") + 2 * CALL_GAS);
  });

  it("lets a fraud proof roll back a batch whose segment understates the work by one", async () => {
    const layer2 = await running();
    const before = layer2.ledger.work;
    const draft = await layer2.draft(moving(layer2, 2, 1), { callRules });
    const posted = await layer2.post(Layer2.lie(draft, 1, (state) => ({ ...state, work: state.work - 1n })));
    await expectCaught({ fixture: layer2.fixture, layer2 }, posted, 1);
    expect((await layer2.fixture.rollup.rateLimitState()).work).to.equal(before);
  });
});
