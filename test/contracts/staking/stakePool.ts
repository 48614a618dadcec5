import { loadFixture, mine, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers, network } from "hardhat";
import { MaxUint256, ZeroAddress, parseEther, type Signer } from "ethers";
import { mined } from "../../../sdk/chain/mined";
import type { COSStaking, NodeStaking } from "../../../typechain-types";
import {
  ACC,
  DAY,
  FOREVER,
  LOCK,
  RATE,
  SCALE,
  WEEK,
  asVault,
  at,
  fund,
  now,
  stream,
  type PoolFixture,
} from "../../support/contracts/staking";

const NOBODY = "0x000000000000000000000000000000000000dEaD";

type Pool = NodeStaking | COSStaking;

/** A kind of pool with identical stakes: of one weight, for `LOCK`. */
export interface PoolSubject<Kind extends Pool> {
  /** Deploys a pool without stakes and funding, for up to 102 stakes. `cos` replaces the fixture's token. */
  deploy(cos?: string): Promise<PoolFixture & { readonly pool: Kind }>;
  /** Deploys with valid parameters. */
  construct(cos: string, ecosystem: string): Promise<unknown>;
  /** Stakes and returns the position. */
  stake(pool: Kind, owner: Signer): Promise<bigint>;
  readonly weight: bigint;
}

