import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { DAY, DOCUMENT, accountAt, accountsAt, deployMutual } from "../../../../support/contracts/cover";
import { operationCount } from "../../../../support/operationCount";
import { Random } from "../../../../support/random";

const OPERATIONS = 4_500;
const PEOPLE = 6;
const sum = (amounts: readonly number[]): number => amounts.reduce((total, each) => total + each, 0);

interface Payment {
  readonly at: number;
  readonly amount: number;
}

class Person {
  balance = 0;
  leavesAt = 0;
  invitedUntil = 0;
  coveredFrom = 0;
  paidAt = 0;
  motion = { endsAt: 0, backers: new Set<Person>() };
  readonly payments: Payment[] = [];
}

interface Claim {
  readonly id: number;
  readonly claimant: Person;
  readonly openedAt: number;
  /** The number of other members who were not leaving when the claim was opened. */
  readonly others: number;
  readonly votes: Map<Person, number>;
}

/** A club without seats, bits or running totals. Each act returns false if the contract must refuse it. */
class Club {
  readonly people = Array.from({ length: PEOPLE }, () => new Person());
  readonly payments: Payment[] = [];
  readonly reached = new Set<string>();
  claims: Claim[] = [];
  now = 0;

  constructor(
    readonly id: number,
    readonly cap: number,
  ) {}

  recent = (payments: readonly Payment[]) =>
    sum(payments.filter(({ at }) => at > this.now - 30 * DAY).map(({ amount }) => amount));
  stays = (one: Person) => one.leavesAt === Infinity;
  isCovered = (one: Person) => this.stays(one) && one.balance >= this.cap && this.now >= one.coveredFrom;
  free = (one: Person) => Math.max(0, one.balance - (this.now >= one.leavesAt ? 0 : this.cap));
  isOpen = (claim: Claim) => this.now < claim.openedAt + 14 * DAY;

  join(one: Person): boolean {
    if (this.now >= one.invitedUntil) return false;
    if (one.leavesAt !== 0) this.reached.add("return");
    Object.assign(one, { invitedUntil: 0, leavesAt: Infinity, coveredFrom: this.now + 30 * DAY, paidAt: 0 });
    return true;
  }

  back(one: Person, subject: Person, admits: boolean): boolean {
    const isSubject = admits ? this.now >= Math.max(subject.leavesAt, subject.invitedUntil) : this.stays(subject);
    if (!this.stays(one) || !isSubject) return false;
    if (this.now >= subject.motion.endsAt) subject.motion = { endsAt: this.now + 7 * DAY, backers: new Set() };
    const backers = [...subject.motion.backers.add(one)].filter(this.stays);
    if (2 * backers.length <= this.people.filter(this.stays).length) return true;
    subject.motion.endsAt = 0;
    subject[admits ? "invitedUntil" : "leavesAt"] = this.now + 14 * DAY;
    return true;
  }

  giveNotice(one: Person): boolean {
    if (!this.stays(one)) return false;
    one.leavesAt = this.now + 14 * DAY;
    return true;
  }

  credit(one: Person, amount: number): boolean {
    if (one.balance < this.cap && this.now >= one.paidAt + 14 * DAY) one.coveredFrom = this.now + 30 * DAY;
    one.balance += amount;
    return true;
  }

  withdraw(one: Person, amount: number): boolean {
    if (amount > this.free(one)) return false;
    one.balance -= amount;
    return true;
  }

  open(claimant: Person, id: number): boolean {
    const payers = this.people.filter((one) => one !== claimant && this.isCovered(one));
    const hasOne = this.claims.some((claim) => claim.claimant === claimant && this.isOpen(claim));
    const others = this.people.filter(this.stays).length - 1;
    if (!this.isCovered(claimant) || hasOne || payers.length < 2 || 2 * payers.length <= others) return false;
    this.claims.push({ id, claimant, openedAt: this.now, others, votes: new Map(payers.map((one) => [one, 0])) });
    return true;
  }

  vote(one: Person, claim: Claim, amount: number): boolean {
    if (!claim.votes.has(one) || this.now >= claim.openedAt + 7 * DAY) return false;
    claim.votes.set(one, amount);
    return true;
  }

  settle(one: Person, claim: Claim): boolean {
    const votes = [...claim.votes.values()];
    const award = Math.max(...votes.filter((vote) => 2 * votes.filter((each) => each >= vote).length > claim.others));
    const amount = Math.min(award, this.cap - this.recent(this.payments));
    if (!this.isOpen(claim) || this.now < claim.openedAt + 7 * DAY) return false;
    if (amount < award && one !== claim.claimant) return false;
    this.claims = this.claims.filter((each) => each !== claim);
    this.payments.push({ at: this.now, amount });
    for (const payer of amount === 0 ? [] : claim.votes.keys()) {
      Object.assign(payer, { balance: payer.balance - amount, paidAt: this.now });
      payer.payments.push({ at: this.now, amount });
      expect(this.recent(payer.payments)).to.be.at.most(this.cap);
      expect(this.now).to.be.below(payer.leavesAt);
      this.reached.add(amount < award ? "cut" : "whole");
      if (!this.stays(payer)) this.reached.add("leaver pays");
      if (payer.balance < this.cap) this.reached.add("short");
    }
    return this.credit(claim.claimant, amount * votes.length);
  }
}

