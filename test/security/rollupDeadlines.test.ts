import { loadFixture, takeSnapshot, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, parseEther, type Signer } from "ethers";
import { encodeTransaction } from "../../protocol/layer2/transactions/transactions";
import { DAY, HOUR, MINUTE, expectRevertsUntil, sendAt, timeOf } from "../support/boundary";
import { signBits } from "../support/contracts/crosschain";
import { segmentOf } from "../support/layer2/ledger";
import { IDLE, Layer2, claimOn, commit, commitmentOf, commitmentTo, type ClaimStruct } from "../support/layer2/rollup";
import { withdraw } from "../support/layer2/vault";
import { executeDelayed } from "../support/scenes/mainnet";
import {
  LEAF,
  deployMainnetRollup,
  deposit,
  forceWithdrawal,
  leafProof,
  postInvalid,
} from "../support/scenes/mainnetRollup";

// The numbers in this file are those of docs/security/threat-model.md and docs/security/rollup-risks.md. They are
// written out on purpose, so that a change to a contract or to the mainnet values fails a test.

const BURNED = "0x000000000000000000000000000000000000dEaD";
const AMOUNT = parseEther("10");

async function load() {
  const fixture = await loadFixture(deployMainnetRollup);
  return { ...fixture, layer2: new Layer2(fixture), prover: await fixture.prover.getAddress() };
}

/** Posts a batch that claims to consume the L1 queue up to `queue`, with the timestamp of its block as its own. */
async function postAt(layer2: Layer2, poster: Signer, at: bigint, queue = 0n, change: Partial<ClaimStruct> = {}) {
  const claim = await claimOn(layer2, { time: at, state: { ...layer2.latest.batch.state, queue }, ...change });
  return sendAt(at, () => layer2.fixture.rollup.connect(poster).postBatch(claim, IDLE));
}

/** Forces an empty transaction, which is the cheapest entry, and returns the time at which it was queued. */
async function forceEntry(layer2: Layer2): Promise<bigint> {
  await layer2.force(layer2.fixture.stranger, new Uint8Array());
  return layer2.now();
}

