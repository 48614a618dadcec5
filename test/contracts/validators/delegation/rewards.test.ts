import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, getAddress, id } from "ethers";
import type { Delegation } from "../../../../typechain-types";
import {
  DAY,
  SCALE,
  TERMS,
  actions,
  at,
  cos,
  deployDelegation,
  inOneBlock,
  nextEpochStart,
  now,
  type Account,
} from "../../../support/contracts/delegation";

/** Wei of COS a second: 864 COS an epoch. */
const RATE = cos("0.01");
const DAILY = RATE * DAY;

async function deployed(maxYearlyBps?: bigint) {
  const fixture = await deployDelegation(maxYearlyBps);
  const [one, two, three, four] = fixture.validators as [Account, Account, Account, Account];
  const [ann, bob] = fixture.delegators as [Account, Account];
  return { ...fixture, ...actions(fixture), one, two, three, four, ann, bob };
}

/** A stream of 864 COS a day for 100 days from an epoch's start on, after all earlier epochs were settled. */
async function streaming<Fixture extends Awaited<ReturnType<typeof deployed>>>(fixture: Fixture) {
  const { settle, fund, validators } = fixture;
  const start = await nextEpochStart();
  await inOneBlock(
    start,
    () => settle(start / DAY - 1n, undefined, [], validators),
    () => fund(DAILY * 100n, start + 100n * DAY),
  );
  return { ...fixture, start, epoch: start / DAY };
}

const funded = async () => streaming(await loadFixture(deployed));

/** Bonds: `one` has 60 COS of its own and 40 of ann, `two` 100 of bob, `three` and `four` none. */
async function bonded() {
  const fixture = await loadFixture(deployed);
  const { delegate, one, two, ann, bob } = fixture;
  await delegate(one, one, cos(60));
  await delegate(ann, one, cos(40));
  await delegate(bob, two, cos(100));
  return streaming(fixture);
}

