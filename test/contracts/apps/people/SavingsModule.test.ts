import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, getAddress, id, parseEther, toBeHex } from "ethers";
import { ethers } from "hardhat";
import { mined } from "../../../../sdk/chain/mined";
import { DAY, DELAY, IDLE, PER_DAY, deploySavings } from "../../../support/contracts/people";

const [NEW_OWNER, OTHER, SHOP] = ["heir", "other", "shop"].map((name) => getAddress(id(name).slice(0, 42))) as [
  string,
  string,
  string,
];
const SENTINEL = toBeHex(1, 20);
const HOUR = 3_600;
const MONTH = 30 * DAY;
const WINDOW = 14 * DAY;
const NOTICE = 7 * DAY;
const MIN_IDLE = 90 * DAY;
const RENT = { to: SHOP, value: parseEther("2"), data: "0x", tip: 7n };

/** Sends a transaction in a block of that time. */
const at = async <Sent>(timestamp: number, send: () => Promise<Sent>): Promise<Sent> => {
  await time.setNextBlockTimestamp(timestamp);
  return send();
};

/** The key has scheduled the rent as plan 1, and the removal of Bob as plan 2. */
async function planned() {
  const fixture = await loadFixture(deploySavings);
  const { key, safe, own, alice, bob } = fixture;
  const data = own.interface.encodeFunctionData("removeOwner", [alice.address, bob.address, 2]);
  const parting = { to: safe, value: 0n, data, tip: 0n };
  await key.schedule(safe, RENT, 0, 0, 1);
  const rentAt = (await time.latest()) + DELAY;
  await key.schedule(safe, parting, 0, 0, 1);
  const open = async (...ids: number[]) =>
    Promise.all(ids.map(async (txId) => (await key.scheduledTxOf(safe, txId)).runs > 0));
  return { ...fixture, parting, rentAt, partingAt: (await time.latest()) + MONTH, open };
}

/** The key is idle, and both partners have named its heir. */
async function agreed() {
  const fixture = await loadFixture(deploySavings);
  const { module, safe, bob, carol } = fixture;
  await time.increase(IDLE);
  for (const partner of [carol, bob]) await module.connect(partner).voteForRecovery(safe, NEW_OWNER);
  return { ...fixture, readyAt: (await time.latest()) + NOTICE };
}

