import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import type { ContractTransactionResponse } from "ethers";
import { ethers } from "hardhat";
import type { ERC20 } from "../../../../typechain-types";
import { CAP, DAY, DOCUMENT, accountAt, accountsAt, coveredClub, deployMutual } from "../../../support/contracts/cover";

const NEVER = 2 ** 40 - 1;
const fiveFriends = () => coveredClub(5);
let f: Awaited<ReturnType<typeof fiveFriends>>;

const rejected = (sent: Promise<unknown>, error: string, ...args: readonly unknown[]) =>
  expect(sent)
    .to.be.revertedWithCustomError(f.mutual, error)
    .withArgs(...args);
const emits = (sent: unknown, event: string, ...args: readonly unknown[]) =>
  expect(sent)
    .to.emit(f.mutual, event)
    .withArgs(...args);
const memberAt = (index: number, club = 1) => f.mutual.memberOf(club, accountAt(index));
const balances = async () => (await f.mutual.clubOf(1)).members.map(({ balance }) => balance);
const at = (moment: number) => time.setNextBlockTimestamp(moment);
const timeOf = async (sent: Promise<ContractTransactionResponse>) => sent.then(() => time.latest());

/** Opens a claim for the cap, and casts the votes, which are listed by account. */
async function claim(claimant: number, votes: Readonly<Record<number, number>> = {}) {
  const openedAt = await timeOf(f.by(claimant).openClaim(1, CAP, DOCUMENT));
  const { claimId } = await memberAt(claimant);
  for (const [voter, amount] of Object.entries(votes)) await f.by(Number(voter)).vote(claimId, amount);
  return { claimId, endsAt: openedAt + 7 * DAY, expiresAt: openedAt + 14 * DAY };
}

/** Settles a claim of the first member as soon as possible, and returns the time. */
async function pay(amount: number): Promise<number> {
  const { claimId, endsAt } = await claim(0, { 1: amount, 2: amount, 3: amount });
  await at(endsAt);
  return timeOf(f.mutual.settle(claimId));
}

async function back(motion: "admit" | "expel", subject: number, ...voters: readonly number[]) {
  let last;
  for (const voter of voters) last = await f.by(voter)[motion](1, accountAt(subject));
  return last;
}

/** Founds a club in a token, in which the founder has three caps. */
async function clubIn(token: ERC20, creator: number): Promise<bigint> {
  await f.by(creator).createClub(token, CAP, "Other", accountsAt(10, 2));
  await f.fund(creator, 10n * CAP, token);
  const clubId = await f.mutual.clubCount();
  await f.by(creator).deposit(clubId, 3n * CAP);
  return clubId;
}

