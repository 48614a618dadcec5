import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { AssertionError, expect } from "chai";
import type { ContractTransactionResponse } from "ethers";
import type { DelegationReaderMock } from "../../../../typechain-types";
import { deploy } from "../../../support/contracts/crosschain";
import { generator } from "../../../support/random";
import {
  DAY,
  RICH,
  SCALE,
  TERMS,
  UNBONDING,
  actions,
  at,
  cos,
  deployDelegation,
  nextEpochStart,
  now,
  type Account,
} from "../../../support/contracts/delegation";
import { seedsOf } from "../../../support/operationCount";

const OPERATIONS = 420;
/** The run's rewards are sometimes above this rate, and sometimes below. */
const YEARLY_BPS = 5_000n;
const SEEDS = seedsOf([1, 40, 400, 4_000, 500]);

/** Like `expect`, but fast: it runs a hundred times after each operation. */
function hold(claim: boolean, otherwise: string): void {
  if (!claim) throw new AssertionError(otherwise);
}

const greatestDivisor = (a: bigint, b: bigint): bigint => (b === 0n ? a : greatestDivisor(b, a % b));

/** An exact fraction. */
class Fraction {
  static readonly ZERO = new Fraction(0n);
  readonly n: bigint;
  readonly d: bigint;

  constructor(n: bigint, d = 1n) {
    const divisor = greatestDivisor(n < 0n ? -n : n, d);
    this.n = divisor === 0n ? n : n / divisor;
    this.d = divisor === 0n ? d : d / divisor;
  }

  plus(other: Fraction): Fraction {
    return new Fraction(this.n * other.d + other.n * this.d, this.d * other.d);
  }
  minus(other: Fraction): Fraction {
    return new Fraction(this.n * other.d - other.n * this.d, this.d * other.d);
  }
  times(other: Fraction): Fraction {
    return new Fraction(this.n * other.n, this.d * other.d);
  }
  over(other: Fraction): Fraction {
    return new Fraction(this.n * other.d, this.d * other.n);
  }
  below(other: Fraction): boolean {
    return this.n * other.d < other.n * this.d;
  }
  get up(): bigint {
    return (this.n + this.d - 1n) / this.d;
  }
}

/** Earnings are sums of fractions with ever new denominators, so they are rounded to 10^-40 wei. */
const FINE = 10n ** 40n;

interface ModelPosition {
  /** Value in wei without any slash of this pool. */
  units: Fraction;
  /** The same times the seconds with a seat since the pool's last credit. */
  stood: Fraction;
  /** Earnings in units of 1 / `FINE` wei. */
  earned: bigint;
  claimed: bigint;
}

interface ModelUnbonding {
  readonly owner: Account;
  readonly id: number;
  readonly units: Fraction;
  readonly shares: bigint;
  readonly readyAt: bigint;
  paid: boolean;
}

interface ModelPool {
  readonly validator: Account;
  readonly max: bigint;
  readonly change: bigint;
  commission: bigint;
  /** The lowest commission since the last settlement. */
  min: bigint;
  setAt: bigint;
  closed: boolean;
  inActiveSet: boolean;
  /** Seconds with a seat since the last credit. */
  seconds: bigint;
  /** The highest number of active shares since then. */
  peakShares: bigint;
  /** Remaining part of each unit after slashes. */
  factor: Fraction;
  /** Numbers of slashes and of changes: each may cost the rounding of one share, or of one index. */
  slashes: bigint;
  touches: bigint;
  /** Maximum difference of all earnings here in wei, from the rounding of bonds. */
  slack: bigint;
  readonly positions: Map<string, ModelPosition>;
  readonly unbondings: ModelUnbonding[];
}

const zeroPosition = (): ModelPosition => ({
  units: Fraction.ZERO,
  stood: Fraction.ZERO,
  earned: 0n,
  claimed: 0n,
});

/** Model of the contract in exact fractions: no shares, no accumulators, everything summed again. */
class Model {
  readonly pools: ModelPool[] = [];
  readonly segments: { readonly from: bigint; to: bigint; readonly rate: bigint }[] = [];
  undistributed = 0n;
  settledAt = 0n;
  passedUntil = 0n;
  credited = 0n;
  settledReward = 0n;
  nextEpoch = 0n;
  donated = 0n;

  streamed(until: bigint): bigint {
    let sum = 0n;
    for (const { from, to, rate } of this.segments) if (until > from) sum += rate * ((until < to ? until : to) - from);
    return sum;
  }

