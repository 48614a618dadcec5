import { setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { concat, type Signer } from "ethers";
import type { OperatorMock } from "../../../typechain-types";
import { deploy } from "../../support/contracts/crosschain";
import {
  HOUR,
  IDLE,
  PARAMS,
  claimOn,
  hashOf,
  loadPlayed,
  type ClaimStruct,
  type Played,
} from "../../support/layer2/rollup";

const MINUTE = 60n;
const MAX_FORCED = 128;

async function post(played: Played, change: Partial<ClaimStruct> = {}, poster: Signer = played.sequencer) {
  return played.rollup.connect(poster).postBatch(await claimOn(played.layer2, change), IDLE);
}

/** A state that consumes the queue up to this position. */
const consuming = ({ layer2 }: Played, queue: bigint) => ({ state: { ...layer2.latest.batch.state, queue } });

describe("Rollup: postBatch", () => {
  it("accepts a batch that builds on the latest one, stores its hash and updates the head", async () => {
    const played = await loadPlayed();
    const { rollup, sequencer, layer2 } = played;
    const { batch, hash } = layer2.latest;
    const at = (await layer2.now()) + MINUTE;
    await time.setNextBlockTimestamp(at);
    const posting = await post(played, { time: at - 5n });
    const expected = {
      ...batch,
      number: 3n,
      parent: hash,
      time: at - 5n,
      queueTime: at - 5n,
      postedAt: at,
      blockNumber: BigInt(posting.blockNumber!),
      poster: await sequencer.getAddress(),
      segments: 1,
      data: ethers.keccak256(ethers.keccak256(concat([await stateHash(played), ethers.keccak256("0x00")]))),
    };
    await expect(posting).to.emit(rollup, "BatchPosted").withArgs(3, hashOf(expected));
    expect(await rollup.batchHashOf(3)).to.equal(hashOf(expected));
    expect([...(await rollup.head())]).to.deep.equal([3n, at - 5n, 2n, at, BigInt(posting.blockNumber!), 2n, false]);
  });

  it("reverts with NotPostedDirectly if the poster is a contract or an EIP-7702 delegated account", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, sequencer, verifier } = played;
    const contract = await deploy<OperatorMock>("OperatorMock");
    const call = rollup.interface.encodeFunctionData("postBatch", [await claimOn(layer2), IDLE]);
    await expect(contract.connect(sequencer).execute(rollup, call))
      .to.be.revertedWithCustomError(rollup, "NotPostedDirectly")
      .withArgs(await contract.getAddress());

    // EIP-7702: the transaction may go to the account itself, where observers would not find the batch.
    const account = await sequencer.getAddress();
    await setCode(account, concat(["0xef0100", await verifier.getAddress()]));
    await expect(post(played)).to.be.revertedWithCustomError(rollup, "NotPostedDirectly").withArgs(account);
    await setCode(account, "0x");
    await expect(post(played)).to.emit(rollup, "BatchPosted");
  });

  it("reverts with BondMissing or PosterIsLeaving if the sequencer has no bond or has announced that it is leaving", async () => {
    const played = await loadPlayed();
    const { rollup, stranger, sequencer } = played;
    await rollup.setSequencer(stranger, true);
    await expect(post(played, {}, stranger))
      .to.be.revertedWithCustomError(rollup, "BondMissing")
      .withArgs(await stranger.getAddress(), 0, PARAMS.bond);
    await rollup.connect(sequencer).announceLeaving();
    await expect(post(played))
      .to.be.revertedWithCustomError(rollup, "PosterIsLeaving")
      .withArgs(await sequencer.getAddress());
  });

  it("reverts with PostingNotOpen for a sequencer that the admin has removed", async () => {
    const played = await loadPlayed();
    const { rollup, sequencer, layer2 } = played;
    const account = await sequencer.getAddress();
    await expect(rollup.setSequencer(account, false)).to.emit(rollup, "SequencerSet").withArgs(account, false);
    await expect(post(played))
      .to.be.revertedWithCustomError(rollup, "PostingNotOpen")
      .withArgs(account, layer2.latest.batch.postedAt + PARAMS.openSeconds);
    expect((await rollup.posterOf(account)).bond).to.equal(PARAMS.bond);
  });

  it("lets any bonded account post once a day has passed since the latest batch", async () => {
    const played = await loadPlayed();
    const { rollup, other, stranger, layer2 } = played;
    const openAt = layer2.latest.batch.postedAt + PARAMS.openSeconds;
    // A later entry does not delay it.
    await layer2.deposit(0, 1n);
    await time.setNextBlockTimestamp(openAt - 1n);
    await expect(post(played, { time: openAt - 1n }, other))
      .to.be.revertedWithCustomError(rollup, "PostingNotOpen")
      .withArgs(await other.getAddress(), openAt);
    await time.setNextBlockTimestamp(openAt);
    await expect(post(played, { time: openAt }, stranger)).to.be.revertedWithCustomError(rollup, "BondMissing");
    await time.setNextBlockTimestamp(openAt + 1n);
    await expect(post(played, { ...consuming(played, 3n), time: openAt }, other)).to.emit(rollup, "BatchPosted");
  });

  it("lets any bonded account post once an L1 queue entry has waited for a day, even if batches are still posted", async () => {
    const played = await loadPlayed();
    const { rollup, other, layer2, sequencer } = played;
    // More entries are due than a batch must consume.
    for (let i = 0; i <= MAX_FORCED; i++) await layer2.deposit(0, 1n);
    const last = await rollup.l1QueueEntryOf(130);
    await time.increase(23n * HOUR);
    const now = (await layer2.now()) + 1n;
    await time.setNextBlockTimestamp(now);
    const claim = await claimOn(layer2, { ...consuming(played, 130n), time: now });
    const posting = await rollup.connect(sequencer).postBatch(claim, IDLE);
    const head = await rollup.head();
    expect([head.postedAt, head.queue]).to.deep.equal([now, 130n]);
    const next = {
      parent: await rollup.batchHashOf(3),
      parentBlock: posting.blockNumber!,
      state: claim.state,
    };

    const openAt = last.queuedAt + PARAMS.openSeconds;
    const tryAt = async (at: bigint) => {
      await time.setNextBlockTimestamp(at);
      const state = { ...claim.state, queue: 131n };
      return rollup.connect(other).postBatch({ ...next, state, time: at, queueTime: at }, IDLE);
    };
    await expect(tryAt(openAt - 1n))
      .to.be.revertedWithCustomError(rollup, "PostingNotOpen")
      .withArgs(await other.getAddress(), openAt);
    await expect(tryAt(openAt)).to.emit(rollup, "BatchPosted");
  });

  it("reverts with NotOnTheLatest or WrongParentBlock if the parent's hash or block number is wrong", async () => {
    const played = await loadPlayed();
    const { rollup, beginning, layer2 } = played;
    const { batch, hash } = layer2.latest;
    await expect(post(played, { parent: hashOf(beginning) }))
      .to.be.revertedWithCustomError(rollup, "NotOnTheLatest")
      .withArgs(hashOf(beginning), hash);
    await expect(post(played, { parentBlock: batch.blockNumber - 1n }))
      .to.be.revertedWithCustomError(rollup, "WrongParentBlock")
      .withArgs(batch.blockNumber - 1n, batch.blockNumber);
  });

  it("reverts with BatchTimeOutOfRange if the timestamp is before the parent's, over 15 minutes old or in the future", async () => {
    const played = await loadPlayed();
    const { rollup, layer2 } = played;
    const { batch } = layer2.latest;
    const soon = batch.time + 5n * MINUTE;
    const late = batch.time + 60n * MINUTE;
    const rejected = async (at: bigint, clock: bigint, min: bigint) => {
      await time.setNextBlockTimestamp(at);
      await expect(post(played, { time: clock }))
        .to.be.revertedWithCustomError(rollup, "BatchTimeOutOfRange")
        .withArgs(clock, min, at);
    };
    await rejected(soon, batch.time - 1n, batch.time);
    await rejected(soon + 1n, soon + 2n, batch.time);
    await rejected(late, late - 15n * MINUTE - 1n, late - 15n * MINUTE);
    await time.setNextBlockTimestamp(late + 1n);
    await expect(post(played, { time: late + 1n - 15n * MINUTE })).to.emit(rollup, "BatchPosted");
  });

  it("reverts if queueTime (up to which the batch claims to process the L1 queue) is after its timestamp or covers a skipped entry", async () => {
    const played = await loadPlayed();
    const { rollup, layer2 } = played;
    const clock = await layer2.now();
    await expect(post(played, { time: clock, queueTime: clock + 1n }))
      .to.be.revertedWithCustomError(rollup, "QueueTimeTooLate")
      .withArgs(clock + 1n, clock);
    await layer2.deposit(0, 1n);
    const { queuedAt } = await rollup.l1QueueEntryOf(2);
    await expect(post(played, { time: queuedAt, queueTime: queuedAt }))
      .to.be.revertedWithCustomError(rollup, "QueueSkipped")
      .withArgs(2, queuedAt);
    await expect(post(played, { time: queuedAt, queueTime: queuedAt - HOUR })).to.emit(rollup, "BatchPosted");
  });

  it("reverts with QueueTimeTooEarly if the batch has processed the L1 queue only up to a time over an hour before its timestamp", async () => {
    const played = await loadPlayed();
    const { rollup, layer2 } = played;
    const clock = (await layer2.now()) + 2n * HOUR;
    for (const queueTime of [0n, clock - HOUR - 1n]) {
      await time.setNextBlockTimestamp(clock + (queueTime === 0n ? 0n : 1n));
      await expect(post(played, { time: clock, queueTime }))
        .to.be.revertedWithCustomError(rollup, "QueueTimeTooEarly")
        .withArgs(queueTime, clock - HOUR);
    }
    await expect(post(played, { time: clock, queueTime: clock - HOUR })).to.emit(rollup, "BatchPosted");
  });

  it("lets a batch be over an hour behind a backlogged L1 queue only if its queueTime is one second before the oldest waiting entry", async () => {
    const played = await loadPlayed();
    const { rollup, layer2 } = played;
    for (let i = 0; i <= MAX_FORCED; i++) await layer2.deposit(0, 1n);
    const { queuedAt } = await rollup.l1QueueEntryOf(130);
    const state = consuming(played, 130n);
    for (const age of [HOUR, 2n * HOUR]) {
      await time.increaseTo(queuedAt + age);
      await expect(post(played, { ...state, queueTime: queuedAt - 2n }))
        .to.be.revertedWithCustomError(rollup, "QueueTimeTooEarly")
        .withArgs(queuedAt - 2n, queuedAt - 1n);
    }
    await expect(post(played, { ...state, queueTime: queuedAt - 1n })).to.emit(rollup, "BatchPosted");
  });

  it("reverts with QueueOutOfRange if the batch's L1 queue position moves backward or past the end of the queue", async () => {
    const played = await loadPlayed();
    const { rollup } = played;
    for (const queue of [1n, 3n]) {
      await expect(post(played, consuming(played, queue)))
        .to.be.revertedWithCustomError(rollup, "QueueOutOfRange")
        .withArgs(queue, 2, 2);
    }
  });

  it("reverts with QueueSkipped if the batch skips an L1 queue entry that is an hour old [ROLLUP-5]", async () => {
    const played = await loadPlayed();
    const { rollup, layer2 } = played;
    await layer2.deposit(0, 1n);
    const { queuedAt } = await rollup.l1QueueEntryOf(2);
    await time.setNextBlockTimestamp(queuedAt + HOUR);
    await expect(post(played, { time: queuedAt + HOUR }))
      .to.be.revertedWithCustomError(rollup, "QueueSkipped")
      .withArgs(2, queuedAt);
    await time.setNextBlockTimestamp(queuedAt + HOUR + 1n);
    await expect(post(played, { ...consuming(played, 3n), time: queuedAt + HOUR })).to.emit(rollup, "BatchPosted");
  });

  it("accepts a batch that skips an L1 queue entry that is less than an hour old", async () => {
    const played = await loadPlayed();
    const { rollup, layer2 } = played;
    await layer2.deposit(0, 1n);
    const { queuedAt } = await rollup.l1QueueEntryOf(2);
    await time.setNextBlockTimestamp(queuedAt + HOUR - 1n);
    await expect(post(played, { time: queuedAt + HOUR - 1n })).to.emit(rollup, "BatchPosted");
  });

  it("requires a batch to consume 128 overdue L1 queue entries, but no more, if the backlog is larger", async () => {
    const played = await loadPlayed();
    const { rollup, layer2 } = played;
    expect(await rollup.MAX_FORCED()).to.equal(MAX_FORCED);
    for (let i = 0; i <= MAX_FORCED; i++) await layer2.deposit(0, 1n);
    await time.increase(2n * HOUR);
    const skipped = await rollup.l1QueueEntryOf(129);
    await expect(post(played, consuming(played, 129n)))
      .to.be.revertedWithCustomError(rollup, "QueueSkipped")
      .withArgs(129, skipped.queuedAt);
    await expect(post(played, consuming(played, 130n))).to.emit(rollup, "BatchPosted");
  });

  it("reverts if the batch's segments are malformed, longer than 6,000 bytes or more than 256", async () => {
    const played = await loadPlayed();
    const { rollup, calldataSegments, sequencer, layer2 } = played;
    const posting = async (segments: string) => rollup.connect(sequencer).postBatch(await claimOn(layer2), segments);
    const word = "11".repeat(32);
    await expect(posting("0x")).to.be.revertedWithCustomError(calldataSegments, "SegmentsMalformed").withArgs(0);
    await expect(posting("0x00")).to.be.revertedWithCustomError(calldataSegments, "SegmentsMalformed").withArgs(0);
    await expect(posting("0x000200")).to.be.revertedWithCustomError(calldataSegments, "SegmentsMalformed").withArgs(2);
    await expect(posting("0x00010011"))
      .to.be.revertedWithCustomError(calldataSegments, "SegmentsMalformed")
      .withArgs(3);
    await expect(posting(`0x000100${word}`))
      .to.be.revertedWithCustomError(calldataSegments, "SegmentsMalformed")
      .withArgs(35);
    const long = `0x000100${word}1771${"00".repeat(6_001)}`;
    await expect(posting(long))
      .to.be.revertedWithCustomError(calldataSegments, "SegmentTooLong")
      .withArgs(1, 6_001, 6_000);
    expect((await calldataSegments.commit(`0x1770${"00".repeat(6_000)}`, `0x${word}`)).count).to.equal(1);
    await expect(posting(`0x${`0000${word}`.repeat(256)}0000`))
      .to.be.revertedWithCustomError(calldataSegments, "TooManySegments")
      .withArgs(256);
    await expect(posting(`0x${`0000${word}`.repeat(255)}0000`)).to.emit(rollup, "BatchPosted");
  });
});

async function stateHash({ layer2 }: Played): Promise<string> {
  const { root, nextLeaf, queue, work } = layer2.latest.batch.state;
  return ethers.solidityPackedKeccak256(["bytes32", "uint32", "uint64", "uint64"], [root, nextLeaf, queue, work]);
}
