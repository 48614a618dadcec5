import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { getBytes } from "ethers";
import { ethers } from "hardhat";
import { METER, SEGMENT_METER } from "../../../../protocol/layer2/batches/meter";
import { MICROS, charged, isWithinRateLimit } from "../../../../protocol/layer2/batches/batchRateLimiter";
import { HEAVIEST_MOVE_WORK, workOfChanges, workOfTransaction } from "../../../../protocol/layer2/work";
import { deployFurnace } from "../../../support/games/furnace";
import { ChallengerRig } from "../../../support/layer2/adversary";
import { RATES, SESSION, callRules, furnaceScene, moving } from "../../../support/layer2/furnaceScene";
import { Layer2, deployRollup, type PostedBatch } from "../../../support/layer2/rollup";
import { StoredRules } from "../../../../relayer/layer2/follower/storedRules";
import { Store } from "../../../../relayer/store/store";

const CALLS = Math.floor(SEGMENT_METER / METER.SessionMove);
const CALL_GAS = 1_000_000;
const CHALLENGE_SECONDS = 30n;
/** Costs of the slowest supported follower. The chain's time passes by them, whatever this machine needs. */
const SLOWEST = { gasPerSecond: 40e6, segmentSeconds: 0.000_875, batchSeconds: 0.05 };

/** A window of 30 seconds with all its time saved up, rules that use nearly all their gas, and a current challenger. */
async function begin() {
  const { address, gas } = await deployFurnace(420, "play");
  expect(gas).to.be.within(980_000, 999_999);
  const layer2 = await furnaceScene(address, CALL_GAS, CHALLENGE_SECONDS);
  const rig = await ChallengerRig.start(layer2.fixture);
  await rig.settle();
  return { layer2, rig, rollup: layer2.fixture.rollup, now: BigInt(await time.increase(60)) + 1n };
}

/** Posts at `now` a batch that calls the rules so many times. */
async function post(layer2: Layer2, now: bigint, calls: number, isInvalid = false): Promise<PostedBatch> {
  const counts = Array.from({ length: Math.ceil(calls / CALLS) }, (_, i) => Math.min(CALLS, calls - i * CALLS));
  const bodies = moving(layer2, ...counts);
  const draft = await layer2.draft(bodies, { callRules, time: now });
  await time.setNextBlockTimestamp(now);
  try {
    return await layer2.post(isInvalid ? Layer2.lie(draft, bodies.length - 1) : draft);
  } catch (error) {
    for (const { undo } of draft.segments.toReversed()) layer2.ledger.revert(undo);
    throw error;
  }
}

/** Returns the most calls that the rate limit admits in a batch that is posted at `now`. */
async function mostCalls(layer2: Layer2, now: bigint): Promise<number> {
  const before = await layer2.fixture.rollup.rateLimitState();
  const ofCall = workOfTransaction("SessionMove") + CALL_GAS;
  const ofSegment = workOfChanges([{ index: SESSION, before: undefined, after: layer2.ledger.bytes(SESSION) }]);
  const admits = (calls: number): boolean => {
    const segments = Math.ceil(calls / CALLS);
    const work = before.work + BigInt(calls * ofCall + segments * ofSegment);
    const load = { work, nextLeaf: layer2.ledger.nextLeaf, entries: 0, segments, blobs: 0 };
    return isWithinRateLimit(charged({ rates: RATES, challengeSeconds: CHALLENGE_SECONDS }, before, load, now), now);
  };
  let calls = 0;
  while (admits(calls + 1)) calls++;
  return calls;
}

/** Lets the challenger begin only after the last batch was posted, and expects that it proves this one false. */
async function expectProven(layer2: Layer2, rig: ChallengerRig): Promise<void> {
  const { number, state } = rig.node.replica.at.batch;
  const { batch, hash } = layer2.latest;
  let seconds = Number(batch.state.work - state.work) / SLOWEST.gasPerSecond;
  for (const { segments } of layer2.batches.slice(Number(number))) {
    seconds += SLOWEST.batchSeconds + segments.length * SLOWEST.segmentSeconds;
  }
  await rig.node.step(rig.signal);
  await time.increaseTo(batch.postedAt + BigInt(Math.ceil(seconds)));
  for (let polls = 0; polls < 4; polls++) {
    await time.setNextBlockTimestamp((await time.latest()) + 1);
    await rig.look();
  }
  expect(await layer2.fixture.rollup.isProvenInvalid(hash)).to.equal(true);
  expect(rig.ofKind("invalid_batch_final")).to.deep.equal([]);
  expect(rig.node.replica.at.batch.number).to.equal(batch.number - 1n);
}

describe("Rollup: a sequencer that tries to overload the challenger", () => {
  it("cannot delay a fraud proof by first posting a challenge period's worth of valid work, which exceeds the rate limit", async () => {
    const { layer2, rig, rollup, now } = await begin();
    await expect(post(layer2, now, 256 * CALLS)).to.be.revertedWithCustomError(rollup, "BatchRateLimitExceeded");
    await post(layer2, now + 1n, CALLS, true);
    await expectProven(layer2, rig);
  });

  it("cannot make the challenger fetch a game's rules code over RPC during re-execution, because it was stored when the game was listed", async () => {
    const layer2 = new Layer2(await deployRollup());
    const { address } = await deployFurnace(1);
    await layer2.enqueue({
      kind: "ListGame",
      queuedAt: 0n,
      gameId: 1n,
      rules: getBytes(address),
      asset: 0,
      rakeBps: 0,
      callGas: 10_000,
    });
    await layer2.run([Uint8Array.of(1)]);
    const { node, store, signal } = await ChallengerRig.start(layer2.fixture);
    await node.step(signal);
    const target = { chainId: 31_337n, rollup: await layer2.fixture.rollup.getAddress() };
    const restarted = new StoredRules(target, store, { getCode: () => Promise.reject(new Error("a request")) });
    const rules = await restarted.rulesAt(address, 10_000);
    expect(await rules.outcome(Uint8Array.of(0), 2n)).to.deep.equal({ over: false, shareBps: [0n, 0n] });

    const fresh = await Store.open({ sqlite: ":memory:" });
    await new StoredRules(target, fresh, ethers.provider).keepAll(node.replica.ledger, signal);
    expect(await fresh.rollup.code(target, address)).to.deep.equal(await store.rollup.code(target, address));
    await fresh.close();
  });

  it("has its invalid batch proven within a 30-second challenge period, even after the max work that the rate limit allows [ROLLUP-9]", async () => {
    const { layer2, rig, rollup, now } = await begin();
    const calls = await mostCalls(layer2, now);
    await expect(post(layer2, now, calls + 1)).to.be.revertedWithCustomError(rollup, "BatchRateLimitExceeded");
    await post(layer2, now + 1n, calls);
    await post(layer2, now + 2n, await mostCalls(layer2, now + 2n), true);
    // The rate limit has less time left than one more call in a segment of its own would take.
    const left = (now + 2n) * MICROS - (await rollup.rateLimitState()).busyUntil;
    expect(left).to.be.below(BigInt(CALL_GAS + HEAVIEST_MOVE_WORK) / RATES.gasPerMicro + RATES.segmentMicros);
    await expectProven(layer2, rig);
  });
});
