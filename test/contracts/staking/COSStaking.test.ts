import { loadFixture, mine, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers, network } from "hardhat";
import { ZeroAddress, parseEther } from "ethers";
import { mined } from "../../../sdk/chain/mined";
import type { HostileERC20Mock } from "../../../typechain-types";
import { signPermit } from "../../support/contracts/behaviors/erc2612";
import { deploy } from "../../support/contracts/crosschain";
import { shouldBehaveLikeStakePool } from "./stakePool";
import {
  COOLDOWN,
  DAY,
  FOREVER,
  LOCK,
  MINIMUM,
  RATE,
  SCALE,
  TERMS,
  at,
  deployCOSPool,
  fund,
  now,
  stakeCOS,
  stream,
  type COSFixture,
} from "../../support/contracts/staking";

const NOBODY = "0x000000000000000000000000000000000000dEaD";
const AMOUNT = parseEther("1000");
/** Indices of the terms. */
const OPEN = 0;
const QUARTER = 1;
const HALF = 2;
const TWO_YEARS = 4;

/** A pool without stakes; 1 COS a second streams for 1,000 days. */
async function funded(): Promise<COSFixture & { readonly start: bigint }> {
  const fixture = await loadFixture(deployCOSPool);
  const start = (await now()) + 10n;
  await at(start);
  await fund(fixture, fixture.pool, RATE * 1_000n * DAY, start + 1_000n * DAY);
  return { ...fixture, start };
}

/** A stake of Alice for 90 days, since `from`. */
async function staked() {
  const fixture = await loadFixture(funded);
  const position = await stakeCOS(fixture.pool, fixture.alice, QUARTER, AMOUNT);
  const from = await now();
  return { ...fixture, position, from, end: from + 90n * DAY };
}

/** An open-ended stake of Alice, since `from`. */
async function openEnded() {
  const fixture = await loadFixture(funded);
  const position = await stakeCOS(fixture.pool, fixture.alice, OPEN, AMOUNT);
  return { ...fixture, position, from: await now() };
}

/** Valid parameters. */
const USUAL = { minimum: MINIMUM, cooldownSeconds: COOLDOWN, termSeconds: TERMS, maxYearlyBps: 5_000n };