/** Two clubs in one token, on the chain and in the model. */
class Run {
  readonly clubs = [new Club(1, 100), new Club(2, 7)];
  readonly random = new Random(1);
  operations = 0;
  private claims = 0;

  constructor(
    readonly f: Awaited<ReturnType<typeof deployMutual>>,
    public now: number,
  ) {}

  /** Does one act in both, and compares them. */
  async both(club: Club, model: () => boolean, send: () => Promise<unknown>): Promise<boolean> {
    const { mutual, token } = this.f;
    this.now++;
    club.now = this.now;
    await time.setNextBlockTimestamp(this.now);
    const isDone = model();
    const label = `operation ${++this.operations}`;
    if (!isDone) return expect(send(), label).to.be.reverted.then(() => false);
    await send();
    const owed = sum(this.clubs.flatMap(({ people }) => people.map(({ balance }) => balance)));
    const index = this.operations % PEOPLE;
    const found = [
      await mutual.owed(token),
      await token.balanceOf(mutual),
      (await mutual.memberOf(club.id, accountAt(index))).balance,
    ];
    expect(found, label).to.deep.equal([owed, owed, club.people[index]!.balance]);
    return true;
  }

  async step(): Promise<void> {
    const { random } = this;
    const { by } = this.f;
    const club = random.pick(this.clubs);
    const index = random.below(PEOPLE);
    const choice = random.below(20);
    const { id, cap, people } = club;
    const one = club.people[index]!;
    const mine = by(index);
    const max = [...people.entries()].filter(() => random.below(6) !== 0);
    this.now += random.below(2 * DAY);
    for (const claim of club.claims.filter((each) => club.isOpen(each) && random.below(2) === 0)) {
      const sender = random.pick([index, people.indexOf(claim.claimant)]);
      await this.both(
        club,
        () => club.settle(people[sender]!, claim),
        () => by(sender).settle(claim.id),
      );
    }
    const mayShrink = people.filter(club.stays).length > 3;
    if (this.now >= one.leavesAt || (choice === 0 && mayShrink)) {
      const motion = club.stays(one) ? "expel" : "admit";
      for (const [at, voter] of max) {
        await this.both(
          club,
          () => club.back(voter, one, motion === "admit"),
          () => by(at)[motion](id, accountAt(index)),
        );
      }
      await this.both(
        club,
        () => club.join(one),
        () => mine.join(id),
      );
    } else if (choice === 1 && mayShrink) {
      await this.both(
        club,
        () => club.giveNotice(one),
        () => mine.giveNotice(id),
      );
    } else if (choice < 6) await this.withdraw(club, index, club.free(one) + random.below(2));
    else if (choice < 9 || one.balance < cap) await this.deposit(club, index, random.below(3 * cap));
    else if (
      await this.both(
        club,
        () => club.open(one, this.claims + 1),
        () => mine.openClaim(id, cap, DOCUMENT),
      )
    ) {
      const claim = club.claims.at(-1)!;
      const claimId = ++this.claims;
      for (const [at, voter] of max) {
        const amount = random.pick([cap, random.below(cap)]);
        await this.both(
          club,
          () => club.vote(voter, claim, amount),
          () => by(at).vote(claimId, amount),
        );
      }
    }
  }

  deposit(club: Club, index: number, amount: number) {
    const one = club.people[index]!;
    return this.both(
      club,
      () => club.stays(one) && club.credit(one, amount),
      () => this.f.by(index).deposit(club.id, amount),
    );
  }

  withdraw(club: Club, index: number, amount: number) {
    const send = () => this.f.by(index).withdraw(club.id, amount, accountAt(index));
    return this.both(club, () => club.withdraw(club.people[index]!, amount), send);
  }
}

describe("Mutual: random operations against a reference model", () => {
  it("holds exactly the members' balances, never charges a member above the club's cap, and is empty after all members withdraw [COVER-1, COVER-2]", async () => {
    const f = await deployMutual(PEOPLE);
    for (let index = 0; index < PEOPLE; index++) await f.fund(index, 1_000_000n);
    const run = new Run(f, await time.latest());
    const seats = run.clubs.flatMap((club) => club.people.map((one, index) => ({ club, one, index })));
    for (const { club, one, index } of seats) {
      one.invitedUntil = Infinity;
      const enter = () =>
        index === 0
          ? f.by(0).createClub(f.token, club.cap, "Club", accountsAt(1, PEOPLE - 1))
          : f.by(index).join(club.id);
      await run.both(club, () => club.join(one), enter);
      await run.deposit(club, index, 2 * club.cap);
    }
    while (run.operations < operationCount(OPERATIONS)) await run.step();
    const reached = new Set(run.clubs.flatMap((club) => [...club.reached]));
    expect([...reached]).to.have.members(["whole", "cut", "short", "leaver pays", "return"]);

    for (const { club, one, index } of seats) {
      await run.both(
        club,
        () => club.giveNotice(one),
        () => f.by(index).giveNotice(club.id),
      );
    }
    run.now += 14 * DAY;
    for (const { club, one, index } of seats) await run.withdraw(club, index, one.balance);
    expect(await f.token.balanceOf(f.mutual)).to.equal(0);
  });
});