describe("Mutual (mutual insurance clubs)", () => {
  beforeEach(async () => {
    f = await loadFixture(fiveFriends);
  });

  describe("claims", () => {
    it("charges each other member the highest amount that a majority voted for or exceeded, and settles a claim only once [COVER-4]", async () => {
      const opening = f.by(2).openClaim(1, 10, DOCUMENT);
      await emits(opening, "ClaimOpened", 1, accountAt(2), 1, f.token, 10, 0b11011, DOCUMENT);
      const openedAt = await time.latest();
      for (const [voter, amount] of Object.entries({ 0: 8, 1: 0, 3: 10, 4: 5 })) {
        await emits(f.by(+voter).vote(1, amount), "ClaimVoted", 1, accountAt(+voter), 1, f.token, amount);
      }
      await time.increase(7 * DAY);
      const settling = await f.mutual.settle(1);
      for (const payer of [0, 1, 3, 4]) await emits(settling, "ClaimShared", 1, accountAt(payer), 1, f.token, 5);
      await emits(settling, "ClaimSettled", 1, accountAt(2), 1, f.token, 20);
      expect(await balances()).to.deep.equal([295, 295, 320, 295, 295]);
      const votes = [8, 0, 0, 10, 5, ...Array<number>(59).fill(0)];
      expect(await f.mutual.claimOf(1)).to.deep.equal([
        accountAt(2),
        10,
        1,
        27,
        27,
        openedAt,
        true,
        3,
        DOCUMENT,
        votes,
      ]);
      await rejected(f.mutual.settle(1), "ClaimNotOpen", 1);
    });

    it("counts a missing vote as 0, and counts only a member's latest vote", async () => {
      expect(await f.mutual.awardOf(1)).to.equal(0);
      const { endsAt } = await claim(0, { 1: 9, 2: 9, 3: 1 });
      expect(await f.mutual.awardOf(1)).to.equal(1);
      await f.by(3).vote(1, 0);
      await at(endsAt);
      await expect(f.mutual.settle(1)).not.to.emit(f.mutual, "ClaimShared");
      await claim(0);
      expect(await f.mutual.awardOf(2)).to.equal(0);
    });

    it("reverts with NotClaimPayer if the claimant or a non-member votes [COVER-4]", async () => {
      await claim(1);
      for (const voter of [1, 5]) await rejected(f.by(voter).vote(1, 1), "NotClaimPayer", accountAt(voter));
    });

    it("reverts with PerHeadTooHigh if a claim exceeds the club's per-member cap, or a vote exceeds the claimed amount", async () => {
      await rejected(f.by(0).openClaim(1, CAP + 1n, DOCUMENT), "PerHeadTooHigh", CAP + 1n, CAP);
      await f.by(0).openClaim(1, 10, DOCUMENT);
      await rejected(f.by(1).vote(1, 11), "PerHeadTooHigh", 11, 10);
    });

    it("accepts votes for 7 days, expires a claim after 14 days, and allows one open claim per member", async () => {
      const { endsAt, expiresAt } = await claim(0);
      await time.increaseTo(endsAt - 1);
      await f.by(1).vote.staticCall(1, 1);
      await rejected(f.mutual.settle.staticCall(1), "ClaimVotingRuns", endsAt);
      await at(endsAt);
      await rejected(f.by(1).vote(1, 1), "ClaimVotingEnded", endsAt);
      await time.increaseTo(expiresAt - 1);
      await f.mutual.settle.staticCall(1);
      await rejected(f.by(0).openClaim.staticCall(1, 1, DOCUMENT), "ClaimStillOpen", 1);
      await at(expiresAt);
      await rejected(f.mutual.settle(1), "ClaimNotOpen", 1);
      await rejected(f.by(1).vote(2, 0), "ClaimNotOpen", 2);
      await claim(0);
    });

    it("splits a claim among the members who were insured when it opened, even if membership or balances change afterward [COVER-5]", async () => {
      await back("admit", 5, 0, 1, 2);
      await f.by(5).join(1);
      await f.by(5).deposit(1, CAP);
      await time.increase(29 * DAY);
      await f.by(4).giveNotice(1);
      const { endsAt } = await claim(0);
      await f.by(3).giveNotice(1);
      await f.by(3).withdraw(1, 200, accountAt(3));
      await back("expel", 2, 0, 1, 5);
      await time.increase(2 * DAY);
      for (const voter of [4, 5]) await rejected(f.by(voter).vote(1, 1), "NotClaimPayer", accountAt(voter));
      for (const voter of [1, 2, 3]) await f.by(voter).vote(1, CAP);
      await at(endsAt);
      await f.mutual.settle(1);
      expect(await balances()).to.deep.equal([600, 200, 200, 0, 300, 100]);
    });

    it("pays an open claim even if the claimant has since been expelled", async () => {
      const { endsAt } = await claim(0, { 1: 1, 2: 1, 3: 1 });
      await back("expel", 0, 2, 3, 4);
      await at(endsAt);
      await f.mutual.settle(1);
      expect(await balances()).to.deep.equal([304, 299, 299, 299, 299]);
      await rejected(f.by(0).openClaim(1, 1, DOCUMENT), "NotCovered", accountAt(0));
    });

    it("reverts with TooFewPayers if a claim is opened with fewer than three insured members, but still admits new members", async () => {
      for (const index of [3, 4]) await f.by(index).giveNotice(1);
      await claim(0);
      await f.by(2).giveNotice(1);
      await rejected(f.by(1).openClaim(1, 1, DOCUMENT), "TooFewPayers", 1, 2);
      await expect(back("expel", 1, 0)).not.to.emit(f.mutual, "MemberExpelled");
      await expect(back("admit", 5, 0, 1)).to.emit(f.mutual, "MemberInvited");
    });
  });

  describe("attacks by a minority of the members", () => {
    /** Six of ten members hold exactly the cap, so a claim for one unit has just ended their cover. */
    async function mostlyUncovered() {
      const club = await coveredClub(10);
      for (let index = 4; index < 10; index++) await club.by(index).withdraw(1, 2n * CAP, accountAt(index));
      await club.by(0).openClaim(1, 1, DOCUMENT);
      for (let index = 1; index <= 5; index++) await club.by(index).vote(1, 1);
      await time.increase(7 * DAY);
      await club.mutual.settle(1);
      return club;
    }
    beforeEach(async () => {
      f = await loadFixture(mostlyUncovered);
    });

    it("reverts with TooFewPayers if a claim is opened while most members are uninsured, and so would not vote or pay [COVER-4]", async () => {
      await rejected(f.by(0).openClaim(1, CAP, DOCUMENT), "TooFewPayers", 3, 5);
      await time.increase(60 * DAY);
      await rejected(f.by(0).openClaim(1, CAP, DOCUMENT), "TooFewPayers", 3, 5);
    });

    it("awards nothing for a claim that is approved by a majority of the insured members but not of all members [COVER-4]", async () => {
      for (const index of [4, 5]) await f.by(index).deposit(1, 1);
      const { claimId } = await claim(0, { 1: 9, 2: 9, 3: 9, 4: 9 });
      expect(await f.mutual.awardOf(claimId)).to.equal(0);
      await f.by(5).vote(claimId, 7);
      expect(await f.mutual.awardOf(claimId)).to.equal(7);
    });
  });

  describe("attacks by a majority of the members", () => {
    it("limits each member's payments toward claims to the club's per-member cap in any 30-day window [COVER-2]", async () => {
      const first = await pay(60);
      const second = await pay(40);
      const left = [];
      for (const moment of [first - 1, first, second - 1, second]) {
        await time.increaseTo(moment + 30 * DAY);
        left.push(await f.mutual.remainingCap(1));
      }
      expect(left).to.deep.equal([0, 60, 60, 100]);
    });

    it("takes at most the per-member cap from a leaving member, however claims are timed, and does not delay their withdrawal [COVER-3]", async () => {
      const gang = [0, 1, 2, 3];
      const votesFor = (claimant: number) => gang.filter((one) => one !== claimant).map((one) => [one, 70] as const);
      const claims = [];
      for (const claimant of gang) claims.push(await claim(claimant, Object.fromEntries(votesFor(claimant))));
      const leavesAt = (await timeOf(f.by(4).giveNotice(1))) + 14 * DAY;
      await time.increase(7 * DAY);
      await f.by(0).settle(1);
      for (const claimant of [1, 2]) {
        await at(claims[claimant]!.expiresAt - 1);
        await f.by(claimant).settle(claimant + 1);
      }
      await at(leavesAt - 1);
      await rejected(f.by(4).withdraw(1, 200, accountAt(4)), "AboveFreeBalance", 200, 100);
      await at(leavesAt);
      await expect(f.by(4).withdraw(1, 200, accountAt(4))).to.changeTokenBalance(f.token, accountAt(4), 200);
      await rejected(f.by(3).settle(4), "ClaimNotOpen", 4);
    });

    it("reverts with AwardAboveRoom if a claim would exceed the members' 30-day payment cap, unless the claimant settles for less", async () => {
      await pay(60);
      await rejected(pay(41), "AwardAboveRoom", 41, 40);
      await emits(f.by(0).settle(2), "ClaimSettled", 1, accountAt(0), 2, f.token, 160);
    });
  });

  describe("insurance cover", () => {
    it("starts 30 days after a member has deposited the full required balance, so that an earlier claim reverts with NotCovered", async () => {
      await back("admit", 5, 0, 1, 2);
      await f.by(5).join(1);
      await f.by(5).deposit(1, CAP - 1n);
      await time.increase(40 * DAY);
      await rejected(f.by(5).openClaim(1, 1, DOCUMENT), "NotCovered", accountAt(5));
      const filledAt = await timeOf(f.by(5).deposit(1, 1));
      await f.by(5).deposit(1, 0);
      await at(filledAt + 30 * DAY - 1);
      await rejected(f.by(5).openClaim(1, 1, DOCUMENT), "NotCovered", accountAt(5));
      await at(filledAt + 30 * DAY);
      await claim(5);
    });

    it("resumes immediately if a member refills their balance within 14 days of paying toward a claim, and otherwise after 30 days", async () => {
      for (const index of [3, 4]) await f.by(index).withdraw(1, 200, accountAt(index));
      const late = (await pay(1)) + 14 * DAY;
      await at(late - 1);
      await f.by(3).deposit(1, 1);
      await at(late);
      await f.by(4).deposit(1, 1);
      await claim(3);
      expect((await memberAt(4)).coveredFrom).to.equal(late + 30 * DAY);
    });
  });

  describe("membership", () => {
    it("starts a club with only its founder, and lets invited accounts join within 14 days [COVER-6]", async () => {
      const creation = await f.by(5).createClub(f.token, 1, "x", accountsAt(0, 2));
      const until = (await time.latest()) + 14 * DAY;
      await emits(creation, "ClubCreated", 2, accountAt(5), f.token, 1, "x");
      await emits(creation, "MemberInvited", 2, accountAt(1), until);
      expect((await f.mutual.clubOf(2)).club).to.deep.equal([f.token.target, 1, "x", [accountAt(5)]]);
      await rejected(f.by(5).admit(2, accountAt(1)), "AlreadyInClub", accountAt(1));
      await at(until - 1);
      await emits(f.by(0).join(2), "MemberJoined", 2, accountAt(0), 1);
      await rejected(f.by(0).join.staticCall(2), "NoClubInvitation", accountAt(0));
      await time.increaseTo(until);
      await rejected(f.by(1).join.staticCall(2), "NoClubInvitation", accountAt(1));
      await f.by(5).admit.staticCall(2, accountAt(1));
    });

    it("creates a club only with a token contract, a nonzero cap, a name of 1 to 64 bytes and 2 to 63 distinct invitees", async () => {
      const createClub = f.by(0).createClub.staticCall;
      const two = accountsAt(1, 2);
      await rejected(createClub(accountAt(9), 1, "x", two), "InvalidClubTerms");
      await rejected(createClub(f.token, 0, "x", two), "InvalidClubTerms");
      for (const bytes of [0, 65]) await rejected(createClub(f.token, 1, "x".repeat(bytes), two), "InvalidClubTerms");
      for (const count of [1, 64]) {
        await rejected(createClub(f.token, 1, "x", accountsAt(1, count)), "InvalidClubTerms");
      }
      for (const again of accountsAt(0, 2)) {
        await rejected(createClub(f.token, 1, "x", [...two, again]), "AlreadyInClub", again);
      }
      expect(await createClub(f.token, 1, "x".repeat(64), accountsAt(1, 63))).to.equal(2);
    });

    it("reverts with NotClubMember if a non-member or a leaving member votes, deposits or gives notice to leave", async () => {
      const notice = await f.by(4).giveNotice(1);
      const leavesAt = (await time.latest()) + 14 * DAY;
      await emits(notice, "NoticeGiven", 1, accountAt(4), leavesAt);
      await rejected(back("admit", 4, 0), "AlreadyInClub", accountAt(4));
      for (const index of [4, 5]) {
        const error = ["NotClubMember", accountAt(index)] as const;
        await rejected(back("admit", 6, index), ...error);
        await rejected(back("expel", 0, index), ...error);
        await rejected(back("expel", index, 0), ...error);
        await rejected(f.by(index).giveNotice(1), ...error);
        await rejected(f.by(index).deposit(1, 1), ...error);
      }
    });

    it("admits or expels a member once more than half of the members vote for it, counting each voter once", async () => {
      await emits(back("admit", 5, 0, 1, 1), "AdmissionBacked", 1, accountAt(1), accountAt(5));
      await rejected(f.by(5).join(1), "NoClubInvitation", accountAt(5));
      await back("admit", 5, 2);
      await f.by(5).join(1);
      await emits(back("expel", 5, 4, 3, 2), "ExpulsionBacked", 1, accountAt(2), accountAt(5));
      expect((await memberAt(5)).leavesAt).to.equal(NEVER);
      const passing = await back("expel", 5, 1);
      const leavesAt = (await time.latest()) + 14 * DAY;
      await emits(passing, "MemberExpelled", 1, accountAt(5), leavesAt);
    });

    it("does not count a vote to admit a member if voting on it began 7 days ago, or if the voter is leaving the club [COVER-6]", async () => {
      const endsAt = (await timeOf(f.by(0).admit(1, accountAt(5)))) + 7 * DAY;
      await at(endsAt - 1);
      await back("admit", 5, 1);
      expect((await memberAt(5)).backers).to.equal(0b11);
      await at(endsAt);
      await back("admit", 5, 2);
      await f.by(2).giveNotice(1);
      await expect(back("admit", 5, 3, 4)).not.to.emit(f.mutual, "MemberInvited");
      await expect(back("admit", 5, 0)).to.emit(f.mutual, "MemberInvited");
    });

    it("gives a former member's seat, but not their balance, to a new member, and restarts a returning member's waiting period", async () => {
      await pay(1);
      for (const index of [0, 1, 2]) await f.by(index).giveNotice(1);
      await time.increase(14 * DAY);
      for (const index of [2, 5, 6, 1]) {
        await back("admit", index, ...(index === 1 ? [2, 3, 4] : index === 6 ? [3, 4, 5] : [3, 4]));
        await f.by(index).join(1);
      }
      const coveredFrom = (await time.latest()) + 30 * DAY;
      expect((await f.mutual.clubOf(1)).club.seats).to.deep.equal([5, 6, 2, 3, 4, 1].map(accountAt));
      expect((await memberAt(1)).slice(0, 5)).to.deep.equal([299, coveredFrom, 0, NEVER, 5]);
      expect(await balances()).to.deep.equal([0, 0, 299, 299, 299, 299]);
      expect(await f.mutual.freeBalanceOf(1, accountAt(0))).to.equal(304);
    });

    it("gives a returning member the first free seat if their old seat is taken", async () => {
      const leave = (index: number) =>
        f
          .by(index)
          .giveNotice(1)
          .then(() => time.increase(14 * DAY));
      await leave(4);
      await back("admit", 5, 1, 2, 3);
      await f.by(5).join(1);
      await leave(0);
      await back("admit", 4, 1, 2, 3);
      await emits(f.by(4).join(1), "MemberJoined", 1, accountAt(4), 0);
    });
  });

  describe("deposits and withdrawals", () => {
    it("lets a member immediately withdraw any excess over the required balance, and reverts with AboveFreeBalance for more", async () => {
      await emits(f.by(0).deposit(1, 7), "CoverDeposited", 1, accountAt(0), f.token, 7);
      for (const amount of [208, 9_999]) {
        await rejected(f.by(0).withdraw(1, amount, accountAt(9)), "AboveFreeBalance", amount, 207);
      }
      await emits(
        f.by(0).withdraw(1, 207, accountAt(9)),
        "CoverWithdrawn",
        1,
        accountAt(0),
        accountAt(9),
        f.token,
        207,
      );
      expect(await f.token.balanceOf(accountAt(9))).to.equal(207);
      expect([await f.mutual.owed(f.token), (await memberAt(0)).balance]).to.deep.equal([1_300, 100]);
      await rejected(f.by(0).deposit(1, 2n ** 128n), "SafeCastOverflowedUintDowncast", 128, 2n ** 128n);
    });

    it("reverts a deposit if the token charges a fee or the contract holds less than it owes, but still allows withdrawals", async () => {
      await f.token.setFee(100);
      await rejected(f.by(0).deposit(1, 100), "DepositNotExact", 99, 100);
      await f.token.burn(f.mutual, 1);
      await rejected(f.by(0).deposit(1, 1), "TokenShortfall", 1_499, 1_500);
      await expect(f.by(0).withdraw(1, 100, accountAt(0))).to.changeTokenBalance(f.token, accountAt(0), 99);
    });

    it("charges a token's sender-side transfer tax to the withdrawing member, not to another club's funds [COVER-1]", async () => {
      const token = await ethers.deployContract("TaxingERC20Mock", [await ethers.provider.getSigner(), 10_000]);
      const own = await clubIn(token, 0);
      await clubIn(token, 1);
      await token.setSurcharge(f.mutual, 5);
      await rejected(f.by(0).withdraw(own, 200, accountAt(0)), "AboveFreeBalance", 205, 200);
      await f.by(0).withdraw(own, 195, accountAt(0));
      const state = [(await memberAt(0, 2)).balance, await f.mutual.owed(token), await token.balanceOf(f.mutual)];
      expect(state).to.deep.equal([100, 400, 400]);
    });

    it("reverts deposits and withdrawals while token transfers fail, but still settles claims and accepts notices to leave", async () => {
      await f.token.setReturnsFalse(true);
      await rejected(f.by(0).deposit(1, 1), "SafeERC20FailedOperation", f.token);
      await pay(5);
      await f.by(0).giveNotice(1);
      await time.increase(14 * DAY);
      await rejected(f.by(0).withdraw(1, 320, accountAt(0)), "SafeERC20FailedOperation", f.token);
      await f.token.setReturnsFalse(false);
      await f.by(0).withdraw(1, 320, accountAt(0));
    });

    it("reverts with ReentrancyGuardReentrantCall if the token reenters deposit or withdraw", async () => {
      const token = await ethers.deployContract("HookedERC20Mock");
      await token.mint(await ethers.provider.getSigner(), 10_000);
      const clubId = await clubIn(token, 0);
      const abi = f.mutual.interface;
      await token.setAfter(f.mutual, abi.encodeFunctionData("deposit", [clubId, 0]));
      await rejected(f.by(0).withdraw(clubId, 1, accountAt(0)), "ReentrancyGuardReentrantCall");
      await token.setAfter(f.mutual, abi.encodeFunctionData("withdraw", [clubId, 0, accountAt(0)]));
      await rejected(f.by(0).deposit(clubId, 1), "ReentrancyGuardReentrantCall");
    });
  });

  describe("with the max of 64 members", () => {
    it("reverts with ClubFull for a 65th member, and pays a claim of the max amount when the 64th member casts the deciding vote", async () => {
      const { token, by, fund } = await deployMutual(65);
      const cap = 2n ** 96n - 1n;
      await by(0).createClub(token, cap, "Full", accountsAt(1, 63));
      await by(0).admit(1, accountAt(64));
      for (let index = 1; index < 64; index++) await by(index).join(1);
      await rejected(by(64).join(1), "ClubFull");
      const payers = Array.from({ length: 32 }, (_, index) => 32 + index);
      for (const index of [0, ...payers]) await fund(index, cap).then(() => by(index).deposit(1, cap));
      await time.increase(30 * DAY);
      await by(0).openClaim(1, cap, DOCUMENT);
      for (const index of payers) await by(index).vote(1, cap);
      await time.increase(7 * DAY);
      await by(0).settle(1);
      expect(await by(0).freeBalanceOf(1, accountAt(0))).to.equal(32n * cap);
    });
  });
});
