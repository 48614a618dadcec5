import { loadFixture, setBalance, setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { bn254 } from "@noble/curves/bn254.js";
import { expect } from "chai";
import { ZeroAddress, ZeroHash, id, parseEther, toBeHex } from "ethers";
import { ethers } from "hardhat";
import { pollIdOf, prepaymentOf, type PollTerms } from "../../../../protocol/apps/polls/polls";
import { proveKey } from "../../../../protocol/apps/polls/ringSignature";
import type { Polls } from "../../../../typechain-types";
import * as support from "../../../support/contracts/polls";
import { POLL_VECTORS as VECTORS } from "../../../support/pollVectors";

const { PAYEE, REGISTRATION_SECONDS, VOTING_SECONDS, createPoll, deployPolls, membersOf, termsOf } = support;
const REGISTRATION = 0;
const VOTING = 1;
const ENDED = 2;
const { Fp, Fn } = bn254.G1.Point;
/** Code that refuses every call, and burns its gas. */
const REVERTING = "0xfe";

async function senderAt(address: string) {
  await setBalance(address, parseEther("1"));
  return ethers.getImpersonatedSigner(address);
}

/** A poll of six members, of whom four have a key. It has the registration of the fifth, and the ballots of a ring of five. */
async function fourOfSix() {
  const polls = await deployPolls();
  const poll = await createPoll(polls, 6, 4);
  const { registersUntil, endsAt } = await polls.pollOf(poll.pollId);
  const ballots = [1, 0, 1, 2, 1].map((choice, seat) => poll.ballotOf(seat, choice, { keys: 5 }));
  return { polls, ...poll, registersUntil, endsAt, fifth: await poll.registrationOf(4), ballots };
}

/** The same poll with five keys, in the first second of its voting. */
async function voting() {
  const scene = await loadFixture(fourOfSix);
  await scene.polls.register(scene.pollId, scene.fifth);
  await time.increaseTo(scene.registersUntil);
  return { ...scene, ballot: scene.ballots[0] as (typeof scene.ballots)[number] };
}

const expectStage = (sent: Promise<unknown>, polls: Polls, ...stages: readonly number[]) =>
  expect(sent)
    .to.be.revertedWithCustomError(polls, "WrongPollStage")
    .withArgs(...stages);

describe("Polls (anonymous ring-signature voting)", () => {
  it("counts each valid ballot of the test vectors once, and rejects the invalid and repeated ones [POLL-1]", async () => {
    const { contract, creator, terms, pollId, registrations, ballots, repeated, refused, counts } = VECTORS;
    await setCode(contract, await ethers.provider.getCode(await deployPolls()));
    const polls = await ethers.getContractAt("Polls", contract, await senderAt(creator));
    await polls.create(terms);
    for (const [seat, each] of registrations.entries()) {
      await polls.connect(await senderAt(each.member)).register(pollId, { ...each, seat, payee: PAYEE, consent: "0x" });
    }
    for (const { fault, error, ballot } of refused) {
      await expect(polls.vote.staticCall(pollId, ballot), fault).to.be.revertedWithCustomError(polls, error);
    }
    await polls.vote(pollId, ballots[0]);
    await expect(polls.vote(pollId, repeated)).to.be.revertedWithCustomError(polls, "TagUsed");
    for (const ballot of ballots.slice(1)) await polls.vote(pollId, ballot);
    expect((await polls.pollOf(pollId)).counts).to.deep.equal([...counts, 0, 0, 0, 0, 0]);
  });

  describe("create", () => {
    it("stores the poll and its prepayment under the hash of its creator and settings, and reverts with PollExists on a repeat", async () => {
      const { polls, pollId, terms, creation, registersUntil, endsAt } = await loadFixture(fourOfSix);
      const createdAt = (await creation.getBlock())?.timestamp ?? 0;
      const ends = [createdAt + REGISTRATION_SECONDS, createdAt + REGISTRATION_SECONDS + VOTING_SECONDS];
      expect([registersUntil, endsAt]).to.deep.equal(ends);
      const { question, choices, members } = terms;
      await expect(creation)
        .to.emit(polls, "PollCreated")
        .withArgs(pollId, creation.from, [question, choices, members, 3, 100, ZeroHash], ...ends);
      const poll = await polls.pollOf(pollId);
      const kept = [poll.creator, poll.question, poll.choices, poll.members, poll.funds];
      expect(kept).to.deep.equal([creation.from, question, choices, members, 6 * 103 - 4 * 3]);
      await expect(polls.create(terms)).to.be.revertedWithCustomError(polls, "PollExists").withArgs(pollId);
    });

    it("accepts the min and max size of the question, choices and member list, and reverts with LengthOutOfRange beyond them", async () => {
      const { polls, creation } = await loadFixture(fourOfSix);
      const create = (given: Partial<PollTerms>) => {
        const terms = termsOf(membersOf(5), given);
        return [
          polls.create.staticCall(terms, { value: prepaymentOf(terms) }),
          pollIdOf(creation.from, terms),
        ] as const;
      };
      const limits: [min: number, max: number, (length: number) => Partial<PollTerms>][] = [
        [1, 400, (length) => ({ question: "q".repeat(length) })],
        [2, 8, (length) => ({ choices: Array<string>(length).fill("c") })],
        [1, 100, (length) => ({ choices: ["c", "c".repeat(length)] })],
        [5, 128, (length) => ({ members: Array.from({ length }, (_, at) => toBeHex(at + 1, 20)) })],
      ];
      for (const [min, max, termsWith] of limits) {
        for (const length of [min, max]) {
          const [created, pollId] = create(termsWith(length));
          expect(await created).to.equal(pollId);
        }
        for (const length of [min - 1, max + 1]) {
          await expect(create(termsWith(length))[0])
            .to.be.revertedWithCustomError(polls, "LengthOutOfRange")
            .withArgs(length, min, max);
        }
      }
    });

    it("reverts if the member list is unsorted or has a duplicate or zero address, or if the prepayment is wrong", async () => {
      const { polls, terms } = await loadFixture(fourOfSix);
      const [a = "", b = "", ...others] = terms.members;
      for (const [first, second, wrong] of [
        [a, a, a],
        [b, a, a],
        [ZeroAddress, a, ZeroAddress],
      ] as const) {
        await expect(polls.create({ ...terms, members: [first, second, ...others] }, { value: 618 }))
          .to.be.revertedWithCustomError(polls, "MembersNotAscending")
          .withArgs(wrong);
      }
      for (const value of [617, 619]) {
        await expect(polls.create({ ...terms, salt: id("again") }, { value }))
          .to.be.revertedWithCustomError(polls, "WrongPrepayment")
          .withArgs(value, 618);
      }
    });
  });

  describe("register", () => {
    it("adds one voting key per member to the poll, and pays the gas reimbursement to the payee named in the registration", async () => {
      const { polls, pollId, fifth, terms, ringOf, registrationOf } = await loadFixture(fourOfSix);
      expect(await polls.register.staticCall(pollId, fifth)).to.equal(3);
      const sent = await polls.register(pollId, fifth);
      await expect(sent)
        .to.emit(polls, "RingKeyRegistered")
        .withArgs(pollId, terms.members[4], Object.values(fifth.key));
      await expect(sent).to.changeEtherBalance(PAYEE, 3);
      const { ring, registered } = await polls.pollOf(pollId);
      expect([ring, registered]).to.deep.equal([ringOf(5).map(({ x, y }) => [x, y]), 0b11111]);
      for (const again of [await registrationOf(0, { secret: 7n }), fifth, { ...fifth, seat: 6 }]) {
        await expect(polls.register(pollId, again))
          .to.be.revertedWithCustomError(polls, "SeatNotOpen")
          .withArgs(again.seat);
      }
    });

    it("reverts with NoMemberConsent unless the member signed both the voting key and the payee of the gas reimbursement [POLL-2]", async () => {
      const { polls, pollId, fifth, terms, registrationOf } = await loadFixture(fourOfSix);
      const other = await registrationOf(4, { secret: 7n });
      for (const change of [{ consent: "0x" }, { consent: other.consent }, { payee: ZeroAddress }]) {
        await expect(polls.register(pollId, { ...fifth, ...change }))
          .to.be.revertedWithCustomError(polls, "NoMemberConsent")
          .withArgs(terms.members[4]);
      }
    });

    it("reverts for a voting key that is copied from another member, lacks a proof of possession or is not on the curve [POLL-2]", async () => {
      const { polls, pollId, fifth, terms, place, secretOf } = await loadFixture(fourOfSix);
      const thief = await senderAt(terms.members[5] as string);
      const register = (given: object) => polls.connect(thief).register(pollId, { ...fifth, seat: 5, ...given });
      const proofOf = (secret: bigint, at = place) => proveKey(secret, at, thief.address);
      const own = proofOf(7n);
      const unproven = [{}, { ...own, response: own.response + Fn.ORDER }, proofOf(7n, { ...place, pollId: ZeroHash })];
      for (const given of unproven) {
        await expect(register(given)).to.be.revertedWithCustomError(polls, "RingKeyNotProven");
      }
      for (const secret of [secretOf(0), Fn.neg(secretOf(0))]) {
        await expect(register(proofOf(secret))).to.be.revertedWithCustomError(polls, "RingKeyRepeated");
      }
      for (const [x, y] of [
        [0n, 0n],
        [1n, 3n],
        [1n + Fp.ORDER, 2n],
        [1n, 2n + Fp.ORDER],
      ]) {
        await expect(register({ key: { x, y } }))
          .to.be.revertedWithCustomError(polls, "InvalidCurvePoint")
          .withArgs(x, y);
      }
      await polls.register(pollId, fifth);
      await register(own);
      expect(await polls.stageOf(pollId)).to.equal(VOTING);
    });

    it("reverts after the registration deadline, at which a poll with only four registered keys ends without a vote [POLL-3]", async () => {
      const { polls, pollId, fifth, ballots, registersUntil } = await loadFixture(fourOfSix);
      await time.increaseTo(registersUntil - 1n);
      await expectStage(polls.vote.staticCall(pollId, ballots[0] as never), polls, REGISTRATION, VOTING);
      await expectStage(polls.register(pollId, fifth), polls, ENDED, REGISTRATION);
      await expectStage(polls.register(ZeroHash, fifth), polls, ENDED, REGISTRATION);
    });
  });

  describe("vote", () => {
    it("counts each ballot, pays the same gas reimbursement for each, and ends the poll once every registered key has voted [POLL-4]", async () => {
      const { polls, pollId, ballots, ballot } = await voting();
      expect(await polls.vote.staticCall(pollId, ballot)).to.equal(100);
      for (const each of ballots) {
        const sent = await polls.vote(pollId, each);
        await expect(sent).to.emit(polls, "BallotCast").withArgs(pollId, each.choice, Object.values(each.tag));
        await expect(sent).to.changeEtherBalance(PAYEE, 100);
      }
      const { counts, votes, funds } = await polls.pollOf(pollId);
      expect([counts.slice(0, 3), votes, funds]).to.deep.equal([[1, 3, 1], 5, 103]);
      expect(await polls.stageOf(pollId)).to.equal(ENDED);
    });

    it("reverts for an unknown choice, a key registration during voting, or a ballot after the poll ends", async () => {
      const { polls, pollId, ballot, endsAt, fifth } = await voting();
      await expect(polls.vote(pollId, { ...ballot, choice: 3 }))
        .to.be.revertedWithCustomError(polls, "UnknownChoice")
        .withArgs(3, 3);
      await time.increaseTo(endsAt - 1n);
      await expectStage(polls.register.staticCall(pollId, fifth), polls, VOTING, REGISTRATION);
      await expectStage(polls.vote(pollId, ballot), polls, ENDED, VOTING);
    });

    it("counts a ballot even if its payee rejects the gas reimbursement, and keeps that amount for the poll's creator [POLL-4]", async () => {
      const { polls, pollId, ballot } = await voting();
      await setCode(PAYEE, REVERTING);
      expect(await polls.vote.staticCall(pollId, ballot)).to.equal(0);
      await expect(polls.vote(pollId, ballot)).to.emit(polls, "BallotCast");
      expect((await polls.pollOf(pollId)).funds).to.equal(618 - 5 * 3);
    });
  });

  it("refunds an ended poll's unused prepayment once, only on its creator's call, and without touching other polls' funds [POLL-5]", async () => {
    const { polls, pollId, endsAt, terms } = await voting();
    await polls.create({ ...terms, salt: id("other") }, { value: 618 });
    await expectStage(polls.reclaim(pollId, PAYEE), polls, VOTING, ENDED);
    await time.increaseTo(endsAt);
    const member = await senderAt(terms.members[0] as string);
    await expect(polls.connect(member).reclaim(pollId, member))
      .to.be.revertedWithCustomError(polls, "NotPollCreator")
      .withArgs(member);
    await expect(polls.reclaim(pollId, polls)).to.be.revertedWithCustomError(polls, "FailedCall");
    for (const left of [618 - 5 * 3, 0]) {
      const sent = await polls.reclaim(pollId, PAYEE);
      await expect(sent).to.emit(polls, "PrepaymentReclaimed").withArgs(pollId, PAYEE, left);
      await expect(sent).to.changeEtherBalance(PAYEE, left);
    }
  });
});