describe("SavingsModule (Safe module)", () => {
  it("lets a Safe make one of its owners the spending (savings) key, and reverts if the delay or inactivity period is out of range", async () => {
    const { module, asSafe, safe, alice, bob, since } = await loadFixture(deploySavings);
    const joint = module.connect(asSafe);
    expect(await module.accountOf(safe)).to.deep.equal([alice.address, DELAY, IDLE, since, 0]);
    await expect(joint.configure(NEW_OWNER, 0, MIN_IDLE))
      .to.be.revertedWithCustomError(module, "NotSafeOwner")
      .withArgs(NEW_OWNER);
    await expect(joint.configure(bob, MONTH + 1, MIN_IDLE))
      .to.be.revertedWithCustomError(module, "DelayOutOfRange")
      .withArgs(MONTH + 1, MONTH);
    await expect(joint.configure(bob, 0, MIN_IDLE - 1))
      .to.be.revertedWithCustomError(module, "IdleTooShort")
      .withArgs(MIN_IDLE - 1, MIN_IDLE);
    await expect(joint.configure(bob, MONTH, MIN_IDLE))
      .to.emit(module, "SavingsConfigured")
      .withArgs(safe, bob, MONTH, MIN_IDLE);
    await module.connect(alice).setAllowance(ZeroAddress, 5n * PER_DAY);
    expect(await module.allowanceOf(safe, ZeroAddress)).to.deep.equal([PER_DAY, PER_DAY]);
  });

  it("lets only the owner chosen as savings key pay, schedule or reset the inactivity timer, and only while it is still an owner", async () => {
    const { module, key, safe, own, alice, bob } = await loadFixture(deploySavings);
    const acts = (by: typeof key) => [
      () => by.pay(safe, ZeroAddress, SHOP, 1),
      () => by.schedule(safe, RENT, 0, 0, 1),
      () => by.checkIn(safe),
    ];
    for (const act of acts(module.connect(bob))) {
      await expect(act()).to.be.revertedWithCustomError(module, "NotSavingsKey").withArgs(bob);
    }
    await own.getFunction("swapOwner")(SENTINEL, alice, NEW_OWNER);
    for (const act of [...acts(key), () => key.cancel(safe, 1), () => key.cancelAll(safe)]) {
      await expect(act()).to.be.revertedWithCustomError(module, "NotSafeOwner").withArgs(alice);
    }
  });

  describe("daily allowance", () => {
    it("pays immediately up to each token's daily allowance, and reverts with AllowanceExceeded for one wei more [SAVINGS-1]", async () => {
      const { module, key, safe, cos } = await loadFixture(deploySavings);
      const midnight = (Math.floor((await time.latest()) / DAY) + 2) * DAY;
      const paid = await at(midnight - DAY, () => key.pay(safe, ZeroAddress, SHOP, PER_DAY - 3n));
      await expect(paid)
        .to.emit(module, "AllowanceSpent")
        .withArgs(safe, ZeroAddress, SHOP, PER_DAY - 3n);
      await expect(paid).to.changeEtherBalance(SHOP, PER_DAY - 3n);
      await key.pay(safe, ZeroAddress, SHOP, 2);
      await expect(key.pay(safe, cos, SHOP, PER_DAY)).to.changeTokenBalance(cos, SHOP, PER_DAY);
      expect(await module.allowanceOf(safe, ZeroAddress)).to.deep.equal([PER_DAY, 1]);
      await expect(at(midnight - 1, () => key.pay(safe, ZeroAddress, SHOP, 2)))
        .to.be.revertedWithCustomError(module, "AllowanceExceeded")
        .withArgs(2, 1);
      await expect(at(midnight, () => key.pay(safe, ZeroAddress, SHOP, PER_DAY))).to.changeEtherBalance(SHOP, PER_DAY);
    });

    it("still counts the day's earlier payments after the allowance is changed", async () => {
      const { module, key, safe, asSafe } = await loadFixture(deploySavings);
      await at((Math.floor((await time.latest()) / DAY) + 1) * DAY, () => key.pay(safe, ZeroAddress, SHOP, 10));
      await expect(module.connect(asSafe).setAllowance(ZeroAddress, 4))
        .to.emit(module, "AllowanceSet")
        .withArgs(safe, ZeroAddress, 4);
      expect(await module.allowanceOf(safe, ZeroAddress)).to.deep.equal([4, 0]);
    });

    it("reverts with SafeCallFailed if the token transfer reverts or returns false", async () => {
      const { module, key, safe, asSafe } = await loadFixture(deploySavings);
      const token = await ethers.deployContract("NoReturnTokenMock");
      await expect(key.pay(safe, token, SHOP, 0)).to.be.revertedWithCustomError(module, "AllowanceExceeded");
      await module.connect(asSafe).setAllowance(token, 5);
      await key.pay(safe, token, SHOP, 1);
      for (const [returnData, reverts] of [
        [toBeHex(0, 32), false],
        ["0x1234", true],
      ] as const) {
        await token.setReturnData(returnData, reverts);
        await expect(key.pay(safe, token, SHOP, 1))
          .to.be.revertedWithCustomError(module, "SafeCallFailed")
          .withArgs(returnData);
      }
      await token.setReturnData(toBeHex(1, 32), false);
      await key.pay(safe, token, SHOP, 1);
    });
  });

  describe("delayed transactions that one designated owner (the savings key) schedules", () => {
    it("lets anyone execute a scheduled transaction and earn its tip, only once, only when it is due and only with the same call [SAVINGS-2]", async () => {
      const { module, safe, admin, rentAt } = await loadFixture(planned);
      const run = (call = RENT) => module.connect(admin).run(safe, 1, call);
      await expect(at(rentAt - 1, run))
        .to.be.revertedWithCustomError(module, "ScheduledTxNotDue")
        .withArgs(rentAt - 1, rentAt);
      await expect(at(rentAt, () => run({ ...RENT, tip: 8n })))
        .to.be.revertedWithCustomError(module, "WrongCall")
        .withArgs(1);
      const ran = await run();
      await expect(ran).to.emit(module, "ScheduledTxExecuted").withArgs(safe, 1, admin, rentAt, 0);
      await expect(ran).to.changeEtherBalances([SHOP, admin, safe], [RENT.value, 7, -RENT.value - 7n]);
      await expect(run()).to.be.revertedWithCustomError(module, "ScheduledTxNotOpen").withArgs(1);
    });

    it("expires a transaction 14 days after it is due", async () => {
      const { module, safe, rentAt } = await loadFixture(planned);
      await time.increaseTo(rentAt + WINDOW - 1);
      expect(await module.scheduledTxOf(safe, 1)).to.deep.equal([rentAt, 1]);
      await time.increaseTo(rentAt + WINDOW);
      expect(await module.scheduledTxOf(safe, 1)).to.deep.equal([0, 0]);
    });

    it("repeats a recurring transaction at fixed intervals from its start time, and skips executions that were missed", async () => {
      const { module, key, safe, alice, since } = await loadFixture(deploySavings);
      const first = since + 3 * DAY;
      expect(await key.schedule.staticCall(safe, RENT, first, MONTH, 5)).to.equal(1);
      await expect(key.schedule(safe, RENT, first, MONTH, 5))
        .to.emit(module, "TxScheduled")
        .withArgs(safe, 1, Object.values(RENT), first, MONTH, 5, false);
      const run = () => key.run(safe, 1, RENT);
      await expect(at(first, run))
        .to.emit(module, "ScheduledTxExecuted")
        .withArgs(safe, 1, alice, first + MONTH, 4);
      await expect(run()).to.be.revertedWithCustomError(module, "ScheduledTxNotDue");
      await expect(at(first + 3 * MONTH + WINDOW - 1, run))
        .to.emit(module, "ScheduledTxExecuted")
        .withArgs(safe, 1, alice, first + 4 * MONTH, 1);
      await expect(at(first + 4 * MONTH + WINDOW, run)).to.be.revertedWithCustomError(module, "ScheduledTxNotOpen");
    });

    it("reverts with InvalidRepetition for zero runs or an interval below one hour", async () => {
      const { module, key, safe } = await loadFixture(deploySavings);
      for (const [every, runs] of [
        [HOUR, 0],
        [HOUR - 1, 2],
      ] as const) {
        await expect(key.schedule(safe, RENT, 0, every, runs))
          .to.be.revertedWithCustomError(module, "InvalidRepetition")
          .withArgs(runs, every);
      }
      await expect(key.schedule(safe, RENT, 0, HOUR, 2)).to.emit(module, "TxScheduled");
    });

    it("delays a call to the Safe or the module by 30 days, and does not let it recur [SAVINGS-3]", async () => {
      const { module, key, safe, since } = await loadFixture(deploySavings);
      for (const [index, to] of [safe, await module.getAddress()].entries()) {
        const call = { ...RENT, to };
        const now = since + 100 * (index + 1);
        await expect(at(now, () => key.schedule(safe, call, now + DAY, 0, 1)))
          .to.emit(module, "TxScheduled")
          .withArgs(safe, index + 1, Object.values(call), now + MONTH, 0, 1, true);
        await expect(key.schedule(safe, call, 0, MONTH, 2)).to.be.revertedWithCustomError(module, "InvalidRepetition");
      }
    });

    it("keeps a transaction scheduled if its call fails", async () => {
      const { module, key, safe } = await loadFixture(deploySavings);
      const call = { ...RENT, value: parseEther("1000") };
      await key.schedule(safe, call, 0, 0, 1);
      await time.increase(DELAY);
      await expect(module.run(safe, 1, call)).to.be.revertedWithCustomError(module, "SafeCallFailed");
      expect((await module.scheduledTxOf(safe, 1)).runs).to.equal(1);
    });

    it("lets the savings key cancel any transaction, and the Safe's other owners any except calls to the Safe or the module [SAVINGS-3]", async () => {
      const { module, key, safe, admin, alice, bob, open } = await loadFixture(planned);
      const partner = module.connect(bob);
      await expect(module.connect(admin).cancel(safe, 1))
        .to.be.revertedWithCustomError(module, "NotSafeOwner")
        .withArgs(admin);
      await expect(partner.cancel(safe, 2)).to.be.revertedWithCustomError(module, "NotSavingsKey").withArgs(bob);
      await expect(partner.cancel(safe, 1)).to.emit(module, "ScheduledTxCancelled").withArgs(safe, 1, bob);
      await expect(key.cancel(safe, 1)).to.be.revertedWithCustomError(module, "ScheduledTxNotOpen").withArgs(1);
      expect(await open(1, 2)).to.deep.equal([false, true]);
      await expect(key.cancel(safe, 2)).to.emit(module, "ScheduledTxCancelled").withArgs(safe, 2, alice);
      expect(await open(2)).to.deep.equal([false]);
    });

    it("cancels every transaction if the savings key calls cancelAll, but keeps calls to the Safe itself if another owner does", async () => {
      const { module, key, safe, bob, open } = await loadFixture(planned);
      await key.schedule(safe, RENT, 0, 0, 1);
      await expect(module.connect(bob).cancelAll(safe)).to.emit(module, "AllScheduledTxsCancelled").withArgs(safe, bob);
      await key.schedule(safe, RENT, 0, 0, 1);
      expect(await open(1, 2, 3, 4)).to.deep.equal([false, true, false, true]);
      await key.cancelAll(safe);
      await key.schedule(safe, RENT, 0, 0, 1);
      expect(await open(2, 4, 5)).to.deep.equal([false, false, true]);
    });

    it("lets the savings key remove another owner from the Safe even if that owner calls cancelAll [SAVINGS-3]", async () => {
      const { module, key, safe, own, alice, bob, carol, parting, partingAt } = await loadFixture(planned);
      await module.connect(bob).cancelAll(safe);
      const ran = await at(partingAt, () => key.run(safe, 2, parting));
      const calls = (await mined(ran)).logs.filter(
        (log) => own.interface.parseLog(log)?.name === "SafeModuleTransaction",
      );
      expect(calls, "no call for a tip of 0").to.have.lengthOf(1);
      expect(await own.getFunction("getOwners")()).to.deep.equal([alice.address, carol.address]);
    });

    it("lets only the savings key execute a scheduled call to the Safe, and reverts if that call removes the key as an owner [SAVINGS-3]", async () => {
      const { module, key, safe, own, alice, bob, parting } = await loadFixture(planned);
      const swap = {
        ...parting,
        data: own.interface.encodeFunctionData("swapOwner", [SENTINEL, alice.address, NEW_OWNER]),
      };
      await key.schedule(safe, swap, 0, 0, 1);
      await time.increase(MONTH);
      await expect(module.connect(bob).run(safe, 2, parting))
        .to.be.revertedWithCustomError(module, "NotSavingsKey")
        .withArgs(bob);
      await expect(key.run(safe, 3, swap))
        .to.be.revertedWithCustomError(module, "NotSafeOwner")
        .withArgs(alice);
    });

    it("resets the inactivity timer only if the savings key itself executes the transaction", async () => {
      const { module, key, safe } = await loadFixture(deploySavings);
      await key.schedule(safe, RENT, 0, HOUR, 2);
      const scheduledAt = await time.latest();
      await at(scheduledAt + DAY, () => module.run(safe, 1, RENT));
      expect((await module.accountOf(safe)).activeAt).to.equal(scheduledAt);
      await at(scheduledAt + 2 * DAY, () => key.run(safe, 1, RENT));
      expect((await module.accountOf(safe)).activeAt).to.equal(scheduledAt + 2 * DAY);
    });

    it("voids all scheduled transactions once the savings key is replaced [SAVINGS-2]", async () => {
      const { module, safe, own, asSafe, alice, open } = await loadFixture(planned);
      await own.getFunction("swapOwner")(SENTINEL, alice, NEW_OWNER);
      expect(await open(1, 2)).to.deep.equal([false, false]);
      await module.connect(asSafe).configure(NEW_OWNER, DELAY, IDLE);
      expect(await open(1, 2)).to.deep.equal([false, false]);
      expect([await module.scheduledTxOf(safe, 1), (await module.accountOf(safe)).txCount]).to.deep.equal([
        [0n, 0n],
        2n,
      ]);
    });
  });

  describe("recovery, in which the other owners replace an inactive owner (the savings key)", () => {
    it("accepts a vote only from another Safe owner, after the inactivity period, and for a replacement that is not yet an owner [SAVINGS-4]", async () => {
      const { module, safe, admin, alice, bob, carol, since } = await loadFixture(deploySavings);
      const partner = module.connect(bob);
      const idleAt = since + IDLE;
      await expect(at(idleAt - 1, () => partner.voteForRecovery(safe, NEW_OWNER)))
        .to.be.revertedWithCustomError(module, "KeyNotIdle")
        .withArgs(idleAt - 1, idleAt);
      await expect(at(idleAt, () => partner.voteForRecovery(safe, NEW_OWNER)))
        .to.emit(module, "RecoveryVoteCast")
        .withArgs(safe, bob, NEW_OWNER, 0);
      for (const account of [admin, alice]) {
        await expect(module.connect(account).voteForRecovery(safe, NEW_OWNER))
          .to.be.revertedWithCustomError(module, "NotPartner")
          .withArgs(account);
      }
      for (const newOwner of [SENTINEL, safe, carol.address]) {
        await expect(partner.voteForRecovery(safe, newOwner))
          .to.be.revertedWithCustomError(module, "InvalidNewOwner")
          .withArgs(newOwner);
      }
    });

    it("reverts a vote with KeyNotIdle while the key has an owner's removal pending, even with the shortest inactivity period [SAVINGS-5]", async () => {
      const { module, key, safe, asSafe, alice, bob, parting } = await loadFixture(planned);
      await module
        .connect(asSafe)
        .configure(alice, await module.ADMIN_DELAY_SECONDS(), await module.MIN_IDLE_SECONDS());
      await key.schedule(safe, RENT, 0, 0, 1);
      await key.schedule(safe, parting, 0, 0, 1);
      await time.increase(MONTH + WINDOW - 3);
      await expect(module.connect(bob).voteForRecovery(safe, NEW_OWNER)).to.be.revertedWithCustomError(
        module,
        "KeyNotIdle",
      );
      await expect(key.run(safe, 4, parting)).to.emit(module, "ScheduledTxExecuted");
    });

    it("reverts if the key schedules an owner's removal for so late that a recovery could start before the removal expires [SAVINGS-5]", async () => {
      const { module, key, safe, bob, parting } = await loadFixture(planned);
      const now = (await time.latest()) + 10;
      const latest = (scheduledAt: number) => scheduledAt + IDLE - WINDOW;
      await expect(at(now, () => key.schedule(safe, parting, latest(now) + 1, 0, 1)))
        .to.be.revertedWithCustomError(module, "AdministrativeTxTooLate")
        .withArgs(latest(now) + 1, latest(now));
      await at(now + 1, () => key.schedule(safe, RENT, now + 2 * IDLE, 0, 1));
      await at(now + 2, () => key.schedule(safe, parting, latest(now + 2), 0, 1));
      await at(now + 2 + IDLE, () => module.connect(bob).voteForRecovery(safe, NEW_OWNER));
      expect((await module.scheduledTxOf(safe, 4)).runs).to.equal(0);
    });

    it("is canceled when the key schedules the removal of an owner, and cannot restart while that removal is pending [SAVINGS-5]", async () => {
      const { module, key, safe, bob, carol, parting } = await loadFixture(planned);
      await time.increase(IDLE);
      for (const partner of [bob, carol]) await module.connect(partner).voteForRecovery(safe, NEW_OWNER);
      await time.increase(NOTICE);
      await key.schedule(safe, parting, 0, 0, 1);
      await time.increase(MONTH + WINDOW - 4);
      await expect(module.recover(safe)).to.be.revertedWithCustomError(module, "RecoveryNotReady");
      await expect(module.connect(bob).voteForRecovery(safe, OTHER)).to.be.revertedWithCustomError(
        module,
        "KeyNotIdle",
      );
      await expect(key.run(safe, 3, parting)).to.emit(module, "ScheduledTxExecuted");
    });

    it("is not canceled when another account executes a recurring scheduled payment [SAVINGS-4]", async () => {
      const { module, key, safe, bob, carol } = await loadFixture(deploySavings);
      await key.schedule(safe, RENT, 0, NOTICE, 52);
      await time.increase(IDLE);
      await module.run(safe, 1, RENT);
      for (const partner of [bob, carol]) await module.connect(partner).voteForRecovery(safe, NEW_OWNER);
      await time.increase(NOTICE);
      await module.run(safe, 1, RENT);
      await expect(module.recover(safe)).to.emit(module, "SavingsConfigured");
    });

    it("reverts a vote with NotPartner if the savings key is no longer an owner of the Safe", async () => {
      const { module, safe, own, alice, bob } = await loadFixture(agreed);
      await own.getFunction("swapOwner")(SENTINEL, alice, OTHER);
      await expect(module.connect(bob).voteForRecovery(safe, NEW_OWNER)).to.be.revertedWithCustomError(
        module,
        "NotPartner",
      );
    });

    it("requires all other owners to vote for the same replacement, and lets each change or withdraw their vote [SAVINGS-4]", async () => {
      const { module, safe, bob, carol } = await loadFixture(agreed);
      await time.increase(NOTICE);
      for (const partner of [bob, carol]) {
        for (const newOwner of [OTHER, ZeroAddress]) {
          await module.connect(partner).voteForRecovery(safe, newOwner);
          expect([await module.voteOf(safe, partner), await module.recoveryOf(safe)]).to.deep.equal([
            newOwner,
            [ZeroAddress, 0n],
          ]);
          await expect(module.recover(safe)).to.be.revertedWithCustomError(module, "RecoveryNotReady");
        }
        await module.connect(partner).voteForRecovery(safe, NEW_OWNER);
        expect(await module.recoveryOf(safe)).to.deep.equal([NEW_OWNER, (await time.latest()) + NOTICE]);
      }
    });

    it("replaces the key 7 days after the last of the other owners votes, and a repeated vote does not restart that delay [SAVINGS-4]", async () => {
      const { module, safe, own, bob, carol, readyAt } = await loadFixture(agreed);
      await expect(module.connect(bob).voteForRecovery(safe, NEW_OWNER))
        .to.emit(module, "RecoveryVoteCast")
        .withArgs(safe, bob, NEW_OWNER, readyAt);
      await expect(at(readyAt - 1, () => module.recover(safe)))
        .to.be.revertedWithCustomError(module, "RecoveryNotReady")
        .withArgs(readyAt - 1, readyAt);
      await expect(at(readyAt, () => module.recover(safe)))
        .to.emit(module, "SavingsConfigured")
        .withArgs(safe, NEW_OWNER, DELAY, IDLE);
      expect(await own.getFunction("getOwners")()).to.deep.equal([NEW_OWNER, bob.address, carol.address]);
      expect(await module.recoveryOf(safe)).to.deep.equal([ZeroAddress, 0]);
    });

    for (const place of [1, 2]) {
      it(`replaces the inactive key if it is at index ${place} of the Safe's owner list`, async () => {
        const { module, safe, own, asSafe, alice, bob, carol } = await loadFixture(deploySavings);
        const owners = [alice, bob, carol];
        await module.connect(asSafe).configure(owners[place] ?? "", DELAY, IDLE);
        await time.increase(IDLE);
        for (const partner of owners.toSpliced(place, 1).reverse()) {
          expect(await module.recoveryOf(safe)).to.deep.equal([ZeroAddress, 0]);
          await module.connect(partner).voteForRecovery(safe, NEW_OWNER);
        }
        await time.increase(NOTICE);
        await module.recover(safe);
        expect(await own.getFunction("getOwners")()).to.deep.equal(
          owners.map(({ address }) => address).with(place, NEW_OWNER),
        );
      });
    }

    it("is canceled by any action of the savings key, but not if another owner calls cancelAll [SAVINGS-4]", async () => {
      const { module, key, safe, bob, readyAt } = await loadFixture(agreed);
      await module.connect(bob).cancelAll(safe);
      expect(await module.recoveryOf(safe)).to.deep.equal([NEW_OWNER, readyAt]);
      await expect(key.checkIn(safe)).to.emit(module, "CheckedIn").withArgs(safe);
      for (const act of [
        () => key.checkIn(safe),
        () => key.pay(safe, ZeroAddress, SHOP, 1),
        () => key.schedule(safe, RENT, 0, 0, 1),
        () => key.cancelAll(safe),
      ]) {
        await loadFixture(agreed);
        await act();
        expect([(await module.accountOf(safe)).activeAt, await module.recoveryOf(safe)]).to.deep.equal([
          BigInt(await time.latest()),
          [ZeroAddress, 0n],
        ]);
      }
    });

    it("discards an owner's vote if the savings key proves that it is active later in the same block", async () => {
      const { module, key, safe, bob } = await loadFixture(agreed);
      await ethers.provider.send("evm_setAutomine", [false]);
      try {
        const vote = await module.connect(bob).voteForRecovery(safe, OTHER, { gasLimit: 300_000 });
        await key.checkIn(safe, { gasLimit: 300_000 });
        await ethers.provider.send("evm_mine");
        await expect(vote).to.emit(module, "RecoveryVoteCast");
      } finally {
        await ethers.provider.send("evm_setAutomine", [true]);
      }
      expect(await module.voteOf(safe, bob)).to.equal(ZeroAddress);
    });
  });
});