describe("Rollup: deadlines and prices with mainnet parameters", () => {
  describe("challenge period", () => {
    it("accepts a fraud proof in the last second of seven days, burns half of the 100 BNB bond and owes the prover the rest", async () => {
      const { rollup, layer2, prover } = await load();
      const invalid = await postInvalid(layer2);
      await commit(layer2.fixture, invalid, 0);
      const prove = () => rollup.proveFraud(layer2.proofOf(invalid, 0, prover));
      const proven = await sendAt(invalid.batch.postedAt + 7n * DAY - 1n, prove);
      await expect(proven).to.changeEtherBalance(BURNED, parseEther("50"));
      expect(await rollup.owed(prover, ZeroAddress)).to.equal(parseEther("50"));
      expect((await rollup.posterOf(invalid.batch.poster)).bond).to.equal(0);
      expect((await rollup.head()).number).to.equal(1);
    });

    it("reverts a fraud proof with BatchIsFinal after seven days", async () => {
      const { rollup, layer2, prover } = await load();
      const invalid = await postInvalid(layer2);
      await commit(layer2.fixture, invalid, 0);
      const late = sendAt(invalid.batch.postedAt + 7n * DAY, () =>
        rollup.proveFraud(layer2.proofOf(invalid, 0, prover)),
      );
      await expect(late).to.be.revertedWithCustomError(rollup, "BatchIsFinal");
    });

    it("pays a withdrawal only after seven days, even if the validators certify its batch immediately", async () => {
      const { rollup, bank, layer2, stranger, wallets } = await load();
      await deposit(layer2, bank, stranger, AMOUNT);
      await forceWithdrawal(layer2, stranger, AMOUNT);
      const { batch, hash } = await layer2.run([segmentOf(2)]);
      const { signers, signatures } = signBits(wallets, 0b1111n, await rollup.certificateDigest(hash, batch.number, 1));
      await rollup.certify(batch, 1, signers, signatures);
      const claim = () => bank.claimExit(batch, leafProof(layer2, LEAF.exit));
      const paid = await expectRevertsUntil(batch.postedAt + 7n * DAY, claim, rollup, "BatchNotFinal");
      await expect(paid).to.changeEtherBalance(stranger, AMOUNT);
    });

    it("certifies a batch only with four of five validator signatures from a signer set that has not expired", async () => {
      const { rollup, gateway, layer2, wallets } = await load();
      const { batch, hash } = layer2.latest;
      const digest = await rollup.certificateDigest(hash, batch.number, 1);
      const certify = (bits: bigint) => rollup.certify(batch, 1, bits, signBits(wallets, bits, digest).signatures);
      await expect(certify(0b111n)).to.be.revertedWithCustomError(gateway, "SignaturesLength");
      const validUntil = await gateway.epochValidUntil(1);
      await expect(sendAt(validUntil, () => certify(0b1111n))).to.emit(rollup, "BatchCertified");
      await expect(certify(0b1111n)).to.be.revertedWithCustomError(rollup, "CertificateFromOldEpoch");
    });

    it("holds a departing sequencer's bond for seven days, during which it cannot post batches", async () => {
      const { layer2, sequencer, ...fixture } = await load();
      const rollup = fixture.rollup.connect(sequencer);
      const announcedAt = await timeOf(rollup.announceLeaving());
      await expect(postInvalid(layer2)).to.be.revertedWithCustomError(rollup, "PosterIsLeaving");
      const paid = await expectRevertsUntil(
        announcedAt + 7n * DAY,
        () => rollup.withdrawBond(sequencer),
        rollup,
        "BondInUse",
      );
      await expect(paid).to.changeEtherBalance(sequencer, parseEther("100"));
    });
  });

  describe("the reward for a fraud proof", () => {
    it("does not go to an attacker who copies a pending proof and only then submits the required commitment hash", async () => {
      const { rollup, layer2, prover, stranger } = await load();
      const attacker = await stranger.getAddress();
      const invalid = await postInvalid(layer2);
      await commit(layer2.fixture, invalid, 0);
      const copy = () => rollup.proveFraud(layer2.proofOf(invalid, 0, attacker));
      await expect(copy()).to.be.revertedWithCustomError(rollup, "NoCommitment");
      await rollup.commitProof(commitmentOf(invalid, 0, attacker));
      await expect(copy()).to.be.revertedWithCustomError(rollup, "CommitmentTooYoung");
      await rollup.proveFraud(layer2.proofOf(invalid, 0, prover));
      expect(await rollup.owed(prover, ZeroAddress)).to.equal(parseEther("50"));
    });

    it("does not go to an attacker who submits guessed commitments for every part of a batch in advance, and then copies the proof", async () => {
      const { rollup, bank, layer2, prover, stranger } = await load();
      const attacker = await stranger.getAddress();
      await deposit(layer2, bank, stranger, AMOUNT);
      const draft = await layer2.draft([segmentOf(0), segmentOf(0), segmentOf(1)]);
      const invalid = await layer2.post(Layer2.lie(draft, 2));
      // The batch's hash and its number of segments are public, but the witnesses require a copy of the state.
      const guess = { indices: [], leaves: [], siblings: [], entries: [] };
      for (let segment = 0; segment < invalid.batch.segments; segment++) {
        await rollup.connect(stranger).commitProof(commitmentTo(invalid.hash, segment, guess, attacker));
      }
      await commit(layer2.fixture, invalid, 2);
      const pending = layer2.proofOf(invalid, 2, prover);
      const copy = rollup.connect(stranger).proveFraud({ ...pending, prover: attacker });
      await expect(copy).to.be.revertedWithCustomError(rollup, "NoCommitment");
      await rollup.proveFraud(pending);
      expect(await rollup.owed(prover, ZeroAddress)).to.equal(parseEther("50"));
    });
  });

  describe("the sequencer", () => {
    it("cannot skip an L1 queue entry that is an hour old, even by backdating the batch", async () => {
      const { rollup, layer2, sequencer } = await load();
      const due = (await forceEntry(layer2)) + HOUR;
      const skipping = postAt(layer2, sequencer, due, 0n, { time: due - 15n * MINUTE });
      await expect(skipping).to.be.revertedWithCustomError(rollup, "QueueSkipped");
      await expect(postAt(layer2, sequencer, due + 1n, 1n)).to.emit(rollup, "BatchPosted");
    });

    it("can leave an L1 queue entry unprocessed for just under an hour", async () => {
      const { rollup, layer2, sequencer } = await load();
      const due = (await forceEntry(layer2)) + HOUR;
      await expect(postAt(layer2, sequencer, due - 1n)).to.emit(rollup, "BatchPosted");
    });

    it("must include at least 128 overdue L1 queue entries in a batch if more are waiting", async () => {
      const { rollup, layer2, sequencer, stranger } = await load();
      const value = await rollup.forcePrice("0x");
      for (let entry = 0; entry < 129; entry++) await rollup.connect(stranger).force("0x", { value });
      const due = (await layer2.now()) + HOUR;
      await expect(postAt(layer2, sequencer, due, 127n)).to.be.revertedWithCustomError(rollup, "QueueSkipped");
      await expect(postAt(layer2, sequencer, due + 1n, 128n)).to.emit(rollup, "BatchPosted");
    });

    it("cannot date a batch more than 15 minutes back, or in the future", async () => {
      const { rollup, layer2, sequencer } = await load();
      const at = (await layer2.now()) + HOUR;
      const post = (block: bigint, lag: bigint) => postAt(layer2, sequencer, block, 0n, { time: block - lag });
      await expect(post(at, 15n * MINUTE + 1n)).to.be.revertedWithCustomError(rollup, "BatchTimeOutOfRange");
      await expect(post(at + 1n, -1n)).to.be.revertedWithCustomError(rollup, "BatchTimeOutOfRange");
      await expect(post(at + 2n, 15n * MINUTE)).to.emit(rollup, "BatchPosted");
    });

    it("cannot postpone game timeouts by declaring the L1 queue processed only up to a time more than an hour ago", async () => {
      const { rollup, layer2, sequencer } = await load();
      const at = (await layer2.now()) + 2n * HOUR;
      const post = (block: bigint, lag: bigint) => postAt(layer2, sequencer, block, 0n, { queueTime: block - lag });
      await expect(post(at, HOUR + 1n)).to.be.revertedWithCustomError(rollup, "QueueTimeTooEarly");
      await expect(post(at + 1n, HOUR)).to.emit(rollup, "BatchPosted");
    });
  });

  describe("permissionless batch posting", () => {
    it("opens a day after the last batch, and only for an EOA that has paid the 100 BNB bond", async () => {
      const { rollup, layer2, other, stranger, vault: contract } = await load();
      const opensAt = layer2.latest.batch.postedAt + DAY;
      await expect(postAt(layer2, other, opensAt - 1n)).to.be.revertedWithCustomError(rollup, "PostingNotOpen");
      await expect(postAt(layer2, other, opensAt)).to.emit(rollup, "BatchPosted");

      const value = parseEther("100");
      const underpaid = rollup.connect(stranger).payBond({ value: value - 1n });
      await expect(underpaid).to.be.revertedWithCustomError(rollup, "WrongBond");
      await expect(postAt(layer2, stranger, opensAt + DAY)).to.be.revertedWithCustomError(rollup, "BondMissing");
      await contract.execute(rollup, rollup.interface.encodeFunctionData("payBond"), { value });
      const call = rollup.interface.encodeFunctionData("postBatch", [await claimOn(layer2), IDLE]);
      await expect(contract.execute(rollup, call)).to.be.revertedWithCustomError(rollup, "NotPostedDirectly");
    });

    it("opens once an L1 queue entry has waited for a day, even if the sequencer has posted since", async () => {
      const { rollup, layer2, other } = await load();
      const queuedAt = await forceEntry(layer2);
      await time.increase(50n * MINUTE);
      await layer2.run([segmentOf(0)]);
      const early = postAt(layer2, other, queuedAt + DAY - 1n, 1n);
      await expect(early).to.be.revertedWithCustomError(rollup, "PostingNotOpen");
      await expect(postAt(layer2, other, queuedAt + DAY, 1n)).to.emit(rollup, "BatchPosted");
    });
  });

  describe("freeze", () => {
    it("is allowed after eight days without a batch, and lets users recover balances and queued deposits", async () => {
      const { rollup, bank, layer2, stranger } = await load();
      await deposit(layer2, bank, stranger, AMOUNT);
      const { batch } = await layer2.run([segmentOf(1)]);
      const waiting = await deposit(layer2, bank, stranger, 2n * AMOUNT);
      await expectRevertsUntil(batch.postedAt + 8n * DAY, () => rollup.freeze(batch, batch), rollup, "FreezeTooEarly");

      const proofs = [leafProof(layer2, LEAF.balance), leafProof(layer2, LEAF.account)] as const;
      await expect(bank.escape(batch, ...proofs)).to.changeEtherBalance(stranger, AMOUNT);
      await expect(bank.refund(waiting, layer2.entries[1]!)).to.changeEtherBalance(stranger, 2n * AMOUNT);
      await expect(layer2.run([segmentOf(1)])).to.be.revertedWithCustomError(rollup, "RollupIsFrozen");
    });

    it("cannot be postponed by posting invalid batches", async () => {
      const { rollup, layer2, other, prover } = await load();
      const { postedAt } = layer2.latest.batch;
      for (const [at, frozen] of [
        [postedAt + 4n * DAY, false],
        [postedAt + 8n * DAY - 2n, true],
      ] as const) {
        await time.increaseTo(at - 1n);
        const invalid = await postInvalid(layer2, other);
        await commit(layer2.fixture, invalid, 0);
        await rollup.proveFraud(layer2.proofOf(invalid, 0, prover));
        expect((await rollup.head()).frozen).to.equal(frozen);
        layer2.forgetFrom(invalid);
        await rollup.connect(other).payBond({ value: parseEther("100") });
      }
    });
  });

  describe("L1 queue pricing", () => {
    it("charges about 0.000055 BNB for a forced withdrawal, and 100 times as much at peak congestion", async () => {
      const { rollup } = await load();
      const price = await rollup.forcePrice(encodeTransaction(withdraw(LEAF.balance, AMOUNT)));
      expect(price).to.be.closeTo(parseEther("0.000055"), parseEther("0.0000005"));
      expect(await rollup.PEAK_L1_QUEUE_GAS_PRICE()).to.equal(100n * (await rollup.l1QueueGasPrice()));
    });

    it("makes an hour of peak congestion cost an attacker at least 50 BNB, whichever transaction type is forced", async () => {
      const { rollup, layer2, stranger } = await load();
      for (let type = 0; type < 32; type++) {
        const peakPrice = 100n * (await rollup.forcePrice(Uint8Array.of(type)));
        await layer2.force(stranger, Uint8Array.of(type));
        const backlogMicros = (await rollup.queueUntil()) - (await layer2.now()) * 1_000_000n;
        expect((peakPrice * HOUR * 1_000_000n) / backlogMicros, `type ${type}`).to.be.at.least(parseEther("50"));
      }
    });
  });

  describe("setMovesHalt", () => {
    it("requires eight days' notice to halt game moves, limits a halt to 30 days, and requires a day between halts", async () => {
      const scene = await load();
      const { rollup, multisig } = scene;
      const manager = scene.manager.connect(multisig);
      const announcedAt = (await scene.layer2.now()) + 3n * DAY;
      const from = announcedAt + 8n * DAY;
      const to = announcedAt + 38n * DAY;
      const halt = (start: bigint, end: bigint) => rollup.interface.encodeFunctionData("setMovesHalt", [start, end]);
      const tooLong = halt(from, to + 1n);
      const longest = halt(from, to);
      const tooSoon = halt(from, from + DAY);
      for (const data of [tooLong, longest, tooSoon]) await manager.schedule(rollup, data, 0);
      const rejects = (sent: Promise<unknown>) =>
        expect(sent).to.be.revertedWithCustomError(rollup, "MovesHaltOutOfRange");

      await rejects(sendAt(announcedAt - 1n, () => manager.execute(rollup, tooLong)));
      const beforeAnnouncement = await takeSnapshot();
      await rejects(sendAt(announcedAt + 1n, () => manager.execute(rollup, tooSoon)));
      await beforeAnnouncement.restore();
      await sendAt(announcedAt, () => manager.execute(rollup, longest));
      await rejects(executeDelayed(scene, multisig, [rollup, halt(to + DAY - 1n, to + 2n * DAY)]));
      await executeDelayed(scene, multisig, [rollup, halt(to + DAY, to + 2n * DAY)]);
    });
  });
});