/** Tests of `StakePool` for any kind of stake: the stream, its division, the queue of endings, the weeks. */
export function shouldBehaveLikeStakePool<Kind extends Pool>(subject: PoolSubject<Kind>): void {
  const { construct, stake, weight } = subject;
  const deploy = (cos?: string) => subject.deploy(cos);

  /** A pool without stakes; 1 COS a second streams. */
  async function funded() {
    const fixture = await loadFixture(deploy);
    return { ...fixture, start: await stream(fixture, fixture.pool) };
  }

  /** A stake of Alice at `from`. */
  async function staked() {
    const fixture = await loadFixture(funded);
    const position = await stake(fixture.pool, fixture.alice);
    const from = await now();
    return { ...fixture, position, from, end: from + LOCK };
  }

  describe("constructor", () => {
    it("reverts for a token or vault that is not a contract", async () => {
      const { cos, vault, pool } = await loadFixture(deploy);
      for (const [token, ecosystem] of [
        [NOBODY, await vault.getAddress()],
        [await cos.getAddress(), NOBODY],
      ] as const) {
        await expect(construct(token, ecosystem)).to.be.revertedWithCustomError(pool, "NotAContract").withArgs(NOBODY);
      }
    });
  });

  describe("fund", () => {
    it("reverts for anybody but the ecosystem vault, the administrator included", async () => {
      const { pool, admin, vault } = await loadFixture(deploy);
      await expect(pool.connect(admin).fund(1, FOREVER))
        .to.be.revertedWithCustomError(pool, "NotEcosystem")
        .withArgs(await admin.getAddress(), await vault.getAddress());
    });

    it("reverts with EmissionEndFalls if the new end of rewards is earlier than the current one", async () => {
      const fixture = await loadFixture(funded);
      const end = await fixture.pool.emissionEnd();
      await expect(fund(fixture, fixture.pool, RATE, end - 1n))
        .to.be.revertedWithCustomError(fixture.pool, "EmissionEndFalls")
        .withArgs(end - 1n, end);
    });

    it("reverts with EmissionEndPassed if the end of rewards is not in the future", async () => {
      const fixture = await loadFixture(deploy);
      const next = (await now()) + 100n;
      await at(next);
      await expect(fund(fixture, fixture.pool, RATE, next))
        .to.be.revertedWithCustomError(fixture.pool, "EmissionEndPassed")
        .withArgs(next, next);
    });

    it("reverts with FundingAboveLimit for an amount that would overflow the reward accumulators", async () => {
      const hostile = await ethers.deployContract("HostileERC20Mock");
      const fixture = await deploy(await hostile.getAddress());
      const max = ((1n << 128n) - 1n) / 10n ** 9n;
      await hostile.mint(fixture.vault, max + 1n);
      await asVault(fixture, async (vault) => {
        await hostile.connect(vault).approve(fixture.pool, MaxUint256);
        const pool = fixture.pool.connect(vault);
        const end = (await now()) + 1_000n * DAY;
        await expect(pool.fund(max + 1n, end))
          .to.be.revertedWithCustomError(pool, "FundingAboveLimit")
          .withArgs(max + 1n, max);
        await pool.fund(max, end);
        expect(await pool.funded()).to.equal(max);
      });
    });

    it("reverts with RateTooLow if the funding would lower the reward rate, and accepts one that keeps it", async () => {
      const fixture = await loadFixture(funded);
      const { pool, start } = fixture;
      const end = await pool.emissionEnd();
      const later = start + 100n * DAY;
      await stake(pool, fixture.alice);
      await at(later);
      // The undistributed amount does not count. One wei less than needed for another day of 1 COS a second is too little.
      const undistributed = await pool.undistributed();
      const keeping = RATE * DAY;
      expect(undistributed).to.be.above(0);
      await expect(fund(fixture, pool, keeping - 1n, end + DAY))
        .to.be.revertedWithCustomError(pool, "RateTooLow")
        .withArgs(RATE - 1n, RATE);
      await at(later + 1n);
      await fund(fixture, pool, keeping, end + DAY);
      expect(await pool.rewardRate()).to.equal(RATE);
      expect(await pool.undistributed()).to.equal(undistributed);
      expect(await pool.emissionEnd()).to.equal(end + DAY);
    });

    it("reverts with RateTooLow for a reward rate below one wei per second", async () => {
      const fixture = await loadFixture(deploy);
      const next = (await now()) + 100n;
      await at(next);
      await expect(fund(fixture, fixture.pool, DAY - 1n, next + DAY))
        .to.be.revertedWithCustomError(fixture.pool, "RateTooLow")
        .withArgs(0, 1);
    });

    it("accepts and pays a reward rate of exactly one wei per second", async () => {
      const fixture = await loadFixture(deploy);
      await stake(fixture.pool, fixture.alice);
      await fund(fixture, fixture.pool, DAY, (await now()) + DAY);
      expect(await fixture.pool.paidRate()).to.equal(1);
    });

    it("accepts a lower reward rate once the previous funding has run out", async () => {
      const fixture = await loadFixture(deploy);
      const { pool } = fixture;
      await stake(pool, fixture.alice);
      const start = await stream(fixture, pool, DAY);
      await at(start + 2n * DAY);
      await fund(fixture, pool, 2n * DAY, start + 3n * DAY);
      expect(await pool.rewardRate()).to.equal(2);
      expect(await pool.emitted()).to.equal(DAY * RATE);
    });

    it("counts the remainder of dividing the amount by the duration as undistributed", async () => {
      const fixture = await loadFixture(deploy);
      const { pool } = fixture;
      const next = (await now()) + 100n;
      await at(next);
      await expect(fund(fixture, pool, 7n * DAY + 5n, next + DAY))
        .to.emit(pool, "Funded")
        .withArgs(7n * DAY + 5n, 7, next + DAY, 5);
      await at(next + 1n);
      await fund(fixture, pool, 5n * (DAY - 1n) + 3n, next + DAY);
      expect(await pool.rewardRate()).to.equal(12);
      // Both remainders, and a second that streamed without stakers.
      expect(await pool.undistributed()).to.equal(5 + 3 + 7);
    });

    it("counts only the amount received from a fee-on-transfer token", async () => {
      const hostile = await ethers.deployContract("HostileERC20Mock");
      const fixture = await deploy(await hostile.getAddress());
      await hostile.mint(fixture.vault, parseEther("1000"));
      await hostile.setFee(1_000);
      await asVault(fixture, async (vault) => {
        await hostile.connect(vault).approve(fixture.pool, MaxUint256);
        await fixture.pool.connect(vault).fund(parseEther("1000"), (await now()) + DAY);
      });
      expect(await fixture.pool.funded()).to.equal(parseEther("900"));
      expect(await hostile.balanceOf(fixture.pool)).to.equal(parseEther("900"));
    });

    it("blocks the token from reentering claim, fund or sweepUndistributed", async () => {
      const hostile = await ethers.deployContract("HostileERC20Mock");
      const fixture = await deploy(await hostile.getAddress());
      const { pool } = fixture;
      await hostile.mint(fixture.vault, parseEther("1000"));
      for (const reaction of [
        pool.interface.encodeFunctionData("claim", [1, NOBODY]),
        pool.interface.encodeFunctionData("fund", [1, FOREVER]),
        pool.interface.encodeFunctionData("sweepUndistributed"),
      ]) {
        await hostile.setReaction(pool, reaction);
        await asVault(fixture, async (vault) => {
          await hostile.connect(vault).approve(pool, MaxUint256);
          await pool.connect(vault).fund(parseEther("100"), (await now()) + DAY);
        });
        expect(await hostile.reacted()).to.equal(false);
        expect(pool.interface.parseError(await hostile.returnData())?.name).to.equal("ReentrancyGuardReentrantCall");
      }
    });
  });

  describe("reward emission", () => {
    it("counts rewards as undistributed while nobody is staked", async () => {
      const { pool, alice, start } = await loadFixture(funded);
      await at(start + 500n);
      const position = await stake(pool, alice);
      expect(await pool.undistributed()).to.equal(500n * RATE);
      expect(await pool.emitted()).to.equal(0);
      await at(start + 800n);
      await pool.sync();
      expect(await pool.rewardOf(position)).to.equal(300n * RATE);
      expect(await pool.emitted()).to.equal(300n * RATE);
      expect(await pool.undistributed()).to.equal(500n * RATE);
    });

    it("stops at emissionEnd, and leaves everything earned until then claimable", async () => {
      const fixture = await loadFixture(deploy);
      const { pool, alice } = fixture;
      const start = await stream(fixture, pool, 100n * DAY);
      await at(start + DAY);
      const position = await stake(pool, alice);
      const end = (await now()) + LOCK;
      await at(start + 100n * DAY);
      await pool.sync();
      expect(await pool.rewardRate()).to.equal(0);
      expect(await pool.emitted()).to.equal(99n * DAY * RATE);
      await at(end);
      await expect(pool.connect(alice).claim(position, NOBODY)).to.changeTokenBalance(
        fixture.cos,
        NOBODY,
        99n * DAY * RATE,
      );
    });

    it("pays a position its stake weight's share of the rewards emitted while it was staked, up to rounding", async () => {
      const { pool, alice, bob, position, from } = await loadFixture(staked);
      await at(from + 1_000n);
      await stake(pool, bob);
      await at(from + 5_000n);
      await pool.sync();
      const period = await pool.earningPeriodOf(position);
      const share = (RATE * period.weight * ((await pool.integral()) - period.integralFrom)) / SCALE;
      // Each of the two steps loses less than one unit of either accumulator.
      const lost = (2n * period.weight) / ACC + (2n * RATE * period.weight) / SCALE;
      expect(await pool.rewardOf(position)).to.be.closeTo(share, 1n + lost);
      expect(await pool.connect(alice).rewardOf(position)).to.equal(RATE * 3_000n);
    });
  });

  describe("sweepUndistributed", () => {
    it("reverts with NothingToSweep if no rewards are undistributed", async () => {
      const { pool } = await loadFixture(deploy);
      await expect(pool.sweepUndistributed()).to.be.revertedWithCustomError(pool, "NothingToSweep");
    });

    it("lets anyone return unearned rewards to the ecosystem vault, without changing the reward rate", async () => {
      const { pool, cos, vault, bob, start } = await loadFixture(funded);
      await at(start + 500n);
      const sent = await pool.connect(bob).sweepUndistributed();
      await expect(sent)
        .to.emit(pool, "UndistributedSwept")
        .withArgs(500n * RATE);
      await expect(sent).to.changeTokenBalances(cos, [pool, vault], [-500n * RATE, 500n * RATE]);
      expect([await pool.undistributed(), await pool.emitted(), await pool.rewardRate()]).to.deep.equal([0n, 0n, RATE]);
      expect(await pool.funded()).to.equal(await cos.balanceOf(pool));
    });
  });

  describe("sync and poke, which settle expired staking positions", () => {
    async function hundred() {
      const fixture = await loadFixture(deploy);
      await stream(fixture, fixture.pool);
      const from = (await now()) + 10n;
      for (let index = 0n; index < 101n; index++) {
        await at(from + index);
        await stake(fixture.pool, fixture.alice);
      }
      return { ...fixture, from };
    }

    it("settle 100 expired positions in one call, each at its own end time, within BSC's transaction gas limit", async () => {
      const { pool, from } = await loadFixture(hundred);
      await at(from + LOCK + 99n + 1_000_000n);
      await expect(pool.sync()).to.be.revertedWithCustomError(pool, "PokeFirst").withArgs(101, 100);
      await at(from + LOCK + 99n + 1_000_001n);
      await pool.poke(1);
      const sent = await pool.sync();
      expect((await mined(sent)).gasUsed).to.be.at.most(16_777_216);
      for (let index = 0n; index < 101n; index += 10n) {
        expect((await pool.earningPeriodOf(index + 1n)).to).to.equal(from + LOCK + index);
      }
      expect(await pool.totalWeight()).to.equal(0);
      // Everything that streamed after the first second was paid to stakers, until the last one ended.
      let sum = 0n;
      for (let position = 1n; position <= 101n; position++) sum += await pool.rewardOf(position);
      const emitted = await pool.emitted();
      expect(emitted).to.equal((LOCK + 100n) * RATE);
      expect(sum).to.be.at.most(emitted);
      expect(sum).to.be.at.least(emitted - 202n);
    });

    it("must run first if over 100 expired positions are unsettled, or fund reverts with PokeFirst", async () => {
      const fixture = await loadFixture(hundred);
      await time.increase(LOCK);
      await expect(fund(fixture, fixture.pool, RATE * DAY, FOREVER))
        .to.be.revertedWithCustomError(fixture.pool, "PokeFirst")
        .withArgs(101, 100);
    });

    it("are not needed to withdraw a stake, even if over 100 expired positions are unsettled", async () => {
      const { pool, alice, from } = await loadFixture(hundred);
      await time.increaseTo(from + LOCK + 200n);
      await expect(pool.connect(alice).claim(1, NOBODY)).to.be.revertedWithCustomError(pool, "PokeFirst");
      for (const position of [1, 101]) {
        await pool.connect(alice).withdraw(position, NOBODY);
        expect(await pool.principalOf(position)).to.equal(0);
      }
      await pool.poke(200);
      expect(await pool.totalWeight()).to.equal(0);
      await pool.connect(alice).claim(1, NOBODY);
    });

    it("bring the reward accounting up to the last settled position's end, or up to now if no expired position remains", async () => {
      const { pool, from } = await loadFixture(hundred);
      await time.increaseTo(from + LOCK + 1_000n);
      expect(await pool.poke.staticCall(2)).to.equal(false);
      await pool.poke(2);
      expect(await pool.syncedAt()).to.equal(from + LOCK + 1n);
      expect(await pool.poke.staticCall(99)).to.equal(true);
      await pool.poke(0);
      expect(await pool.syncedAt()).to.equal(from + LOCK + 1n);
      await pool.poke(99);
      expect(await pool.syncedAt()).to.equal(await now());
    });

    it("do not count rewards twice if sync is called twice in one block", async () => {
      const { pool } = await loadFixture(staked);
      await pool.sync();
      const before = [await pool.integral(), await pool.emitted(), await pool.syncedAt()];
      await network.provider.send("evm_setAutomine", [false]);
      await pool.sync();
      const second = await pool.sync();
      await mine();
      await network.provider.send("evm_setAutomine", [true]);
      expect((await ethers.provider.getTransactionReceipt(second.hash))?.status).to.equal(1);
      const elapsed = (await pool.syncedAt()) - before[2]!;
      expect((await pool.emitted()) - before[1]!).to.equal(elapsed * RATE);
      expect((await pool.integral()) - before[0]!).to.equal((SCALE * elapsed) / weight);
    });
  });

  describe("claim", () => {
    it("reverts for an unknown position", async () => {
      const { pool, alice } = await loadFixture(staked);
      for (const position of [0, 2]) {
        await expect(pool.connect(alice).claim(position, NOBODY))
          .to.be.revertedWithCustomError(pool, "UnknownPosition")
          .withArgs(position);
        await expect(pool.earningPeriodOf(position)).to.be.revertedWithCustomError(pool, "UnknownPosition");
      }
    });

    it("reverts with NotPositionOwner for any caller but the position's owner", async () => {
      const { pool, alice, bob, position, end } = await loadFixture(staked);
      await at(end);
      await expect(pool.connect(bob).claim(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "NotPositionOwner")
        .withArgs(await bob.getAddress(), await alice.getAddress());
    });

    it("reverts with ZeroReceiver if the receiver is the zero address", async () => {
      const { pool, alice, position, end } = await loadFixture(staked);
      await at(end);
      await expect(pool.connect(alice).claim(position, ZeroAddress)).to.be.revertedWithCustomError(
        pool,
        "ZeroReceiver",
      );
    });

    it("reverts with NotEnded one second before the lock period ends, and pays the reward when it ends", async () => {
      const { pool, cos, alice, position, from, end } = await loadFixture(staked);
      await at(end - 1n);
      await expect(pool.connect(alice).claim(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "NotEnded")
        .withArgs(end - 1n, end);
      await at(end);
      const claim = await pool.connect(alice).claim(position, NOBODY);
      const reward = RATE * (end - from);
      await expect(claim).to.emit(pool, "EarningPeriodEnded").withArgs(position, end, reward);
      await expect(claim).to.emit(pool, "RewardClaimed").withArgs(position, NOBODY, reward);
      expect(await cos.balanceOf(NOBODY)).to.equal(reward);
      expect(await pool.paid()).to.equal(reward);
      expect(await pool.rewardOf(position)).to.equal(0);
    });

    it("pays no reward for the time after the lock period, however late the claim is", async () => {
      const { pool, cos, alice, position, from, end } = await loadFixture(staked);
      await at(end + 100n * DAY);
      await pool.connect(alice).claim(position, NOBODY);
      expect(await cos.balanceOf(NOBODY)).to.equal(RATE * (end - from));
    });

    it("reverts with NothingToClaim on a second claim, or if the position earned nothing", async () => {
      const { pool, alice, position, end } = await loadFixture(staked);
      await at(end);
      await pool.connect(alice).claim(position, NOBODY);
      await expect(pool.connect(alice).claim(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "NothingToClaim")
        .withArgs(position);
      const dry = await deploy();
      await stake(dry.pool, dry.alice);
      await time.increase(LOCK);
      await expect(dry.pool.connect(dry.alice).claim(1, NOBODY))
        .to.be.revertedWithCustomError(dry.pool, "NothingToClaim")
        .withArgs(1);
    });

    it("does not settle other expired positions if the claimed position is already settled", async () => {
      const fixture = await loadFixture(deploy);
      const { pool, alice, bob } = fixture;
      await stream(fixture, fixture.pool);
      await stake(pool, alice);
      const end = (await now()) + LOCK;
      for (let index = 0; index < 101; index++) await stake(pool, bob);
      await at(end);
      await pool.sync();
      await time.increase(DAY);
      await pool.connect(alice).claim(1, NOBODY);
      expect(await pool.syncedAt()).to.equal(end);
    });
  });

  describe("integralAt and idleAt, which record the pool's reward accounting at the start of each week", () => {
    /** Bounds the search for a week: Hardhat runs out of memory if it traces an endless loop with a block's gas. */
    const CHEAP = { gasLimit: 100_000 };

    async function atWeek() {
      const fixture = await loadFixture(deploy);
      const week = (await now()) / WEEK + 1n;
      return { ...fixture, week, start: week * WEEK };
    }

    const integralOver = (seconds: bigint, positions: bigint): bigint => (SCALE * seconds) / (positions * weight);

    it("revert with WeekNotReached for a week that began after the last sync", async () => {
      const { pool, week, start } = await loadFixture(atWeek);
      await at(start + WEEK - 1n);
      await pool.sync();
      await expect(pool.integralAt(week + 1n, CHEAP))
        .to.be.revertedWithCustomError(pool, "WeekNotReached")
        .withArgs(week + 1n, week);
      await expect(pool.idleAt(week + 1n, CHEAP)).to.be.revertedWithCustomError(pool, "WeekNotReached");
      expect(await pool.integralAt(week, CHEAP)).to.equal(0);
      await at(start + WEEK);
      await pool.sync();
      expect((await pool.idleAt(week + 1n, CHEAP)) - (await pool.idleAt(week, CHEAP))).to.equal(WEEK);
    });

    it("return zero for weeks before the pool was deployed", async () => {
      const { pool, week } = await loadFixture(atWeek);
      expect(await pool.integralAt(week - 1n, CHEAP)).to.equal(0);
      expect(await pool.idleAt(week - 1n, CHEAP)).to.equal(0);
      await time.increase(2n * WEEK);
      await pool.sync();
      expect(await pool.idleAt(week - 1n, CHEAP)).to.equal(0);
      expect(await pool.integralAt(week - 1n, CHEAP)).to.equal(0);
      expect(await pool.idleAt(0, CHEAP)).to.equal(0);
    });

    it("count seconds without stakers in idleAt, and seconds per unit of stake weight in integralAt", async () => {
      const { pool, alice, week, start } = await loadFixture(atWeek);
      const created = (await ethers.provider.getBlock((await mined(pool.deploymentTransaction()!)).blockNumber))!;
      await at(start + 1_000n);
      await stake(pool, alice);
      expect(await pool.idleAt(week, CHEAP)).to.equal(start - BigInt(created.timestamp));
      await at(start + WEEK + 5n);
      await pool.sync();
      expect((await pool.idleAt(week + 1n, CHEAP)) - (await pool.idleAt(week, CHEAP))).to.equal(1_000);
      expect(await pool.integralAt(week, CHEAP)).to.equal(0);
      expect(await pool.integralAt(week + 1n, CHEAP)).to.equal(integralOver(WEEK - 1_000n, 1n));
      expect(await pool.integral()).to.be.closeTo(integralOver(WEEK - 995n, 1n), 1n);
    });

    it("return the correct value for the start of every week, even after years without a sync", async () => {
      const { pool, alice, bob, week, start } = await loadFixture(atWeek);
      await at(start + 1_000n);
      await stake(pool, alice);
      await at(start + 3n * WEEK + 1_000n);
      await stake(pool, bob);
      await at(start + 3n * WEEK + 2_000n);
      await stake(pool, bob);
      await at(start + 300n * WEEK);
      await pool.sync();
      const endOfFirst = start + 1_000n + LOCK;
      const endOfAll = endOfFirst + 3n * WEEK + 1_000n;
      // The integral computed from the stakes' times, period by period of constant weight.
      const expected = (time: bigint): bigint => {
        const within = (from: bigint, to: bigint): bigint => (time <= from ? 0n : (time < to ? time : to) - from);
        const secondFrom = start + 3n * WEEK + 1_000n;
        const weighted: readonly (readonly [bigint, bigint, bigint])[] = [
          [start + 1_000n, secondFrom, 1n],
          [secondFrom, secondFrom + 1_000n, 2n],
          [secondFrom + 1_000n, endOfFirst, 3n],
          [endOfFirst, endOfFirst + 3n * WEEK, 2n],
          [endOfFirst + 3n * WEEK, endOfAll, 1n],
        ];
        return weighted.reduce((total, [from, to, positions]) => total + integralOver(within(from, to), positions), 0n);
      };
      let previous = 0n;
      for (let index = 0n; index <= 300n; index++) {
        const value = await pool.integralAt(week + index, CHEAP);
        // At most one unit is lost at each week's start, besides the steps.
        expect(value, `week ${index}`).to.be.closeTo(expected(start + index * WEEK), 10n + index);
        expect(value).to.be.at.least(previous);
        previous = value;
      }
      const idleAfter = (await pool.idleAt(week + 300n, CHEAP)) - (await pool.idleAt(week, CHEAP));
      expect(idleAfter).to.equal(300n * WEEK - (endOfAll - start - 1_000n));
      expect(await pool.integralAt(week + 300n, CHEAP)).to.equal(await pool.integral());
    });

    it("never attribute more than one week of seconds to a week, regardless of when sync is called", async () => {
      const { pool, alice, week, start } = await loadFixture(atWeek);
      await at(start - 1n);
      for (let count = 0n; count < 7n; count++) await stake(pool, alice);
      for (const seconds of [13n, WEEK + 17n, 2n * WEEK + 4_000n, 5n * WEEK + 1n, 9n * WEEK + 3n, 30n * WEEK]) {
        await at(start + seconds);
        await pool.sync();
      }
      const total = await pool.totalWeight();
      for (let index = 1n; index < 30n; index++) {
        const shared =
          ((await pool.integralAt(week + index + 1n, CHEAP)) - (await pool.integralAt(week + index, CHEAP))) * total;
        expect(shared, `week ${index}`).to.be.at.most(SCALE * WEEK);
        expect(shared, `week ${index}`).to.be.at.least(SCALE * WEEK - 3n * total);
      }
    });

    it("interpolate the correct value for weeks between irregularly spaced syncs", async () => {
      const { pool, alice, week, start } = await loadFixture(atWeek);
      await at(start - 100n);
      await stake(pool, alice);
      // Syncs leave gaps of 0, 1, 2, … weeks, then none: each week has one value, at any later time.
      let elapsed = 0n;
      for (const gap of [1n, 1n, 2n, 5n, 1n, 3n, 1n, 1n, 8n, 1n]) {
        elapsed += gap;
        await at(start + elapsed * WEEK + 1n);
        await pool.sync();
      }
      for (let index = 0n; index <= elapsed; index++) {
        const value = await pool.integralAt(week + index, CHEAP);
        expect(value, `week ${index}`).to.be.closeTo(integralOver(index * WEEK + 100n, 1n), 20n);
      }
    });
  });
}
