import { takeSnapshot, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import type { Signer } from "ethers";
import { ethers } from "hardhat";
import { MAX_CALL_GAS } from "../../../protocol/game/gameCall";
import { METER } from "../../../protocol/layer2/batches/meter";
import { MICROS, WORK_RATES } from "../../../protocol/layer2/batches/batchRateLimiter";
import { HEAVIEST_ENTRY_WORK } from "../../../protocol/layer2/work";
import {
  TRANSACTIONS,
  encodeTransaction,
  type TransactionKind,
} from "../../../protocol/layer2/transactions/transactions";
import { TRANSACTION_KINDS, meterOfPart } from "../../support/layer2/heaviestSegments";
import { segmentOf } from "../../support/layer2/ledger";
import {
  L1_QUEUE_GAS_PRICE,
  IDLE,
  Layer2,
  PARAMS,
  claimOn,
  deployRollupFrom,
  launched,
} from "../../support/layer2/rollup";

const PEAK = 10n ** 10n;
const BURNED = "0x000000000000000000000000000000000000dEaD";
const TIMEOUT = encodeTransaction({ kind: "SessionTimeout", session: 6 });
const SETTLEMENT = encodeTransaction({ kind: "SessionSettle", session: 6 });
/** The microseconds that `L1Queue` adds to the booking of each entry. */
const SPARE = 36_000n;
/** Microseconds of one entry's part of a batch with a blob, at `RATES`. */
const PART_OF_BATCH = 1_000n;
/** This rate rounds an entry's booking up to a multiple of 5 ms, so that 200 entries book whole seconds. */
const SEGMENT_MICROS = 2_500n - ((SPARE / 2n + BigInt(HEAVIEST_ENTRY_WORK) + PART_OF_BATCH) % 2_500n);
/** A call of rules takes a second, so that few entries are a flood. */
const RATES = {
  ...PARAMS.rates,
  batchMicros: 118_000n,
  blobMicros: 10_000n,
  segmentMicros: SEGMENT_MICROS,
  gasPerMicro: 1n,
};
const TERMS = { ...PARAMS, rates: RATES, openSeconds: 60n, challengeSeconds: 20n };
/** Microseconds of the queue's clock for an entry without a call, and for a call. */
const ENTRY = SPARE + 2n * (BigInt(HEAVIEST_ENTRY_WORK) + SEGMENT_MICROS + PART_OF_BATCH);
const CALL = 2n * MICROS;
/** The most calls to rules that a transaction can make, for the types that make any. */
const CALLS: Readonly<Partial<Record<TransactionKind, bigint>>> = {
  SessionJoin: 1n,
  SessionMove: 1n,
  SessionSettle: 1n,
  SessionTimeout: 2n,
};
/** The most work that a forced timeout can cause. */
const TIMEOUT_WORK = BigInt(HEAVIEST_ENTRY_WORK + 2 * MAX_CALL_GAS);

const deployed = async (terms = TERMS): Promise<Layer2> =>
  new Layer2(await launched(await deployRollupFrom(await ethers.getSigners(), terms)));

/** Forces a transaction `count` times in one block, and returns the time of that block. */
async function flood(layer2: Layer2, sender: Signer, count: number, body = TIMEOUT): Promise<bigint> {
  // Without a gas price, Hardhat would execute all pending transactions again to suggest one for each.
  const { maxFeePerGas: gasPrice } = await ethers.provider.getFeeData();
  const options = { value: BigInt(METER.SessionTimeout) * PEAK, gasLimit: 200_000, gasPrice };
  await ethers.provider.send("evm_setAutomine", [false]);
  try {
    for (let i = 0; i < count; i++) await layer2.fixture.rollup.connect(sender).force(body, options);
    await ethers.provider.send("evm_mine", []);
  } finally {
    await ethers.provider.send("evm_setAutomine", [true]);
  }
  return layer2.now();
}

describe("Rollup: flooding of the L1 queue", () => {
  it("extends the queue's backlog by twice the worst-case execution time of each entry", async () => {
    const layer2 = await deployed();
    const { rollup, stranger } = layer2.fixture;
    await layer2.deposit(0, 1n);
    expect(await rollup.queueUntil()).to.equal((await layer2.now()) * MICROS + ENTRY);
    const types = TRANSACTION_KINDS.map((kind) => [TRANSACTIONS[kind].type, CALLS[kind] ?? 0n] as const);
    const moveByFourthKey = TRANSACTIONS.SessionMove.type + 32 * 4;
    for (const [type, calls] of [...types, [moveByFourthKey, 1n] as const]) {
      await time.increase(10);
      await layer2.force(stranger, Uint8Array.of(type));
      expect(await rollup.queueUntil(), `type ${type}`).to.equal((await layer2.now()) * MICROS + ENTRY + calls * CALL);
    }
  });

  it("prices a forced transaction by the metered gas of its type, and an unknown type like a malformed transaction", async () => {
    const { rollup } = (await deployed()).fixture;
    const malformed = meterOfPart("Malformed");
    for (let type = 0; type < 32; type++) {
      const kind = TRANSACTION_KINDS.find((each) => TRANSACTIONS[each].type === type);
      const meter = kind === undefined ? malformed : METER[kind];
      expect(await rollup.forcePrice(Uint8Array.of(type)), `type ${type}`).to.equal(BigInt(meter) * L1_QUEUE_GAS_PRICE);
    }
  });

  it("raises the fee per entry linearly as the backlog grows from 1 to 11 minutes, and burns the part above the base fee", async () => {
    const layer2 = await deployed();
    const { rollup, stranger } = layer2.fixture;
    const deposit = (await rollup.depositPrice()) / L1_QUEUE_GAS_PRICE;
    await flood(layer2, stranger, 100);
    await flood(layer2, stranger, 100);
    const until = await rollup.queueUntil();
    const meter = BigInt(METER.Transfer);
    const before = await takeSnapshot();
    // The clock stands at a whole second.
    for (const [seconds, perUnit, delay] of [
      [700n, PEAK, 700n],
      [360n, L1_QUEUE_GAS_PRICE + (PEAK - L1_QUEUE_GAS_PRICE) / 2n, 360n],
      [61n, L1_QUEUE_GAS_PRICE + (PEAK - L1_QUEUE_GAS_PRICE) / 600n, 61n],
      [60n, L1_QUEUE_GAS_PRICE, 0n],
    ] as const) {
      await time.setNextBlockTimestamp(until / MICROS - seconds);
      const pending = { blockTag: "pending" };
      expect(await rollup.forcePrice("0x01", pending)).to.equal(meter * perUnit);
      expect(await rollup.depositPrice(pending)).to.equal(deposit * perUnit);
      await expect(rollup.connect(stranger).force("0x01", { value: meter * PEAK })).to.changeEtherBalances(
        [stranger, rollup, BURNED],
        [-meter * perUnit, meter * L1_QUEUE_GAS_PRICE, meter * (perUnit - L1_QUEUE_GAS_PRICE)],
      );
      expect(await rollup.delayOf(200)).to.equal(delay);
      await before.restore();
    }
  });

  for (const [who, price] of [
    ["stranger", L1_QUEUE_GAS_PRICE],
    ["admin", 0n],
  ] as const) {
    const sender = who === "admin" ? "the admin" : "an attacker";
    it(`stays unfrozen and closed to other posters if the sequencer keeps up with a flood from ${sender} at ${price} wei per gas`, async () => {
      const layer2 = await deployed();
      const { rollup, other } = layer2.fixture;
      await rollup.setL1QueueGasPrice(price);
      const burned = await ethers.provider.getBalance(BURNED);
      const queuedAt = await flood(layer2, layer2.fixture[who], 100);
      expect(await ethers.provider.getBalance(BURNED)).to.be.greaterThan(burned);

      // Each batch consumes four timeouts. Layer 1 does not execute the claims.
      const micros = RATES.batchMicros + RATES.segmentMicros + 4n * TIMEOUT_WORK;
      for (let queue = 4n; queue < 100n; queue += 4n) {
        const at = ((await rollup.rateLimitState()).busyUntil + micros) / MICROS + 1n;
        await time.increaseTo(at > (await layer2.now()) ? at : (await layer2.now()) + 1n);
        const { batch } = layer2.latest;
        await expect(
          rollup.connect(other).postBatch.staticCall(await claimOn(layer2), IDLE),
        ).to.be.revertedWithCustomError(rollup, "PostingNotOpen");
        await expect(rollup.freeze.staticCall(batch, batch)).to.be.revertedWithCustomError(rollup, "FreezeTooEarly");
        const draft = await layer2.draft([segmentOf(0)], { queueTime: queuedAt - 1n });
        await layer2.post(Layer2.lie(draft, 0, (state) => ({ ...state, queue, work: queue * TIMEOUT_WORK })));
      }
      expect((await layer2.now()) - queuedAt).to.be.greaterThan(2n * (TERMS.openSeconds + TERMS.challengeSeconds));
    });
  }

  for (const [name, body, calls, count] of [
    ["timeouts", TIMEOUT, 2, 600n],
    ["settlements", SETTLEMENT, 1, 1_000n],
  ] as const) {
    it(`does not open batch posting to everyone while the sequencer keeps up with worst-case forced game ${name} at the default rates`, async () => {
      const terms = { ...PARAMS, rates: WORK_RATES, openSeconds: 60n, challengeSeconds: 60n };
      const layer2 = await deployed(terms);
      const { rollup, stranger, other } = layer2.fixture;
      const queuedAt = await flood(layer2, stranger, 100, body);
      for (let queued = 100n; queued < count; queued += 100n) await flood(layer2, stranger, 100, body);

      // The bound covers a table of eight seats. Each batch consumes 100 entries, three in each segment.
      const work = BigInt(HEAVIEST_ENTRY_WORK + calls * MAX_CALL_GAS);
      const segments = Array.from({ length: 34 }, () => segmentOf(0));
      const micros = WORK_RATES.batchMicros + 34n * WORK_RATES.segmentMicros + (100n * work) / WORK_RATES.gasPerMicro;
      for (let queue = 100n; queue < count; queue += 100n) {
        const affordableAt = ((await rollup.rateLimitState()).busyUntil + micros) / MICROS + 1n;
        if (affordableAt > (await layer2.now())) await time.increaseTo(affordableAt);
        await expect(
          rollup.connect(other).postBatch.staticCall(await claimOn(layer2), IDLE),
        ).to.be.revertedWithCustomError(rollup, "PostingNotOpen");
        const draft = await layer2.draft(segments, { queueTime: queuedAt - 1n });
        await layer2.post(Layer2.lie(draft, 33, (state) => ({ ...state, queue, work: queue * work })));
      }
      expect((await layer2.now()) - queuedAt).to.be.greaterThan(terms.openSeconds);
    });
  }

  it("starts the countdown to a freeze when a skipped entry's turn in the backlog comes, not when the entry was queued", async () => {
    const layer2 = await deployed();
    const { rollup, stranger } = layer2.fixture;
    const queuedAt = await flood(layer2, stranger, 31);
    const reachedAt = queuedAt + (30n * (ENTRY + 2n * CALL)) / MICROS;
    await time.increaseTo(reachedAt + 10n);
    const draft = await layer2.draft([segmentOf(0)], { queueTime: queuedAt - 1n });
    const { batch } = await layer2.post(Layer2.lie(draft, 0, (state) => ({ ...state, queue: 30n })));
    await expect(rollup.freeze(batch, batch))
      .to.be.revertedWithCustomError(rollup, "FreezeTooEarly")
      .withArgs(reachedAt + TERMS.openSeconds + TERMS.challengeSeconds);
  });
});