describe("COSStaking", () => {
  shouldBehaveLikeStakePool({
    deploy: (cos) => deployCOSPool(TERMS, cos),
    construct: async (cos, ecosystem) => {
      const factory = await ethers.getContractFactory("COSStaking");
      return factory.deploy(cos, ecosystem, USUAL);
    },
    stake: (pool, owner) => stakeCOS(pool, owner, TWO_YEARS, AMOUNT),
    weight: 4n * AMOUNT,
  });

  describe("constructor", () => {
    async function rejected(change: Partial<typeof USUAL>, error: string, args: unknown[]): Promise<void> {
      const { cos, vault, pool } = await loadFixture(deployCOSPool);
      const factory = await ethers.getContractFactory("COSStaking");
      await expect(factory.deploy(cos, vault, { ...USUAL, ...change }))
        .to.be.revertedWithCustomError(pool, error)
        .withArgs(...args);
    }

    it("reverts with MinimumTooLow if the minimum stake is below 1 COS", () =>
      rejected({ minimum: parseEther("1") - 1n }, "MinimumTooLow", [parseEther("1") - 1n, parseEther("1")]));

    it("accepts a minimum stake of exactly 1 COS", async () => {
      const { cos, vault } = await loadFixture(deployCOSPool);
      await ethers.deployContract("COSStaking", [cos, vault, { ...USUAL, minimum: parseEther("1") }]);
    });

    it("reverts with TermCountOutOfRange for no lock periods or more than eight", async () => {
      await rejected({ termSeconds: [] }, "TermCountOutOfRange", [0, 1, 8]);
      const nine = Array.from({ length: 9 }, (_, index) => BigInt(index) * DAY);
      await rejected({ termSeconds: nine }, "TermCountOutOfRange", [9, 1, 8]);
      expect(await (await deployCOSPool(nine.slice(0, 8))).pool.termCount()).to.equal(8);
    });

    it("reverts with TermsNotAscending if the lock periods are not strictly ascending", async () => {
      await rejected({ termSeconds: [DAY, DAY] }, "TermsNotAscending", [1, DAY]);
      await rejected({ termSeconds: [0n, 0n] }, "TermsNotAscending", [1, 0]);
    });

    it("reverts with TermTooLong for a lock period of more than six years", () =>
      rejected({ termSeconds: [2_190n * DAY + 1n] }, "TermTooLong", [2_190n * DAY + 1n, 2_190n * DAY]));

    it("gives a six-year lock period a reward multiplier of ten", async () => {
      const { pool } = await deployCOSPool([2_190n * DAY]);
      expect(await pool.termOf(0)).to.deep.equal([2_190n * DAY, 100_000n]);
    });

    it("sets reward multipliers that rise linearly from 1x for no lock period to 4x for two years", async () => {
      const { pool } = await loadFixture(deployCOSPool);
      expect(await pool.termCount()).to.equal(5);
      for (const [term, multiplier] of [10_000n, 13_698n, 17_397n, 25_000n, 40_000n].entries()) {
        expect(await pool.termOf(term)).to.deep.equal([TERMS[term], multiplier]);
      }
      expect(await pool.MINIMUM()).to.equal(MINIMUM);
      expect(await pool.COOLDOWN_SECONDS()).to.equal(COOLDOWN);
      await expect(pool.termOf(5)).to.be.revertedWithCustomError(pool, "UnknownTerm").withArgs(5, 5);
    });
  });

  describe("pledge (stake COS)", () => {
    it("reverts with UnknownTerm for an unknown lock period index", async () => {
      const { pool, alice } = await loadFixture(funded);
      await expect(pool.connect(alice).pledge(5, AMOUNT, 0))
        .to.be.revertedWithCustomError(pool, "UnknownTerm")
        .withArgs(5, 5);
    });

    it("reverts with PledgeBelowMinimum below the minimum stake, and accepts exactly the minimum", async () => {
      const { pool, alice } = await loadFixture(funded);
      await expect(pool.connect(alice).pledge(QUARTER, MINIMUM - 1n, 0))
        .to.be.revertedWithCustomError(pool, "PledgeBelowMinimum")
        .withArgs(MINIMUM - 1n, MINIMUM);
      await pool.connect(alice).pledge(QUARTER, MINIMUM, 0);
    });

    it("reverts with PledgeAboveLimit for an amount over 96 bits", async () => {
      const { pool, cos, alice } = await loadFixture(funded);
      const max = (1n << 96n) - 1n;
      await expect(pool.connect(alice).pledge(QUARTER, max + 1n, 0))
        .to.be.revertedWithCustomError(pool, "PledgeAboveLimit")
        .withArgs(max + 1n, max);
      await expect(pool.connect(alice).pledge(QUARTER, max, 0)).to.be.revertedWithCustomError(
        cos,
        "ERC20InsufficientBalance",
      );
    });

    it("reverts with EmissionEndsTooEarly if rewards are not funded until the time that the staker passes as minEmissionEnd", async () => {
      const { pool, alice } = await loadFixture(funded);
      const end = await pool.emissionEnd();
      await expect(pool.connect(alice).pledge(QUARTER, AMOUNT, end + 1n))
        .to.be.revertedWithCustomError(pool, "EmissionEndsTooEarly")
        .withArgs(end, end + 1n);
      await pool.connect(alice).pledge(QUARTER, AMOUNT, end);
    });

    it("opens a staking position, transfers the COS to the pool and emits Pledged", async () => {
      const { pool, cos, alice, start } = await loadFixture(funded);
      await at(start + 50n);
      const sent = pool.connect(alice).pledge(HALF, AMOUNT, 0);
      const weight = (AMOUNT * 17_397n) / 10_000n;
      const end = start + 50n + 180n * DAY;
      await expect(sent)
        .to.emit(pool, "Pledged")
        .withArgs(1, await alice.getAddress(), HALF, AMOUNT, weight, end);
      await expect(sent).to.changeTokenBalances(cos, [alice, pool], [-AMOUNT, AMOUNT]);
      expect(await pool.earningPeriodOf(1)).to.deep.equal([await alice.getAddress(), weight, start + 50n, 0, 0, 0]);
      expect(await pool.termIndexOf(1)).to.equal(HALF);
      expect(await pool.endOf(1)).to.equal(end);
      expect(await pool.withdrawableAt(1)).to.equal(end);
      expect(await pool.principalOf(1)).to.equal(AMOUNT);
      expect(await pool.stakedOf(alice)).to.equal(AMOUNT);
      expect(await pool.totalStaked()).to.equal(AMOUNT);
      expect(await pool.totalWeight()).to.equal(weight);
    });

    it("blocks the token from reentering pledge, withdraw or claim during the transfer", async () => {
      const { vault, alice } = await loadFixture(deployCOSPool);
      const hostile = await deploy<HostileERC20Mock>("HostileERC20Mock");
      const factory = await ethers.getContractFactory("COSStaking");
      const pool = await factory.deploy(hostile, vault, USUAL);
      await hostile.mint(alice, AMOUNT);
      await hostile.connect(alice).approve(pool, AMOUNT);
      const calls = [
        pool.interface.encodeFunctionData("pledge", [QUARTER, MINIMUM, 0]),
        pool.interface.encodeFunctionData("withdraw", [1, NOBODY]),
        pool.interface.encodeFunctionData("claim", [1, NOBODY]),
      ];
      // This token has no delegates either: with a delegate the pool does not ask for one.
      await pool.connect(alice).delegate(alice);
      for (const call of calls) {
        await hostile.setReaction(pool, call);
        await pool.connect(alice).pledge(QUARTER, MINIMUM, 0);
        expect(await hostile.reacted()).to.equal(false);
        expect(pool.interface.parseError(await hostile.returnData())?.name).to.equal("ReentrancyGuardReentrantCall");
      }
    });
  });

  describe("pledgeWithPermit", () => {
    async function permitted() {
      const fixture = await loadFixture(funded);
      const { pool, cos, alice } = fixture;
      await cos.connect(alice).approve(pool, 0n);
      return { ...fixture, permit: await signPermit(cos, alice, pool, AMOUNT) };
    }

    it("opens a staking position for the caller with an ERC-2612 permit, without a separate approval", async () => {
      const { pool, cos, alice, permit } = await loadFixture(permitted);
      const sent = pool.connect(alice).pledgeWithPermit(HALF, AMOUNT, 0, permit);
      await expect(sent).to.changeTokenBalances(cos, [alice, pool], [-AMOUNT, AMOUNT]);
      expect(await pool.stakedOf(alice)).to.equal(AMOUNT);
      expect(await pool.termIndexOf(1)).to.equal(HALF);
      expect(await cos.allowance(alice, pool)).to.equal(0n);
    });

    it("still opens the position if another account has front-run the permit", async () => {
      const { pool, cos, alice, carol, permit } = await loadFixture(permitted);
      const { deadline, v, r, s } = permit;
      await cos.connect(carol).permit(alice, pool, AMOUNT, deadline, v, r, s);
      await expect(pool.connect(alice).pledgeWithPermit(HALF, AMOUNT, 0, permit)).to.changeTokenBalance(
        cos,
        pool,
        AMOUNT,
      );
    });

    it("reverts if the caller is not the permit's signer, the amount differs, or rewards end too early", async () => {
      const { pool, cos, alice, carol, permit } = await loadFixture(permitted);
      await cos.connect(carol).approve(pool, 0n);
      await expect(pool.connect(carol).pledgeWithPermit(HALF, AMOUNT, 0, permit))
        .to.be.revertedWithCustomError(cos, "ERC20InsufficientAllowance")
        .withArgs(pool, 0n, AMOUNT);
      await expect(pool.connect(alice).pledgeWithPermit(HALF, AMOUNT + 1n, 0, permit))
        .to.be.revertedWithCustomError(cos, "ERC20InsufficientAllowance")
        .withArgs(pool, 0n, AMOUNT + 1n);
      const end = await pool.emissionEnd();
      await expect(pool.connect(alice).pledgeWithPermit(HALF, AMOUNT, end + 1n, permit))
        .to.be.revertedWithCustomError(pool, "EmissionEndsTooEarly")
        .withArgs(end, end + 1n);
    });
  });

  describe("reward distribution", () => {
    it("splits rewards in proportion to each position's amount times its lock period multiplier", async () => {
      const { pool, alice, bob, start } = await loadFixture(funded);
      await at(start + 100n);
      await stakeCOS(pool, alice, OPEN, AMOUNT);
      await at(start + 200n);
      await stakeCOS(pool, bob, TWO_YEARS, 2n * AMOUNT);
      await at(start + 1_100n);
      await pool.sync();
      // 1 : 8 for 900 seconds, after 100 alone.
      expect(await pool.rewardOf(1)).to.equal(RATE * 200n);
      expect(await pool.rewardOf(2)).to.equal(RATE * 800n);
      expect(await pool.undistributed()).to.equal(RATE * 100n);
    });

    it("pays at most one extra wei per position if a stake is split into several positions [STAKE-3]", async () => {
      const { pool, alice, bob, carol } = await loadFixture(funded);
      const odd = parseEther("100") + 7n;
      await network.provider.send("evm_setAutomine", [false]);
      await pool.connect(alice).pledge(QUARTER, odd * 9n, 0, { gasLimit: 1_000_000 });
      await pool.connect(carol).pledge(TWO_YEARS, AMOUNT + 3n, 0, { gasLimit: 1_000_000 });
      for (let index = 0; index < 9; index++) {
        await pool.connect(bob).pledge(QUARTER, odd, 0, { gasLimit: 1_000_000 });
      }
      await mine();
      await network.provider.send("evm_setAutomine", [true]);
      await time.increase(91n * DAY);
      await pool.sync();
      let split = 0n;
      for (let position = 1n; position <= 11n; position++) {
        if ((await pool.earningPeriodOf(position)).owner === (await bob.getAddress())) {
          split += await pool.rewardOf(position);
        }
      }
      const whole = await pool.rewardOf(1);
      expect((await pool.earningPeriodOf(1)).owner).to.equal(await alice.getAddress());
      expect(split).to.be.at.most(whole + 9n);
      expect(split).to.be.at.least((whole * 999_999n) / 1_000_000n);
    });

    it("keeps the pool's balance exactly equal to the staked COS plus the unpaid rewards [STAKE-2]", async () => {
      const { pool, cos, alice, bob, position, end } = await loadFixture(staked);
      await stakeCOS(pool, bob, TWO_YEARS, AMOUNT);
      await time.increaseTo(end);
      await pool.connect(alice).claim(position, NOBODY);
      await pool.sync();
      const rate = await pool.rewardRate();
      const unelapsed = rate * ((await pool.emissionEnd()) - (await pool.syncedAt()));
      const rewards = unelapsed + (await pool.undistributed()) + (await pool.emitted()) - (await pool.paid());
      expect(await cos.balanceOf(pool)).to.equal(2n * AMOUNT + rewards);
      expect(await pool.totalStaked()).to.equal(2n * AMOUNT);
    });
  });

  describe("cap on the yearly reward rate", () => {
    const YEAR = 365n * DAY;
    /** Wei of COS a second that half of `amount` a year is. */
    const half = (amount: bigint): bigint => amount / 2n / YEAR;

    async function capped() {
      const fixture = await deployCOSPool(TERMS, undefined, 5_000n);
      return { ...fixture, start: await stream(fixture, fixture.pool) };
    }

    it("pays a sole staker at most 50% a year regardless of the multiplier, and leaves the rest undistributed [STAKE-11]", async () => {
      const { pool, cos, alice, start } = await loadFixture(capped);
      await stakeCOS(pool, alice, TWO_YEARS, parseEther("500"));
      await at(await pool.endOf(1));
      await pool.connect(alice).claim(1, NOBODY);
      const reward = await cos.balanceOf(NOBODY);
      expect(reward).to.be.within(parseEther("500") - LOCK, parseEther("500"));
      expect(await pool.undistributed()).to.equal(RATE * ((await now()) - start) - reward);
    });

    it("splits the capped rewards by stake weight, and computes the cap only from COS in positions that are still earning", async () => {
      const { pool, alice, bob, carol, start } = await loadFixture(capped);
      for (const [second, owner, term] of [
        [1n, alice, QUARTER],
        [2n, bob, OPEN],
        [3n, carol, QUARTER],
      ] as const) {
        await at(start + second);
        await stakeCOS(pool, owner, term, AMOUNT);
      }
      expect(await pool.paidRate()).to.equal(half(3n * AMOUNT));
      await at(start + 100n * DAY);
      await pool.connect(alice).withdraw(1, alice);
      await at(start + 200n * DAY);
      await pool.connect(bob).leave(2);
      expect([await pool.totalEarning(), await pool.paidRate()]).to.deep.equal([0n, 0n]);
      // Bob's seconds with one, two and no other stake.
      const one = 3n;
      const two = 90n * DAY - 2n;
      const none = 110n * DAY - 3n;
      const shared = (half(2n * AMOUNT) * one * 10_000n) / 23_698n + (half(3n * AMOUNT) * two * 10_000n) / 37_396n;
      expect(await pool.rewardOf(2)).to.be.closeTo(shared + half(AMOUNT) * none, 5n);
    });

    it("pays the full emission rate if it is below the cap", async () => {
      const { pool, cos, vault, alice } = await loadFixture(capped);
      await vault.transfer(cos, alice, 3n * RATE * YEAR);
      await stakeCOS(pool, alice, OPEN, 3n * RATE * YEAR);
      expect(await pool.paidRate()).to.equal(RATE);
    });
  });

  describe("expiry of positions", () => {
    it("settles expired positions in order of expiry across all lock periods, each at its exact end time [STAKE-5]", async () => {
      const { pool, alice, start } = await loadFixture(funded);
      const positions: [term: number, from: bigint, end: bigint][] = [];
      const add = async (term: number, from: bigint): Promise<void> => {
        await at(from);
        await stakeCOS(pool, alice, term, AMOUNT);
        positions.push([term, from, from + TERMS[term]!]);
      };
      await add(3, start + 1_000n);
      await add(HALF, start + 100n * DAY);
      await add(QUARTER, start + 150n * DAY);
      await add(QUARTER, start + 190n * DAY + 1n);
      await add(HALF, start + 190n * DAY + 2n);
      await time.increaseTo(start + 600n * DAY);
      const order: bigint[] = [];
      for (let index = 0; index < positions.length; index++) {
        await pool.poke(1);
        const ended = await pool.queryFilter(pool.filters.EarningPeriodEnded(), "latest");
        order.push(...ended.map(({ args }) => args.position));
        expect(ended[0]!.args.endedAt).to.equal(positions[Number(ended[0]!.args.position) - 1]![2]);
      }
      expect(order).to.deep.equal([3n, 2n, 4n, 1n, 5n]);
      expect(await pool.totalWeight()).to.equal(0);
    });

    it("expires a position with the shortest lock period on time in a pool that offers no staking without a lock period", async () => {
      const { pool, alice } = await deployCOSPool([90n * DAY, 180n * DAY]);
      for (const term of [0, 1]) await stakeCOS(pool, alice, term, AMOUNT);
      await time.increaseTo(await pool.endOf(1));
      await pool.sync();
      expect((await pool.earningPeriodOf(1)).to).to.equal(await pool.endOf(1));
      expect(await pool.totalWeight()).to.equal((await pool.earningPeriodOf(2)).weight);
    });

    it("settles the position with the shorter lock period first if two expire in the same second", async () => {
      const { pool, alice, start } = await loadFixture(funded);
      await at(start + 100n);
      await stakeCOS(pool, alice, HALF, AMOUNT);
      await at(start + 100n + 90n * DAY);
      await stakeCOS(pool, alice, QUARTER, AMOUNT);
      await time.increaseTo(start + 100n + 180n * DAY);
      await pool.poke(1);
      expect((await pool.earningPeriodOf(2)).to).to.equal(start + 100n + 180n * DAY);
      expect((await pool.earningPeriodOf(1)).to).to.equal(0);
      await pool.sync();
      expect((await pool.earningPeriodOf(1)).to).to.equal(start + 100n + 180n * DAY);
    });

    it("settles up to 100 expired positions in one call to sync, and reverts with PokeFirst if more are waiting to be settled", async () => {
      const { pool, alice, bob } = await loadFixture(funded);
      for (let index = 0; index < 101; index++) {
        await stakeCOS(pool, alice, 1 + (index % 2), MINIMUM);
      }
      await time.increase(200n * DAY);
      await expect(pool.sync()).to.be.revertedWithCustomError(pool, "PokeFirst");
      await expect(pool.connect(alice).withdraw(1, NOBODY)).to.not.be.reverted;
      await pool.connect(bob).poke(1);
      const sent = await pool.sync();
      expect((await mined(sent)).gasUsed).to.be.at.most(16_777_216);
      expect(await pool.totalWeight()).to.equal(0);
    });
  });

  describe("claim", () => {
    it("reverts with NotEnded for a position without a lock period until its owner ends it with leave, and then pays the reward", async () => {
      const { pool, cos, alice, position, from } = await loadFixture(openEnded);
      await at(from + 999n * DAY);
      await expect(pool.connect(alice).claim(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "NotEnded")
        .withArgs(from + 999n * DAY, FOREVER);
      const left = from + 999n * DAY + 1n;
      await at(left);
      await pool.connect(alice).leave(position);
      await pool.connect(alice).claim(position, NOBODY);
      expect(await cos.balanceOf(NOBODY)).to.be.closeTo(RATE * (left - from), 2n);
    });
  });

  describe("leave, which ends a flexible position (one without a lock period)", () => {
    it("reverts with UnknownPosition for an unknown position, and with NotPositionOwner for any caller but the owner", async () => {
      const { pool, alice, bob, position } = await loadFixture(openEnded);
      await expect(pool.leave(9)).to.be.revertedWithCustomError(pool, "UnknownPosition").withArgs(9);
      await expect(pool.connect(bob).leave(position))
        .to.be.revertedWithCustomError(pool, "NotPositionOwner")
        .withArgs(await bob.getAddress(), await alice.getAddress());
    });

    it("reverts with NoEarlyExit for a position with a lock period", async () => {
      const { pool, alice, position, end } = await loadFixture(staked);
      await expect(pool.connect(alice).leave(position))
        .to.be.revertedWithCustomError(pool, "NoEarlyExit")
        .withArgs(position, end);
    });

    it("stops a flexible position's rewards immediately, starts the cooldown, and reverts with AlreadyLeft on a second call", async () => {
      const { pool, alice, bob, position, from } = await loadFixture(openEnded);
      await stakeCOS(pool, bob, OPEN, AMOUNT);
      await at(from + DAY);
      const left = await pool.connect(alice).leave(position);
      await expect(left)
        .to.emit(pool, "CooldownStarted")
        .withArgs(position, from + DAY + COOLDOWN);
      expect(await pool.totalWeight()).to.equal(AMOUNT);
      expect((await pool.earningPeriodOf(position)).to).to.equal(from + DAY);
      expect(await pool.poke.staticCall(0), "nothing waits in a queue").to.equal(true);
      const reward = await pool.rewardOf(position);
      await time.increase(DAY);
      await pool.sync();
      expect(await pool.rewardOf(position)).to.equal(reward);
      await expect(pool.connect(alice).leave(position))
        .to.be.revertedWithCustomError(pool, "AlreadyLeft")
        .withArgs(position, from + DAY);
    });
  });

  describe("withdraw", () => {
    it("reverts for an unknown position, a caller other than the owner, or a zero receiver address", async () => {
      const { pool, alice, bob, position, end } = await loadFixture(staked);
      await expect(pool.withdraw(9, NOBODY)).to.be.revertedWithCustomError(pool, "UnknownPosition").withArgs(9);
      await expect(pool.principalOf(9)).to.be.revertedWithCustomError(pool, "UnknownPosition").withArgs(9);
      await at(end);
      await expect(pool.connect(bob).withdraw(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "NotPositionOwner")
        .withArgs(await bob.getAddress(), await alice.getAddress());
      await expect(pool.connect(alice).withdraw(position, ZeroAddress)).to.be.revertedWithCustomError(
        pool,
        "ZeroReceiver",
      );
    });

    it("reverts with PledgeLocked until the lock period ends, then returns the stake once, even with the reward unclaimed", async () => {
      const { pool, cos, alice, bob, position, from, end } = await loadFixture(staked);
      await stakeCOS(pool, bob, TWO_YEARS, AMOUNT);
      await at(end - 1n);
      await expect(pool.connect(alice).withdraw(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "PledgeLocked")
        .withArgs(end - 1n, end);
      await at(end);
      const withdrawal = await pool.connect(alice).withdraw(position, NOBODY);
      await expect(withdrawal).to.emit(pool, "PledgeWithdrawn").withArgs(position, NOBODY, AMOUNT);
      await expect(withdrawal).to.changeTokenBalances(cos, [pool, NOBODY], [-AMOUNT, AMOUNT]);
      expect(await pool.totalStaked()).to.equal(AMOUNT);
      expect(await pool.stakedOf(alice)).to.equal(0);
      await expect(pool.connect(alice).withdraw(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "AlreadyWithdrawn")
        .withArgs(position);
      // Its span, which had not been ended yet, ends at the right time.
      await pool.connect(alice).claim(position, NOBODY);
      expect((await pool.earningPeriodOf(position)).to).to.equal(end);
      expect((await pool.earningPeriodOf(position)).from).to.equal(from);
    });

    it("reverts with PledgeLocked for a position without a lock period until its exit cooldown ends, then returns the stake", async () => {
      const { pool, cos, alice, position } = await loadFixture(openEnded);
      const before = await now();
      await at(before + 10n);
      await expect(pool.connect(alice).withdraw(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "PledgeLocked")
        .withArgs(before + 10n, FOREVER);
      await pool.connect(alice).leave(position);
      const free = (await now()) + COOLDOWN;
      expect(await pool.withdrawableAt(position)).to.equal(free);
      await at(free - 1n);
      await expect(pool.connect(alice).withdraw(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "PledgeLocked")
        .withArgs(free - 1n, free);
      await at(free);
      await expect(pool.connect(alice).withdraw(position, NOBODY)).to.changeTokenBalance(cos, NOBODY, AMOUNT);
    });

    it("returns the stake even if the pool has no rewards left [STAKE-7]", async () => {
      const fixture = await loadFixture(deployCOSPool);
      const { pool, cos, alice } = fixture;
      const position = await stakeCOS(pool, alice, QUARTER, AMOUNT);
      await time.increase(90n * DAY);
      await expect(pool.connect(alice).withdraw(position, NOBODY)).to.changeTokenBalance(cos, NOBODY, AMOUNT);
      expect(await cos.balanceOf(pool)).to.equal(0);
    });
  });

  describe("voting power", () => {
    it("goes to a delegate that the staker chose before staking", async () => {
      const { pool, alice, carol } = await loadFixture(funded);
      await pool.connect(alice).delegate(carol);
      await stakeCOS(pool, alice, QUARTER, AMOUNT);
      expect(await pool.getVotes(carol)).to.equal(AMOUNT);
      expect(await pool.getVotes(alice)).to.equal(0);
    });

    it("defaults to the staker if no delegate is set or the delegate is the zero address", async () => {
      const { pool, alice, bob } = await loadFixture(funded);
      await expect(pool.connect(alice).pledge(QUARTER, AMOUNT, 0))
        .to.emit(pool, "DelegateChanged")
        .withArgs(alice, ZeroAddress, alice);
      expect(await pool.getVotes(alice)).to.equal(AMOUNT);
      await pool.connect(alice).delegate(bob);
      await pool.connect(alice).delegate(ZeroAddress);
      expect(await pool.delegates(alice)).to.equal(alice);
      expect([await pool.getVotes(alice), await pool.getVotes(bob)]).to.deep.equal([AMOUNT, 0n]);
    });

    it("is removed once, when the staker ends a position with leave, and is not restored by changing the delegate [STAKE-10]", async () => {
      const { pool, alice, bob, position } = await loadFixture(openEnded);
      await stakeCOS(pool, alice, TWO_YEARS, MINIMUM);
      await pool.connect(alice).leave(position);
      const left = await now();
      await pool.connect(alice).delegate(bob);
      expect(await pool.getPastVotes(alice, left - 1n)).to.equal(AMOUNT + MINIMUM);
      expect(await pool.getPastVotes(alice, left)).to.equal(MINIMUM);
      expect(await pool.getPastTotalSupply(left)).to.equal(MINIMUM);
      expect(await pool.stakedOf(alice)).to.equal(AMOUNT + MINIMUM);
      await time.increase(COOLDOWN);
      await pool.connect(alice).withdraw(position, alice);
      expect([await pool.getVotes(alice), await pool.getVotes(bob)]).to.deep.equal([0n, MINIMUM]);
    });

    for (const first of ["sync", "withdraw"] as const) {
      it(`is removed exactly once for an expired position when both sync (pool update) and withdraw are called, with ${first} first`, async () => {
        const { pool, alice, bob, position, end } = await loadFixture(staked);
        await stakeCOS(pool, alice, TWO_YEARS, MINIMUM);
        const calls = [() => pool.connect(bob).sync(), () => pool.connect(alice).withdraw(position, alice)];
        await at(end);
        for (const call of first === "sync" ? calls : calls.reverse()) {
          await call();
          expect(await pool.getVotes(alice)).to.equal(MINIMUM);
        }
        expect(await pool.getPastTotalSupply(end - 1n)).to.equal(AMOUNT + MINIMUM);
        expect(await pool.getPastTotalSupply(end)).to.equal(MINIMUM);
      });
    }

    it("is checkpointed by timestamp", async () => {
      const { pool } = await loadFixture(funded);
      expect(await pool.CLOCK_MODE()).to.equal("mode=timestamp");
      expect(await pool.clock()).to.equal(await now());
    });
  });

  it("increases its reward-per-weight accumulator (integral) by the elapsed seconds divided by the total stake weight, up to rounding", async () => {
    const { pool, position, from } = await loadFixture(staked);
    await at(from + LOCK / 100n);
    await pool.sync();
    const { weight } = await pool.earningPeriodOf(position);
    const exact = (SCALE * (LOCK / 100n)) / weight;
    // Rounded down at each week's start too: there are one or two in 7.3 days.
    expect(await pool.integral()).to.be.at.most(exact);
    expect(await pool.integral()).to.be.at.least(exact - 2n);
  });
});
