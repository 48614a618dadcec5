import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { SCALE, type Account } from "../../../../support/contracts/delegation";
import { callTo, deployGovernor, millions, propose } from "../../../../support/contracts/governance";
import { operationCount } from "../../../../support/operationCount";
import { Random } from "../../../../support/random";

const ROUNDS = 60;
const BPS = 10_000n;

type Fixture = Awaited<ReturnType<typeof deployGovernor>>;

/** COS that is locked at a snapshot, in parts that cannot overlap. A part's first voter in `claims` that votes has it. */
interface Part {
  readonly amount: bigint;
  readonly claims: readonly { readonly voter: Account; readonly naming?: Account }[];
}

/** Stakes, bonds and slashes, kept without reading the contracts. */
class Locks {
  private readonly positions: { readonly owner: Account; readonly amount: bigint; hasLeft: boolean }[] = [];
  private readonly delegates = new Map<Account, Account>();
  private readonly pools: { readonly validator: Account; readonly shares: Map<Account, bigint>; index: bigint }[];
  readonly accounts: readonly Account[];

  constructor(
    private readonly f: Fixture,
    private readonly random: Random,
  ) {
    this.pools = f.validators.map((validator) => ({ validator, shares: new Map(), index: SCALE }));
    this.accounts = [...f.validators, ...f.delegators];
  }

  async change(): Promise<void> {
    const { f, random } = this;
    const who = random.pick(this.accounts);
    const pool = random.pick(this.pools);
    const amount = BigInt(1 + random.below(10_000)) * 10n ** 18n + BigInt(random.below(1_000));
    const held = pool.shares.get(who) ?? 0n;
    const lot = random.below(this.positions.length + 1);
    const kind = random.below(10);
    const position = this.positions[lot];
    if (kind === 0) {
      const bps = BigInt(random.pick([1, 2_000]));
      await f.delegation.connect(f.registry.signer).slash(pool.validator.address, bps);
      pool.index = (pool.index * (BPS - bps)) / BPS;
    } else if (kind === 1) {
      const delegate = random.pick(this.accounts);
      await f.cosPool.connect(who.signer).delegate(delegate.address);
      this.delegates.set(who, delegate);
    } else if (kind === 2 && position?.hasLeft === false) {
      await f.cosPool.connect(position.owner.signer).leave(lot + 1);
      position.hasLeft = true;
    } else if (kind <= 4) {
      await f.cosPool.connect(who.signer).pledge(0, amount, 0);
      this.positions.push({ owner: who, amount, hasLeft: false });
    } else if (kind <= 6 && held > 1n) {
      const shares = held / BigInt(1 + random.below(2));
      await f.delegation.connect(who.signer).undelegate(pool.validator.address, shares);
      pool.shares.set(who, held - shares);
    } else {
      await f.delegation.connect(who.signer).delegate(pool.validator.address, amount);
      pool.shares.set(who, held + (amount * SCALE) / pool.index);
    }
  }

  parts(): readonly Part[] {
    const staked = this.positions
      .filter(({ hasLeft }) => !hasLeft)
      .map(({ owner, amount }) => ({ amount, claims: [{ voter: this.delegates.get(owner) ?? owner }] }));
    const bonded = this.pools.flatMap(({ validator, shares, index }) => {
      const bonds = [...shares].map(([voter, held]) => ({
        amount: (held * index) / SCALE,
        claims: [{ voter, naming: validator }, { voter: validator }],
      }));
      const whole = ([...shares.values()].reduce((sum, held) => sum + held, 0n) * index) / SCALE;
      const dust = bonds.reduce((rest, { amount }) => rest - amount, whole);
      return [...bonds, { amount: dust, claims: [{ voter: validator }] }];
    });
    return [...staked, ...bonded];
  }
}

describe("StakeGovernor: random staking, delegation and voting against a reference model", () => {
  it("counts each locked COS at most once, and lets a delegator's vote override its validator's [GOV-2]", async () => {
    const f = await deployGovernor();
    const random = new Random(1);
    const locks = new Locks(f, random);
    const proposer = f.vault.signer;
    await f.delegation.connect(f.registry.signer).open(f.vault.address, 0, 0, 0);
    await f.delegation.connect(proposer).delegate(f.vault.address, millions(1));
    await time.increase(await f.governor.votingDelay());
    const overrides = { before: 0, after: 0 };
    for (let round = 0; round < operationCount(ROUNDS); round++) {
      const proposal = await propose(f.governor, proposer, [callTo(f.token, "approve", f.vault.address, round)]);
      for (let count = 0; count < 12; count++) await locks.change();
      await proposal.open();
      const parts = locks.parts();
      const ballots = new Map<Account, { support: number; named: readonly Account[] }>();
      const holderOf = ({ claims }: Part) =>
        claims.find(
          ({ voter, naming }) => ballots.has(voter) && (!naming || ballots.get(voter)?.named.includes(naming)),
        );
      const sumOf = (counts: (voter: Account) => boolean): bigint =>
        parts.reduce((sum, part) => (holderOf(part) && counts(holderOf(part)!.voter) ? sum + part.amount : sum), 0n);
      for (let count = 0; count < 15; count++) {
        // Whatever moves after the snapshot must change nothing.
        if (random.below(3) === 0) await locks.change();
        const voter = random.pick(locks.accounts);
        const support = random.below(3);
        const named = f.validators.filter((validator) => validator !== voter && random.below(4) !== 0);
        const voting = proposal.vote(voter, support, ...named);
        if (ballots.has(voter)) {
          await expect(voting).to.be.revertedWithCustomError(f.governor, "GovernorAlreadyCastVote");
          continue;
        }
        ballots.set(voter, { support, named });
        if (sumOf((each) => each === voter) === 0n) {
          ballots.delete(voter);
          await expect(voting).to.be.revertedWithCustomError(f.governor, "NoVotes");
          continue;
        }
        await voting;
        for (const { voter: holder, naming } of parts.flatMap((part) => holderOf(part) ?? [])) {
          if (holder === voter && naming) overrides[ballots.has(naming) ? "after" : "before"]++;
        }
        const tally = [0, 1, 2].map((choice) => sumOf((each) => ballots.get(each)?.support === choice));
        expect([...(await f.governor.proposalVotes(proposal.id))], `round ${round}`).to.deep.equal(tally);
      }
      await f.governor.connect(f.guardian.signer).cancel(...proposal.args);
    }
    expect(Math.min(overrides.before, overrides.after)).to.be.above(0);
  });
});