  /** Lets time pass for validators with a seat. */
  pass(until: bigint): void {
    const elapsed = until - this.passedUntil;
    this.passedUntil = until;
    for (const pool of this.pools.filter(({ inActiveSet }) => inActiveSet)) {
      pool.seconds += elapsed;
      for (const position of pool.positions.values()) {
        position.stood = position.stood.plus(position.units.times(new Fraction(elapsed)));
      }
    }
  }

  stood(pool: ModelPool): Fraction {
    return [...pool.positions.values()].reduce((sum, { stood }) => sum.plus(stood), Fraction.ZERO);
  }

  active(pool: ModelPool): Fraction {
    return [...pool.positions.values()].reduce((sum, { units }) => sum.plus(units), Fraction.ZERO);
  }

  bond(pool: ModelPool): Fraction {
    return this.active(pool).times(pool.factor);
  }

  /** Number of wei by which a bond here may be below the exact one. */
  bondSlack(pool: ModelPool, shares: bigint): bigint {
    return pool.touches + 1n + (shares * pool.slashes) / SCALE;
  }
}

const readerFixture = async () => {
  const fixture = await deployDelegation(YEARLY_BPS);
  return { ...fixture, reader: await deploy<DelegationReaderMock>("DelegationReaderMock") };
};

describe("Delegation: random operations against a reference model", () => {
  for (const seed of SEEDS) {
    it(`stays solvent and matches the model's delegations, rewards and slashes over ${OPERATIONS} operations (seed ${seed}) [BOND-1, BOND-2, BOND-3, BOND-4, BOND-5, BOND-6, BOND-9]`, async () => {
      const fixture = await loadFixture(readerFixture);
      const { delegation, token, reader, address, registry, vault, treasury, community } = fixture;
      const acts = actions(fixture);
      const model = new Model();
      const random = generator(seed);
      const chance = (of: number): boolean => random(of) === 0;
      const one = <T>(list: readonly T[]): T => list[random(list.length)]!;
      const everybody = [...fixture.validators.slice(0, 3), ...fixture.delegators.slice(0, 3)];
      const addresses = everybody.map((account) => account.address);
      const done = new Map<string, number>();
      const paidOut = { treasury: 0n, community: 0n, slashed: 0n };
      let timestamp = await nextEpochStart();
      model.nextEpoch = 0n;

      const openPool = (validator: Account, setAt: bigint, inActiveSet: boolean): void => {
        model.pools.push({
          validator,
          ...TERMS,
          min: TERMS.commission,
          setAt,
          closed: false,
          inActiveSet,
          seconds: 0n,
          peakShares: 0n,
          factor: new Fraction(1n),
          slashes: 0n,
          touches: 0n,
          slack: 0n,
          positions: new Map(),
          unbondings: [],
        });
      };
      for (const validator of everybody.slice(0, 3)) {
        openPool(validator, (await delegation.poolOf(validator.address)).commissionSetAt, true);
      }
      // All begin in the same second, before any seat time.
      const first = timestamp / DAY - 1n;
      await at(timestamp);
      await acts.settle(first, undefined, [], fixture.validators);
      model.nextEpoch = first + 1n;
      model.settledAt = timestamp;
      model.passedUntil = timestamp;
      const read = () =>
        reader.read(
          address,
          model.pools.map(({ validator }) => validator.address),
          addresses,
        );
      let reading = await read();

      /** Must succeed, or fail with exactly the named error. */
      const attempt = async (
        send: () => Promise<ContractTransactionResponse>,
        error: string | undefined,
      ): Promise<boolean> => {
        await at(timestamp);
        model.pass(timestamp);
        if (error === undefined) await send();
        else await expect(send()).to.be.revertedWithCustomError(delegation, error);
        return error === undefined;
      };
      const positionOf = (pool: ModelPool, account: Account): ModelPosition => {
        const found = pool.positions.get(account.address) ?? zeroPosition();
        pool.positions.set(account.address, found);
        return found;
      };
      const sharesOf = (pool: ModelPool, account: Account): bigint =>
        reading.positions[model.pools.indexOf(pool)]![everybody.indexOf(account)]!.shares;
      const amount = (): bigint => {
        const digits = one([1n, 10n ** 9n, cos(1), cos(1_000), cos(100_000)]);
        return (digits * BigInt(random(2 ** 31) + 1)) / 2n ** 20n + 1n;
      };
      /** Exact earnings of one pool: the commission, and the rest by each unit's seat time. */
      const credit = (pool: ModelPool, reward: Fraction, slack: bigint): void => {
        const stood = model.stood(pool);
        const { seconds, peakShares } = pool;
        if (seconds > 0n && pool.factor.n > 0n && reward.n > 0n) {
          const commission = reward.times(new Fraction(pool.min, 10_000n));
          positionOf(pool, pool.validator).earned += (commission.n * FINE) / commission.d;
          const remainder = reward.minus(commission);
          pool.slack += slack + 3n + (peakShares * seconds) / SCALE;
          if (stood.n > 0n) {
            // A share is rounded at each change, and each may have counted the whole time.
            const rounding = remainder.times(new Fraction((pool.touches + 1n) * seconds)).over(stood);
            pool.slack += (rounding.below(remainder) ? rounding : remainder).up + 1n;
            for (const position of pool.positions.values()) {
              const part = remainder.times(position.stood).over(stood);
              position.earned += (part.n * FINE) / part.d;
            }
          }
        }
        if (seconds === 0n) return;
        pool.seconds = 0n;
        pool.peakShares = sharesNow(pool);
        for (const position of pool.positions.values()) position.stood = Fraction.ZERO;
      };
      const sharesNow = (pool: ModelPool): bigint => reading.pools[model.pools.indexOf(pool)]!.activeShares;

      const operations: Record<string, (step: number) => Promise<boolean>> = {
        delegate: async () => {
          const pool = one(model.pools);
          const account = one(everybody);
          const value = amount();
          const fullySlashed = pool.factor.n === 0n ? "PoolFullySlashed" : undefined;
          const error = pool.closed ? "PoolClosed" : fullySlashed;
          const before = await token.balanceOf(account.address);
          if (before < value) return false;
          if (!(await attempt(() => acts.delegate(account, pool.validator, value), error))) return false;
          const position = positionOf(pool, account);
          position.units = position.units.plus(new Fraction(value).over(pool.factor));
          pool.touches += 1n;
          return true;
        },
        undelegate: async () => {
          const pool = one(model.pools);
          const account = one(everybody);
          const held = sharesOf(pool, account);
          const all = chance(3);
          const part = (held * BigInt(random(1_000))) / 1_000n;
          const shares = chance(12) ? held + 1n : all ? held : part;
          const error = shares === 0n ? "ZeroShares" : shares > held ? "SharesExceeded" : undefined;
          if (!(await attempt(() => acts.undelegate(account, pool.validator, shares), error))) return false;
          const position = positionOf(pool, account);
          const units = shares === held ? position.units : new Fraction(shares);
          position.units = position.units.minus(units);
          const id = pool.unbondings.filter(({ owner }) => owner === account).length;
          pool.unbondings.push({ owner: account, id, units, shares, readyAt: timestamp + UNBONDING, paid: false });
          pool.touches += 1n;
          return true;
        },
        withdraw: async () => {
          const pool = one(model.pools);
          if (pool.unbondings.length === 0) return false;
          const unbonding = one(pool.unbondings);
          const { owner, id, units, shares, readyAt } = unbonding;
          const early = timestamp < readyAt ? "StillUnbonding" : undefined;
          const error = unbonding.paid ? "UnknownUnbonding" : early;
          const before = await token.balanceOf(owner.address);
          if (!(await attempt(() => acts.withdraw(owner, pool.validator, id), error))) return false;
          unbonding.paid = true;
          const paid = (await token.balanceOf(owner.address)) - before;
          const exact = units.times(pool.factor);
          expect(exact.below(new Fraction(paid)), `paid ${paid}`).to.equal(false);
          const min = exact.minus(new Fraction(model.bondSlack(pool, shares)));
          expect(new Fraction(paid).below(min), `paid ${paid}, exact ${exact.up}`).to.equal(false);
          pool.touches += 1n;
          return true;
        },
        claim: async () => {
          const pool = one(model.pools);
          const account = one(everybody);
          const due = reading.positions[model.pools.indexOf(pool)]![everybody.indexOf(account)]!.reward;
          const before = await token.balanceOf(account.address);
          const error = due === 0n ? "NoReward" : undefined;
          if (!(await attempt(() => acts.claim(account, pool.validator), error))) return false;
          expect((await token.balanceOf(account.address)) - before).to.equal(due);
          positionOf(pool, account).claimed += due;
          pool.touches += 1n;
          return true;
        },
        slash: async () => {
          if (!chance(2)) return false;
          const pool = one(model.pools);
          const bps = chance(12) ? one([10_000n, 9_999n]) : one([1n, 1n, 2_000n, 2_000n, 333n]);
          const unpaid = pool.unbondings.filter(({ paid }) => !paid);
          const units = unpaid.reduce((sum, entry) => sum.plus(entry.units), model.active(pool));
          const before = await delegation.unsweptSlashed();
          await attempt(() => acts.slash(pool.validator, bps), undefined);
          const taken = (await delegation.unsweptSlashed()) - before;
          paidOut.slashed += taken;
          const left = pool.factor.times(new Fraction(10_000n - bps, 10_000n));
          const factor = left.below(new Fraction(1n, 10n ** 9n)) ? Fraction.ZERO : left;
          const exact = units.times(pool.factor.minus(factor));
          const state = reading.pools[model.pools.indexOf(pool)]!;
          const slack = model.bondSlack(pool, state.activeShares + state.unbondingShares) + 1n;
          expect(exact.minus(new Fraction(taken)).up <= slack, `taken ${taken}`).to.equal(true);
          expect(new Fraction(taken).minus(exact).up <= slack, `taken ${taken}`).to.equal(true);
          pool.factor = factor;
          pool.slashes += 1n;
          return true;
        },
        settle: async () => {
          const current = timestamp / DAY;
          const epoch = current - BigInt(random(3)) - (chance(8) ? 0n : 1n);
          const early = epoch < model.nextEpoch ? "RewardEpochSettled" : undefined;
          const error = epoch >= current ? "RewardEpochRunning" : early;
          // Some are in neither list: their seat time waits.
          const judged = model.pools.filter(() => !chance(9));
          const signed = judged.filter(() => !chance(4));
          const absent = judged.filter((pool) => !signed.includes(pool));
          const proposer = chance(4) ? undefined : one(model.pools);
          const accountsOf = (pools: readonly ModelPool[]) => pools.map(({ validator }) => validator);
          const send = () => acts.settle(epoch, proposer?.validator, accountsOf(signed), accountsOf(absent));
          if (!(await attempt(send, error))) return false;
          const elapsed = timestamp - model.settledAt;
          model.nextEpoch = epoch + 1n;
          model.settledAt = timestamp;
          const total = model.credited + model.streamed(timestamp);
          const due = total - model.settledReward;
          model.settledReward = total;
          const weights = signed.map((pool) => model.stood(pool).times(pool.factor));
          const sum = weights.reduce((all, weight) => all.plus(weight), Fraction.ZERO);
          const rounding = signed.reduce(
            (all, pool) => all + model.bondSlack(pool, pool.peakShares) * pool.seconds,
            0n,
          );
          // BOND-9: the reward is what is due, or the yearly rate of the bonds, less their rounding.
          const excess = (await delegation.undistributed()) - model.undistributed;
          model.undistributed += excess;
          const reward = due - excess;
          const yearly = new Fraction(YEARLY_BPS, 10_000n * 365n * DAY);
          hold(!sum.times(yearly).below(new Fraction(reward)), `reward ${reward} above the rate`);
          const min = sum.minus(new Fraction(rounding)).times(yearly);
          hold(excess === 0n || min.below(new Fraction(reward + 2n)), `reward ${reward} of ${due} below the rate`);
          const proposerPart = new Fraction((reward * 4n) / 100n);
          const rest = new Fraction(reward).minus(proposerPart);
          // Each weight is off by its rounding, and so is their sum: the quotient by at most twice that.
          const slack = sum.n === 0n ? 0n : rest.times(new Fraction(2n * rounding)).over(sum).up + 1n;
          for (const [index, pool] of signed.entries()) {
            const seconds = pool.seconds < elapsed ? pool.seconds : elapsed;
            const ofProposer = pool === proposer ? proposerPart.times(new Fraction(seconds, elapsed)) : Fraction.ZERO;
            const part = sum.n === 0n ? Fraction.ZERO : rest.times(weights[index]!).over(sum);
            credit(pool, part.plus(ofProposer), slack < reward ? slack : reward);
          }
          for (const pool of absent) credit(pool, Fraction.ZERO, 0n);
          for (const pool of model.pools) pool.min = pool.commission;
          return true;
        },
        updateActiveSet: async () => {
          const leaving = one([undefined, ...model.pools.filter(({ inActiveSet }) => inActiveSet)]);
          const entering = one([undefined, ...model.pools.filter(({ inActiveSet }) => !inActiveSet)]);
          await attempt(() => acts.updateActiveSet(leaving?.validator, entering?.validator), undefined);
          if (leaving !== undefined) leaving.inActiveSet = false;
          if (entering !== undefined) entering.inActiveSet = true;
          return true;
        },
        fund: async () => {
          if (!chance(3)) return false;
          const last = model.segments.at(-1);
          const running = last !== undefined && timestamp < last.to ? last : undefined;
          const end = (running?.to ?? timestamp) + DAY * BigInt(random(30)) - (chance(9) ? 1n : 0n);
          const value = chance(9) ? 0n : amount();
          const left = running === undefined ? 0n : running.rate * (running.to - timestamp);
          const all = value + left;
          const tooEarly = end <= timestamp || end < (last?.to ?? 0n);
          const rate = tooEarly ? 0n : all / (end - timestamp);
          const falls = running !== undefined && rate < running.rate ? "RewardRateFell" : undefined;
          const error = tooEarly ? "EmissionEndTooEarly" : value === 0n ? "ZeroFunding" : falls;
          if ((await token.balanceOf(vault.address)) < value) return false;
          if (!(await attempt(() => acts.fund(value, end), error))) return false;
          if (running !== undefined) running.to = timestamp;
          model.segments.push({ from: timestamp, to: end, rate });
          model.undistributed += all - rate * (end - timestamp);
          return true;
        },
        setCommission: async () => {
          const pool = one(model.pools);
          const bps = chance(6) ? BigInt(random(3_300)) : pool.commission - 110n + BigInt(random(220));
          if (bps < 0n) return false;
          const change = bps > pool.commission ? bps - pool.commission : pool.commission - bps;
          const large = change > pool.change ? "CommissionChangeTooLarge" : undefined;
          const early = timestamp < pool.setAt + DAY ? "CommissionChangeTooEarly" : large;
          const error = bps > pool.max ? "CommissionOutOfRange" : early;
          const as = delegation.connect(pool.validator.signer);
          if (!(await attempt(() => as.setCommission(bps), error))) return false;
          pool.commission = bps;
          if (bps < pool.min) pool.min = bps;
          pool.setAt = timestamp;
          return true;
        },
        open: async () => {
          // A pool in place of one that is wiped or closed; its delegators keep their positions there.
          const candidates = everybody.filter((account) => model.pools.every((p) => p.validator !== account));
          const gone = model.pools.filter((pool) => pool.closed || pool.factor.n === 0n).length;
          if (candidates.length === 0 || model.pools.length - gone >= 3) return false;
          const validator = one(candidates);
          const as = delegation.connect(registry.signer);
          await attempt(() => as.open(validator.address, TERMS.max, TERMS.change, TERMS.commission), undefined);
          openPool(validator, timestamp, false);
          return true;
        },
        close: async (step) => {
          // Closing is rare, so that most pools stay open. In the second half of a run, the first one is certain.
          const isOverdue = step >= OPERATIONS / 2 && !done.has("close");
          if (!chance(8) && !isOverdue) return false;
          const pool = one(model.pools);
          await attempt(() => acts.close(pool.validator), undefined);
          pool.closed = true;
          return true;
        },
        sweep: async () => {
          const slashed = chance(2);
          const [waiting, receiver] = slashed
            ? ([reading.unsweptSlashed, treasury] as const)
            : ([reading.unsweptCommunity, community] as const);
          const error = waiting === 0n ? "NothingToSweep" : undefined;
          const send = () => (slashed ? delegation.sweepSlashed() : delegation.sweepCommunity());
          const before = await token.balanceOf(receiver.address);
          if (!(await attempt(send, error))) return false;
          expect((await token.balanceOf(receiver.address)) - before).to.equal(waiting);
          paidOut[slashed ? "treasury" : "community"] += waiting;
          return true;
        },
        sweepUndistributed: async () => {
          const error = model.undistributed === 0n ? "NothingToSweep" : undefined;
          const before = await token.balanceOf(vault.address);
          if (!(await attempt(() => delegation.sweepUndistributed(), error))) return false;
          expect((await token.balanceOf(vault.address)) - before).to.equal(model.undistributed);
          model.undistributed = 0n;
          return true;
        },
        /** Credits a reward, or donates COS by a plain transfer. */
        give: async () => {
          const value = amount();
          if ((await token.balanceOf(vault.address)) < value + RICH) return false;
          if (value % 2n === 0n) {
            await attempt(() => delegation.connect(vault.signer).credit(value), undefined);
            model.credited += value;
            return true;
          }
          await at(timestamp);
          model.pass(timestamp);
          await token.connect(vault.signer).transfer(address, value);
          model.donated += value;
          return true;
        },
        wait: async () => {
          timestamp += one([1n, 3_600n, DAY, DAY, 5n * DAY, UNBONDING]);
          return true;
        },
      };
      const weights: Readonly<Record<string, number>> = {
        delegate: 4,
        undelegate: 3,
        withdraw: 3,
        claim: 2,
        settle: 5,
        updateActiveSet: 2,
      };
      const weighted = Object.keys(operations).flatMap((name) =>
        Array.from({ length: weights[name] ?? 1 }, () => name),
      );

      for (let step = 0; step < OPERATIONS; ++step) {
        const name = weighted[random(weighted.length)]!;
        const where = `seed ${seed}, step ${step}, ${name}`;
        const previous = reading;
        timestamp += 1n;
        if (await operations[name]!(step)) done.set(name, (done.get(name) ?? 0) + 1);
        reading = await read();

        let owed = 0n;
        let earned = 0n;
        let dust = 1n;
        for (const [index, pool] of model.pools.entries()) {
          const state = reading.pools[index]!;
          const before = index < previous.pools.length ? previous.pools[index]! : state;
          // BOND-2: a share is worth at most a wei, and only slashes change that.
          hold(state.index <= SCALE && state.index <= before.index, `${where}: index ${state.index}`);
          hold(name === "slash" || state.index === before.index, `${where}: index ${state.index}`);
          // BOND-3: the pool's shares are the sum of its positions'.
          const positions = reading.positions[index]!;
          const unpaid = pool.unbondings.filter(({ paid }) => !paid);
          const sum = (parts: readonly { readonly shares: bigint }[]) =>
            parts.reduce((all, part) => all + part.shares, 0n);
          hold(state.activeShares === sum(positions), `${where}: active ${state.activeShares}`);
          hold(state.unbondingShares === sum(unpaid), `${where}: unbonding ${state.unbondingShares}`);
          // BOND-6: terms.
          const terms = [state.commissionBps, state.chargedBps, state.commissionSetAt, state.closed].join();
          hold(terms === [pool.commission, pool.min, pool.setAt, pool.closed].join(), `${where}: terms ${terms}`);
          const close = (exact: Fraction, found: bigint, shares: bigint): boolean =>
            !exact.below(new Fraction(found)) && exact.minus(new Fraction(found)).up <= model.bondSlack(pool, shares);
          hold(close(model.bond(pool), state.bond, state.activeShares), `${where}: bond ${state.bond}`);
          for (const [place, account] of everybody.entries()) {
            const { shares, bond, reward } = positions[place]!;
            const exact = pool.positions.get(account.address) ?? zeroPosition();
            // BOND-5: bonds equal the deposits minus the slashes, never more.
            hold(close(exact.units.times(pool.factor), bond, shares), `${where}: bond ${bond} of ${place}`);
            // BOND-4: rewards are the exact part of each epoch's reward.
            const difference = exact.earned / FINE - exact.claimed - reward;
            const bound = pool.slack + pool.touches;
            hold(
              difference <= bound && -difference <= bound,
              `${where}: reward ${reward}, off by ${difference}, ${bound}`,
            );
            earned += reward;
          }
          if (state.activeShares > pool.peakShares) pool.peakShares = state.activeShares;
          owed += ((state.activeShares + state.unbondingShares) * state.index) / SCALE;
          dust += pool.touches + pool.slack;
        }
        // BOND-1: the balance covers everything, and only dust is lost.
        const waiting = reading.undistributed + reading.unsettled + reading.unstreamed;
        const liabilities = owed + earned + waiting + reading.unsweptSlashed + reading.unsweptCommunity;
        const spare = reading.balance - liabilities - model.donated;
        hold(spare >= 0n, `${where}: short of ${-spare}`);
        hold(spare <= dust, `${where}: ${spare} belong to nobody`);
        hold(reading.undistributed === model.undistributed, `${where}: undistributed ${reading.undistributed}`);
        hold(reading.unsweptSlashed + paidOut.treasury === paidOut.slashed, `${where}: slashed ${paidOut.slashed}`);
        const unsettled = model.credited + model.streamed(reading.streamedUntil) - model.settledReward;
        hold(reading.unsettled === unsettled, `${where}: unsettled ${reading.unsettled}, not ${unsettled}`);
      }

      for (const name of Object.keys(operations)) {
        expect(done.get(name) ?? 0, `${name} of seed ${seed}`).to.be.greaterThan(name === "open" ? -1 : 0);
      }
      expect(await now()).to.be.at.most(timestamp);
    });
  }
});