describe("Delegation: rewards", () => {
  describe("fund (adds COS that is paid out at a constant rate until an end time)", () => {
    it("reverts for anybody but the vault", async () => {
      const { delegation, registry, vault } = await loadFixture(deployed);
      await expect(delegation.connect(registry.signer).fund(1, (await now()) + DAY))
        .to.be.revertedWithCustomError(delegation, "NotVault")
        .withArgs(registry.address, vault.address);
    });

    it("reverts with EmissionEndTooEarly if the end time is not in the future", async () => {
      const { delegation, fund } = await loadFixture(deployed);
      const timestamp = (await now()) + 5n;
      await at(timestamp);
      await expect(fund(1n, timestamp))
        .to.be.revertedWithCustomError(delegation, "EmissionEndTooEarly")
        .withArgs(timestamp, timestamp + 1n);
    });

    it("reverts with EmissionEndTooEarly if the new end time is earlier than the current one", async () => {
      const { delegation, fund, start } = await loadFixture(funded);
      await expect(fund(cos(1), start + 100n * DAY - 1n))
        .to.be.revertedWithCustomError(delegation, "EmissionEndTooEarly")
        .withArgs(start + 100n * DAY - 1n, start + 100n * DAY);
      await fund(cos(1), start + 100n * DAY);
    });

    it("reverts with ZeroFunding for an amount of zero", async () => {
      const { delegation, fund } = await loadFixture(deployed);
      await expect(fund(0n, (await now()) + DAY)).to.be.revertedWithCustomError(delegation, "ZeroFunding");
    });

    it("reverts with RewardRateFell if the funding would lower the current reward rate by even one wei", async () => {
      const { delegation, fund, start } = await loadFixture(funded);
      await at(start + DAY);
      const end = start + 101n * DAY;
      await expect(fund(RATE * DAY - 1n, end))
        .to.be.revertedWithCustomError(delegation, "RewardRateFell")
        .withArgs(RATE - 1n, RATE);
      await at(start + DAY + 1n);
      await expect(fund(RATE * DAY, end))
        .to.emit(delegation, "RewardFunded")
        .withArgs(RATE * DAY, RATE, end, 0);
    });

    it("rounds the reward rate per second down, and records the leftover COS as undistributed", async () => {
      const { delegation, fund } = await loadFixture(deployed);
      const timestamp = (await now()) + 5n;
      await at(timestamp);
      await expect(fund(1_007n, timestamp + 100n))
        .to.emit(delegation, "RewardFunded")
        .withArgs(1_007, 10, timestamp + 100n, 7);
      expect(await delegation.undistributed()).to.equal(7n);
      await at(timestamp + 40n);
      await fund(593n, timestamp + 140n);
      expect([
        await delegation.rewardRate(),
        await delegation.undistributed(),
        await delegation.unsettled(),
        await delegation.streamedUntil(),
        await delegation.emissionEnd(),
      ]).to.deep.equal([11n, 100n, 400n, timestamp + 40n, timestamp + 140n]);
    });

    it("accepts a lower reward rate in the exact second in which the previous funding runs out", async () => {
      const { delegation, fund, start } = await loadFixture(funded);
      await at(start + 100n * DAY);
      await fund(DAY, start + 101n * DAY);
      expect(await delegation.rewardRate()).to.equal(1n);
    });

    it("restarts rewards at any rate after the previous funding ran out, without paying for the gap", async () => {
      const { delegation, fund, settle, start, epoch } = await loadFixture(funded);
      await at(start + 105n * DAY);
      await fund(10n * DAY, start + 115n * DAY);
      expect(await delegation.rewardRate()).to.equal(1n);
      expect(await delegation.unsettled()).to.equal(DAILY * 100n);
      await at(start + 106n * DAY);
      await expect(settle(epoch + 105n, undefined, []))
        .to.emit(delegation, "EpochSettled")
        .withArgs(epoch + 105n, DAILY * 100n + DAY, 0, DAILY * 100n + DAY);
    });
  });

  describe("credit (adds a one-time reward)", () => {
    it("reverts with ZeroFunding for an amount of zero", async () => {
      const { delegation, ann } = await loadFixture(deployed);
      await expect(delegation.connect(ann.signer).credit(0)).to.be.revertedWithCustomError(delegation, "ZeroFunding");
    });

    it("adds COS from any account to the next settlement's reward, without changing the reward rate", async () => {
      const { delegation, token, address, settle, one, two, ann, bob, start, epoch } = await loadFixture(bonded);
      const given = cos(100);
      const sent = delegation.connect(ann.signer).credit(given);
      await expect(sent).to.emit(delegation, "RewardGiven").withArgs(ann.address, given);
      await expect(sent).to.changeTokenBalances(token, [ann.signer, address], [-given, given]);
      expect(await delegation.unsettled()).to.equal(given);
      expect(await delegation.rewardRate()).to.equal(RATE);
      await at(start + DAY);
      await expect(settle(epoch, one, [one, two]))
        .to.emit(delegation, "EpochSettled")
        .withArgs(epoch, DAILY + given, 0, 0);
      const part = ((DAILY + given) * 48n) / 100n;
      expect((await delegation.positionOf(two.address, bob.address)).reward).to.equal((part * 9n) / 10n);
      await at(start + 2n * DAY);
      await expect(settle(epoch + 1n, one, [one, two]))
        .to.emit(delegation, "EpochSettled")
        .withArgs(epoch + 1n, DAILY, 0, 0);
    });
  });

  describe("settle (distributes a period's rewards to the validators' pools)", () => {
    it("reverts with WrongCaller for an unauthorized caller", async () => {
      const { delegation, one } = await loadFixture(deployed);
      await expect(delegation.connect(one.signer).settle(1, ZeroAddress, [], []))
        .to.be.revertedWithCustomError(delegation, "WrongCaller")
        .withArgs(one.address, await delegation.registry());
    });

    it("reverts with RewardEpochRunning one second before the reward period ends, and succeeds when it ends", async () => {
      const { delegation, settle, start, epoch } = await loadFixture(funded);
      await at(start + DAY - 1n);
      await expect(settle(epoch, undefined, []))
        .to.be.revertedWithCustomError(delegation, "RewardEpochRunning")
        .withArgs(epoch, epoch);
      await at(start + DAY);
      await expect(settle(epoch, undefined, []))
        .to.emit(delegation, "EpochSettled")
        .withArgs(epoch, DAILY, 0, DAILY);
      expect(await delegation.nextRewardEpoch()).to.equal(epoch + 1n);
    });

    it("reverts with RewardEpochSettled for a reward period at or before the last settled one", async () => {
      const { delegation, settle, start, epoch } = await loadFixture(funded);
      await at(start + 2n * DAY);
      await settle(epoch + 1n, undefined, []);
      for (const settled of [epoch, epoch + 1n]) {
        await expect(settle(settled, undefined, []))
          .to.be.revertedWithCustomError(delegation, "RewardEpochSettled")
          .withArgs(settled, epoch + 2n);
      }
    });

    it("distributes the reward accrued since the last settlement, regardless of the period number passed in", async () => {
      const { delegation, settle, start, epoch } = await loadFixture(funded);
      let last = start;
      for (const [settled, timestamp] of [
        [epoch, start + 10n * DAY + 1_234n],
        [epoch + 3n, start + 10n * DAY + 1_235n],
        [epoch + 9n, start + 11n * DAY],
      ] as const) {
        await at(timestamp);
        const reward = (timestamp - last) * RATE;
        await expect(settle(settled, undefined, []))
          .to.emit(delegation, "EpochSettled")
          .withArgs(settled, reward, 0, reward);
        expect(await delegation.settledAt()).to.equal(timestamp);
        last = timestamp;
      }
    });

    it("settles two reward periods in the same block", async () => {
      const { delegation, settle, one, start, epoch } = await loadFixture(bonded);
      await inOneBlock(start + 2n * DAY, ...[epoch, epoch + 1n].map((each) => () => settle(each, one, [one])));
      expect(await delegation.nextRewardEpoch()).to.equal(epoch + 2n);
    });

    it("distributes nothing before the first funding or after the funding has run out", async () => {
      const { delegation, settle, fund, one } = await loadFixture(deployed);
      const start = await nextEpochStart();
      await at(start);
      await expect(settle(start / DAY - 1n, one, [one]))
        .to.emit(delegation, "EpochSettled")
        .withArgs(start / DAY - 1n, 0, 0, 0)
        .and.not.to.emit(delegation, "RewardCredited");
      await at(start + DAY / 2n);
      await fund(cos(1), start + DAY - DAY / 4n);
      await at(start + 2n * DAY);
      const reward = cos(1) - (await delegation.undistributed());
      await expect(settle(start / DAY, undefined, []))
        .to.emit(delegation, "EpochSettled")
        .withArgs(start / DAY, reward, 0, reward);
      await expect(settle(start / DAY + 1n, undefined, []))
        .to.emit(delegation, "EpochSettled")
        .withArgs(start / DAY + 1n, 0, 0, 0);
    });

    it("gives a 4% bonus to the validator elected as proposer, and splits the rest by delegated COS among validators that signed [BOND-4]", async () => {
      const { delegation, settle, delegate, one, two, three, ann, start, epoch } = await loadFixture(bonded);
      await delegate(ann, three, cos(50));
      await at(start + DAY);
      // `three` did not sign; bonds are 100 and 100.
      const proposer = (DAILY * 4n) / 100n;
      const each = (DAILY - proposer) / 2n;
      const commission = (reward: bigint): bigint => (reward * TERMS.commission) / 10_000n;
      const sent = settle(epoch, one, [two, one], [three]);
      for (const [validator, reward] of [
        [one, proposer + each],
        [two, each],
      ] as const) {
        const toDelegators = reward - commission(reward);
        await expect(sent)
          .to.emit(delegation, "RewardCredited")
          .withArgs(epoch, validator.address, commission(reward), toDelegators, (toDelegators * SCALE) / cos(100));
      }
      await expect(sent).to.emit(delegation, "EpochSettled").withArgs(epoch, DAILY, 0, 0);
      expect((await delegation.positionOf(three.address, ann.address)).reward).to.equal(0n);
    });

    it("pays the validator its commission, and splits the rest of the pool's reward among delegations pro rata", async () => {
      const { delegation, settle, one, two, ann, bob, start, epoch } = await loadFixture(bonded);
      await at(start + DAY);
      await settle(epoch, one, [one, two]);
      const r = (DAILY * 4n) / 100n + (DAILY * 48n) / 100n;
      const c = (r * TERMS.commission) / 10_000n;
      expect((await delegation.positionOf(one.address, ann.address)).reward).to.equal(((r - c) * 40n) / 100n);
      expect((await delegation.positionOf(one.address, one.address)).reward).to.equal(c + ((r - c) * 60n) / 100n);
      const two48 = (DAILY * 48n) / 100n;
      expect((await delegation.positionOf(two.address, bob.address)).reward).to.equal((two48 * 9n) / 10n);
      expect((await delegation.positionOf(two.address, two.address)).reward).to.equal(two48 / 10n);
    });

    it("gives the 4% proposer bonus to the community pool if no validator was elected for it or the elected one did not sign", async () => {
      const { delegation, settle, one, two, start, epoch } = await loadFixture(bonded);
      await at(start + DAY);
      await expect(settle(epoch, undefined, [one, two]))
        .to.emit(delegation, "EpochSettled")
        .withArgs(epoch, DAILY, (DAILY * 4n) / 100n, 0);
      await at(start + 2n * DAY);
      await expect(settle(epoch + 1n, one, [two], [one]))
        .to.emit(delegation, "EpochSettled")
        .withArgs(epoch + 1n, DAILY, (DAILY * 4n) / 100n, 0);
      expect(await delegation.unsweptCommunity()).to.equal((DAILY * 8n) / 100n);
    });

    it("leaves the whole reward undistributed if none of the validators that signed has any delegated COS", async () => {
      const { delegation, settle, three, four, ann, start, epoch } = await loadFixture(bonded);
      await at(start + DAY);
      await expect(settle(epoch, ann, [three, four, ann]))
        .to.emit(delegation, "EpochSettled")
        .withArgs(epoch, DAILY, 0, DAILY)
        .and.not.to.emit(delegation, "RewardCredited");
    });

    it("credits nothing to a fully slashed pool, even if its validator was elected for the proposer bonus", async () => {
      const { delegation, settle, slash, one, two, start, epoch } = await loadFixture(bonded);
      await slash(one, 10_000n);
      await at(start + DAY);
      await expect(settle(epoch, one, [one, two]))
        .to.emit(delegation, "EpochSettled")
        .withArgs(epoch, DAILY, (DAILY * 4n) / 100n, 0);
      expect((await delegation.positionOf(one.address, one.address)).reward).to.equal(0n);
    });

    it("pays a validator without delegators only the commission on its proposer bonus, and the rest to the community pool", async () => {
      const { delegation, settle, three, two, start, epoch } = await loadFixture(bonded);
      await at(start + DAY);
      const commission = (DAILY * 4n) / 1_000n;
      await expect(settle(epoch, three, [two, three]))
        .to.emit(delegation, "EpochSettled")
        .withArgs(epoch, DAILY, (DAILY * 4n) / 100n - commission, 0);
      expect((await delegation.positionOf(three.address, three.address)).reward).to.equal(commission);
    });

    it("pays a pool's whole reward, less commission, to its only delegator even if the delegation is just 1 wei", async () => {
      const { delegation, claim, delegate, settle, three, ann, start, epoch } = await loadFixture(bonded);
      await delegate(ann, three, 1n);
      await at(start + DAY);
      await settle(epoch, undefined, [three]);
      const part = (DAILY * 96n) / 100n;
      const { reward } = await delegation.positionOf(three.address, ann.address);
      expect(reward).to.be.within(part - part / 10n - 1n, part - part / 10n);
      await expect(claim(ann, three))
        .to.emit(delegation, "RewardClaimed")
        .withArgs(three.address, ann.address, ann.address, reward);
    });

    it("gives all rounding remainders to the community pool [BOND-4]", async () => {
      const { delegation, delegate, settle, fund, validators, one, two, three, ann } = await loadFixture(deployed);
      await delegate(ann, one, cos(3));
      await delegate(ann, two, cos(3));
      await delegate(ann, three, cos(1));
      // A wei a second.
      const start = await nextEpochStart();
      await inOneBlock(
        start,
        () => settle(start / DAY - 1n, undefined, [], validators),
        () => fund(DAY + 7n, start + DAY),
      );
      await at(start + DAY);
      const proposer = (DAY * 400n) / 10_000n;
      const rest = DAY - proposer;
      const parts = [proposer, (rest * 3n) / 7n, (rest * 3n) / 7n, rest / 7n];
      const dust = DAY - parts.reduce((sum, part) => sum + part, 0n);
      expect(dust).to.be.greaterThan(0n);
      await expect(settle(start / DAY, one, [one, two, three]))
        .to.emit(delegation, "EpochSettled")
        .withArgs(start / DAY, DAY, dust, 0);
    });

    it("reduces a pool's part of the reward if its COS is undelegated or slashed during the period", async () => {
      const { delegation, settle, slash, undelegate, one, two, ann, bob, start, epoch } = await loadFixture(bonded);
      await inOneBlock(
        start + DAY / 2n,
        () => slash(one, 5_000n),
        () => undelegate(ann, one, cos(20)),
        () => undelegate(bob, two, cos(20)),
      );
      await at(start + DAY);
      await settle(epoch, undefined, [one, two]);
      // 100 shares for half a day and 80 for the other half, with half of the weight of `one`.
      const rest = (DAILY * 96n) / 100n;
      expect((await delegation.positionOf(two.address, bob.address)).reward).to.equal((((rest * 2n) / 3n) * 9n) / 10n);
      expect((await delegation.positionOf(one.address, ann.address)).reward).to.equal((rest * 9n) / 10n / 9n);
    });
  });

  describe("cap on the yearly reward rate", () => {
    const isDust = (amount: bigint): boolean => amount < 100n;

    /** 500 COS of ann with `one`, and 730 of bob with `two`, at half a year. */
    async function capped() {
      const fixture = await deployed(5_000n);
      await fixture.delegate(fixture.ann, fixture.one, cos(500));
      await fixture.delegate(fixture.bob, fixture.two, cos(730));
      return streaming(fixture);
    }

    it("pays a pool at most 50% of its delegated COS per year, including commission, and leaves the excess undistributed [BOND-9]", async () => {
      const { delegation, settle, vault, one, two, ann, start, epoch } = await loadFixture(capped);
      await delegation.connect(vault.signer).credit(cos(62_500_000));
      const reward = cos(62_500_000) + 100n * DAILY;
      await at(start + 730n * DAY);
      await expect(settle(epoch, one, [one], [two]))
        .to.emit(delegation, "EpochSettled")
        .withArgs(epoch, reward, isDust, reward - cos(500));
      expect((await delegation.positionOf(one.address, ann.address)).reward).to.be.within(cos(450) - 100n, cos(450));
      expect((await delegation.positionOf(one.address, one.address)).reward).to.equal(cos(50));
      expect(await delegation.undistributed()).to.equal(reward - cos(500));
    });

    it("counts COS only for the time it was delegated, and does not pay rewards above the cap in a later period", async () => {
      const { delegation, delegate, settle, one, two, ann, start, epoch } = await loadFixture(capped);
      await at(start + DAY - 864n);
      await delegate(ann, two, cos(73_000));
      // 730 COS for a day and 73,000 for a hundredth of it earn 1 COS each.
      for (const [day, paid] of [
        [0n, cos(2)],
        [1n, cos(101)],
      ] as const) {
        await at(start + (day + 1n) * DAY);
        await expect(settle(epoch + day, two, [two], [one]))
          .to.emit(delegation, "EpochSettled")
          .withArgs(epoch + day, DAILY, isDust, DAILY - paid);
      }
    });

    it("lets anyone return the rewards above the cap to the vault with sweepUndistributed, only once", async () => {
      const { delegation, token, address, settle, vault, two, ann, start, epoch } = await loadFixture(capped);
      await at(start + DAY);
      await settle(epoch, two, [two]);
      const sent = await delegation.connect(ann.signer).sweepUndistributed();
      const excess = DAILY - cos(1);
      await expect(sent).to.changeTokenBalances(token, [address, vault.address], [-excess, excess]);
      await expect(sent).to.emit(delegation, "UndistributedSwept").withArgs(excess);
      await expect(delegation.sweepUndistributed()).to.be.revertedWithCustomError(delegation, "NothingToSweep");
    });
  });

  describe("weighting by time in the active set", () => {
    /** Reward of a validator's only delegator, given the pool's part of the day as `parts` / `of`. */
    const part = (parts: bigint, of: bigint): bigint => (((((DAILY * 96n) / 100n) * parts) / of) * 9n) / 10n;
    const rewardOf = async (delegation: Delegation, validator: Account, delegator: Account): Promise<bigint> =>
      (await delegation.positionOf(validator.address, delegator.address)).reward;

    it("pays a validator that is replaced just before a settlement, and its replacement, each for its own time in the active set", async () => {
      const fixture = await loadFixture(deployed);
      const { delegation, delegate, updateActiveSet, settle, one, two, three, ann, bob } = fixture;
      await updateActiveSet(three, undefined);
      for (const validator of [one, two, three]) await delegate(validator === two ? bob : ann, validator, cos(100));
      const { start, epoch } = await streaming(fixture);
      await at(start + DAY - 10n);
      await updateActiveSet(two, three);
      expect(await delegation.departed()).to.deep.equal([two.address]);
      await at(start + DAY);
      await settle(epoch, undefined, [one, two, three]);
      expect(await delegation.departed()).to.deep.equal([]);
      expect(await rewardOf(delegation, one, ann)).to.be.closeTo(part(1n, 2n), 1n);
      expect(await rewardOf(delegation, two, bob)).to.be.closeTo(part(DAY - 10n, 2n * DAY), 1n);
      expect(await rewardOf(delegation, three, ann)).to.be.closeTo(part(10n, 2n * DAY), 1n);
      // Rewards of later days go to the operator with the seat.
      await at(start + 2n * DAY);
      const before = await rewardOf(delegation, two, bob);
      await settle(epoch + 1n, undefined, [one, three]);
      expect(await rewardOf(delegation, two, bob)).to.equal(before);
      await updateActiveSet(undefined, two);
      await updateActiveSet(two, undefined);
      expect(await delegation.departed()).to.deep.equal([two.address]);
    });

    for (const reward of [1n, 10n]) {
      it(`pays a reward of ${reward} wei, only once, for a single share that was delegated for a single second`, async () => {
        const { delegation, token, claim, delegate, undelegate, updateActiveSet, settle, one, two, ann } =
          await loadFixture(deployed);
        const start = await nextEpochStart();
        await at(start);
        await delegate(ann, one, 1n);
        await at(start + 1n);
        await undelegate(ann, one, 1n);
        for (const validator of [one, two]) await updateActiveSet(validator, undefined);
        expect(await delegation.departed()).to.deep.equal([one.address]);
        await delegation.connect(ann.signer).credit(reward);
        await expect(settle(start / DAY - 1n, undefined, [one])).to.emit(delegation, "RewardCredited");
        expect(await rewardOf(delegation, one, one)).to.equal(reward / 10n);
        await expect(claim(ann, one)).to.changeTokenBalance(token, ann.address, reward - reward / 10n);
        // The second is paid once.
        await updateActiveSet(undefined, one);
        await at(start + DAY - 1n);
        await delegate(one, one, 1n);
        await inOneBlock(
          start + DAY,
          () => delegation.connect(ann.signer).credit(reward),
          () => settle(start / DAY, undefined, [one]),
        );
        expect(await rewardOf(delegation, one, ann)).to.equal(0n);
      });
    }

    it("adds up the active time of a validator that leaves twice in one period, and lists it only once in departed()", async () => {
      const { delegation, updateActiveSet, settle, one, two, ann, bob, start, epoch } = await loadFixture(bonded);
      for (const [leaving, entering, timestamp] of [
        [two, undefined, start + DAY / 4n],
        [undefined, two, start + DAY / 2n],
        [two, undefined, start + (DAY * 3n) / 4n],
      ] as const) {
        await at(timestamp);
        await updateActiveSet(leaving, entering);
        expect(await delegation.departed()).to.deep.equal(entering === two ? [] : [two.address]);
      }
      await at(start + DAY);
      await settle(epoch, undefined, [one, two]);
      expect(await rewardOf(delegation, two, bob)).to.be.closeTo(part(1n, 3n), 1n);
      expect(await rewardOf(delegation, one, ann)).to.be.closeTo((part(2n, 3n) * 4n) / 10n, 1n);
    });

    it("scales a validator's 4% proposer bonus by its time in the active set, and gives the remainder to the community pool", async () => {
      const { delegation, updateActiveSet, settle, one, two, start, epoch } = await loadFixture(bonded);
      await at(start + DAY / 4n);
      await updateActiveSet(two, undefined);
      await at(start + DAY);
      await expect(settle(epoch, two, [one, two]))
        .to.emit(delegation, "EpochSettled")
        .withArgs(epoch, DAILY, (((DAILY * 4n) / 100n) * 3n) / 4n, 0);
    });

    it("pays nothing for a period in which the validator did not sign, neither then nor in the next settlement", async () => {
      const { delegation, settle, one, two, ann, bob, start, epoch } = await loadFixture(bonded);
      await at(start + DAY);
      await settle(epoch, undefined, [one], [two]);
      expect(await rewardOf(delegation, two, bob)).to.equal(0n);
      await at(start + 2n * DAY);
      await settle(epoch + 1n, undefined, [one, two]);
      expect(await rewardOf(delegation, two, bob)).to.be.closeTo(part(1n, 2n), 1n);
      expect(await rewardOf(delegation, one, ann)).to.be.closeTo(((part(1n, 1n) + part(1n, 2n)) * 4n) / 10n, 1n);
    });

    it("lists at most 42 validators that left the active set for the next settlement, and pays a 43rd only after it rejoins", async () => {
      const fixture = await loadFixture(deployed);
      const { delegation, registry, delegate, updateActiveSet, settle, ann } = fixture;
      const many = Array.from({ length: 43 }, (_, index) => ({
        ...ann,
        address: id(`departed ${index}`).slice(0, 42),
      }));
      for (const validator of many) {
        await delegation.connect(registry.signer).open(validator.address, 0, 0, 0);
        await updateActiveSet(undefined, validator);
        await delegate(ann, validator, cos(1));
      }
      const { start, epoch } = await streaming({ ...fixture, validators: [...fixture.validators, ...many] });
      for (const validator of many) await updateActiveSet(validator, undefined);
      const listed = [...(await delegation.departed())];
      expect(listed).to.have.length(42);
      const missing = many.find(({ address }) => !listed.includes(getAddress(address)))!;
      const named = many.filter((validator) => validator !== missing);
      await at(start + DAY);
      await settle(epoch, undefined, named);
      expect(await rewardOf(delegation, missing, ann)).to.equal(0n);
      await updateActiveSet(undefined, missing);
      await at(start + 2n * DAY);
      await settle(epoch + 1n, undefined, [missing]);
      expect(await rewardOf(delegation, missing, ann)).to.be.closeTo((DAILY * 96n) / 100n, 1n);
    });

    it("makes averageBondOf return a pool's delegated COS averaged over time, counting time outside the active set as zero", async () => {
      const { delegation, delegate, updateActiveSet, one, three, ann, start } = await loadFixture(bonded);
      expect(await delegation.averageBondOf(one.address)).to.equal(cos(100));
      await at(start + 99n);
      await delegate(ann, three, cos(5_000));
      await at(start + 100n);
      await updateActiveSet(one, undefined);
      expect(await delegation.averageBondOf(three.address)).to.equal(cos(50));
      expect(await delegation.averageBondOf(one.address)).to.equal(cos(100));
      await time.increaseTo(start + 200n);
      expect(await delegation.averageBondOf(one.address)).to.equal(cos(50));
    });

    it("reverts updateActiveSet with WrongCaller for any caller but the registry", async () => {
      const { delegation, one, two } = await loadFixture(deployed);
      await expect(delegation.connect(one.signer).updateActiveSet(two.address, one.address))
        .to.be.revertedWithCustomError(delegation, "WrongCaller")
        .withArgs(one.address, await delegation.registry());
    });
  });

  describe("commission", () => {
    const set = (delegation: Delegation, validator: Account, bps: bigint) =>
      delegation.connect(validator.signer).setCommission(bps);
    const charged = async (delegation: Delegation, validator: Account): Promise<readonly bigint[]> => {
      const { commissionBps, chargedBps } = await delegation.poolOf(validator.address);
      return [commissionBps, chargedBps];
    };
    /** Runs a day whose reward only `three`, which has no own bond, earns. */
    const alone = async () => {
      const fixture = await loadFixture(deployed);
      await fixture.delegate(fixture.ann, fixture.three, cos(100));
      const begun = await streaming(fixture);
      await at(begun.start + DAY);
      await begun.settle(begun.epoch, undefined, [begun.three]);
      const first = (await begun.delegation.positionOf(begun.three.address, begun.three.address)).reward;
      const commissionOf = async (epoch: bigint): Promise<bigint> => {
        const filter = begun.delegation.filters.RewardCredited(epoch, begun.three.address);
        return (await begun.delegation.queryFilter(filter))[0]!.args.commission;
      };
      return { ...begun, first, commissionOf };
    };

    it("applies an increase only after the next settlement, even if it is set one second before that settlement [BOND-6]", async () => {
      const { delegation, settle, three, start, epoch, first, commissionOf } = await loadFixture(alone);
      await at(start + 2n * DAY - 1n);
      await set(delegation, three, 1_100n);
      expect(await charged(delegation, three)).to.deep.equal([1_100n, 1_000n]);
      for (const [day, bps] of [
        [1n, 1_000n],
        [2n, 1_100n],
      ] as const) {
        await at(start + (day + 1n) * DAY);
        await settle(epoch + day, undefined, [three]);
        expect(await commissionOf(epoch + day)).to.equal((first * bps) / 1_000n);
      }
      expect(await charged(delegation, three)).to.deep.equal([1_100n, 1_100n]);
    });

    it("applies a decrease immediately, even if the commission is raised again before the settlement", async () => {
      const { delegation, settle, three, start, epoch, first, commissionOf } = await loadFixture(alone);
      await at(start + DAY + 5n);
      await set(delegation, three, 900n);
      await at(start + 2n * DAY + 5n);
      await set(delegation, three, 950n);
      expect(await charged(delegation, three)).to.deep.equal([950n, 900n]);
      await at(start + 3n * DAY);
      await settle(epoch + 2n, undefined, [three]);
      expect(await commissionOf(epoch + 2n)).to.equal((2n * first * 900n) / 1_000n);
    });
  });

  describe("claim", () => {
    const settled = async () => {
      const fixture = await loadFixture(bonded);
      await at(fixture.start + DAY);
      await fixture.settle(fixture.epoch, undefined, [fixture.one]);
      return { ...fixture, part: (DAILY * 96n) / 100n };
    };

    it("reverts with ZeroReceiver for the zero address, and with NoReward if the caller has earned nothing", async () => {
      const { delegation, claim, one, two, three, ann } = await loadFixture(settled);
      await expect(delegation.connect(ann.signer).claim(one.address, ZeroAddress)).to.be.revertedWithCustomError(
        delegation,
        "ZeroReceiver",
      );
      for (const [by, validator] of [
        [ann, two],
        [three, three],
        [ann, ann],
      ] as const) {
        await expect(claim(by, validator))
          .to.be.revertedWithCustomError(delegation, "NoReward")
          .withArgs(validator.address, by.address);
      }
    });

    it("pays the earned reward only once, to the receiver that the caller chooses", async () => {
      const { delegation, token, address, claim, one, ann, bob, part } = await loadFixture(settled);
      const amount = (part * 9n * 4n) / 100n;
      const sent = claim(ann, one, bob);
      await expect(sent).to.changeTokenBalances(token, [address, ann.address, bob.address], [-amount, 0n, amount]);
      await expect(sent).to.emit(delegation, "RewardClaimed").withArgs(one.address, ann.address, bob.address, amount);
      await expect(claim(ann, one)).to.be.revertedWithCustomError(delegation, "NoReward");
    });

    it("pays a validator its commission together with the reward on its self-delegation", async () => {
      const { token, claim, one, part } = await loadFixture(settled);
      await expect(claim(one, one)).to.changeTokenBalance(token, one.address, part / 10n + (part * 9n * 6n) / 100n);
    });

    it("still pays rewards that were earned before undelegating and before a full slash", async () => {
      const { delegation, token, delegate, undelegate, claim, slash, settle, one, ann, start, epoch, part } =
        await loadFixture(settled);
      await undelegate(ann, one, cos(40));
      await slash(one, 10_000n);
      const amount = (part * 9n * 4n) / 100n;
      expect((await delegation.positionOf(one.address, ann.address)).reward).to.equal(amount);
      await expect(delegate(ann, one, 1n)).to.be.revertedWithCustomError(delegation, "PoolFullySlashed");
      await at(start + 2n * DAY);
      await settle(epoch + 1n, undefined, [one]);
      await expect(claim(ann, one)).to.changeTokenBalance(token, ann.address, amount);
    });

    it("pays a later delegator only for the time since delegating, and nothing from earlier settlements", async () => {
      const { delegation, delegate, settle, one, ann, bob, start, epoch, part } = await loadFixture(settled);
      await inOneBlock(
        start + DAY + DAY / 2n,
        () => delegate(bob, one, cos(100)),
        () => delegate(ann, one, cos(100)),
      );
      expect((await delegation.positionOf(one.address, bob.address)).reward).to.equal(0n);
      await at(start + 2n * DAY);
      await settle(epoch + 1n, undefined, [one]);
      // 100 shares for half a day and 300 for the other half.
      expect((await delegation.positionOf(one.address, bob.address)).reward).to.equal((part * 9n) / 10n / 4n);
      expect((await delegation.positionOf(one.address, ann.address)).reward).to.equal(
        (part * 9n * 4n) / 100n + (part * 9n * 9n) / 200n,
      );
    });
  });

  describe("sweepCommunity", () => {
    it("reverts with NothingToSweep if the community pool has no rewards", async () => {
      const { delegation } = await loadFixture(bonded);
      await expect(delegation.sweepCommunity()).to.be.revertedWithCustomError(delegation, "NothingToSweep");
    });

    it("lets anyone send the community pool's accumulated rewards to the community address, only once", async () => {
      const { delegation, token, address, settle, community, one, ann, start, epoch } = await loadFixture(bonded);
      await at(start + DAY);
      await settle(epoch, undefined, [one]);
      await at(start + 2n * DAY);
      await settle(epoch + 1n, undefined, [one]);
      const part = (2n * DAILY * 4n) / 100n;
      const sent = delegation.connect(ann.signer).sweepCommunity();
      await expect(sent).to.changeTokenBalances(token, [address, community.address], [-part, part]);
      await expect(sent).to.emit(delegation, "CommunitySwept").withArgs(community.address, part);
      await expect(delegation.sweepCommunity()).to.be.revertedWithCustomError(delegation, "NothingToSweep");
    });
  });
});
