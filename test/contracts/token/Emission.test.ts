import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, parseEther } from "ethers";
import { ethers } from "hardhat";
import type { IssuanceSchedule, ReleaseSchedule } from "../../../typechain-types";
import { actors as qscActors, paramsOf } from "../../support/contracts/qsc";
import { DAY, deployVault, restrict } from "../../support/contracts/token";

const PHASE = 1_460n * DAY;
/** A quarter of a billion, plus a wei that only the last phase includes. */
const BUDGET = parseEther("250000000") + 1n;
const SHARES = ["125000000", "62500000", "31250000", "15625000", "7812500", "3906250", "3906250"].map(parseEther);
const TOTALS = SHARES.map((share, phase) => (phase === 6 ? share + 1n : share));

const NOTICE = 180n * DAY;

/** A schedule that does not hold its budget yet. */
async function deployUnfunded() {
  const fixture = await deployVault();
  const { manager, cos, treasurer } = fixture;
  const rewards = await ethers.deployContract("CreditableMock", [cos]);
  const start = BigInt(await time.latest()) + 100n;
  const schedule = await ethers.deployContract("ReleaseSchedule", [manager, cos, BUDGET, start, rewards]);
  await restrict(manager, schedule, ["setPhase", "setRecipient"]);
  return { ...fixture, schedule: schedule.connect(treasurer), rewards, start };
}

async function deployRelease() {
  const fixture = await loadFixture(deployUnfunded);
  await fixture.vault.transfer(fixture.cos, fixture.schedule, BUDGET);
  return fixture;
}

const CAP = parseEther("10000000000");
const GENESIS = (CAP * 49n) / 100n;

/** The QOS paper's numbers: ten billion, 49 % at genesis, 51 % over seven phases. */
async function deployIssuance() {
  const fixture = await deployVault();
  const { manager, admin, alice, treasurer } = fixture;
  const gateway = await ethers.deployContract("GatewayMock", [1n]);
  const params = paramsOf(await qscActors(), {
    cap: CAP,
    decimals: 18n,
    holdings: [{ account: admin.address, amount: GENESIS }],
  });
  const qsc = await ethers.deployContract("QSC", [params, gateway]);
  const start = BigInt(await time.latest()) + 100n;
  const budget = CAP - GENESIS;
  const schedule = await ethers.deployContract("IssuanceSchedule", [manager, qsc, budget, start, alice]);
  await restrict(manager, schedule, ["setPhase", "setRecipient"]);
  await qsc.grantRole(await qsc.BANKER_ROLE(), schedule);
  return { ...fixture, qsc, schedule: schedule.connect(treasurer), start, budget };
}

type Schedule = ReleaseSchedule | IssuanceSchedule;

/** Amount that a release in the block of `timestamp` pays. */
async function releaseAt(schedule: Schedule, timestamp: bigint): Promise<bigint> {
  const before = await schedule.released();
  await time.setNextBlockTimestamp(timestamp);
  await schedule.release();
  return (await schedule.released()) - before;
}

describe("ReleaseSchedule (pays out a token budget over seven four-year phases)", function () {
  describe("constructor", function () {
    it("reverts with ZeroRecipient if the recipient is the zero address", async function () {
      const { manager, cos } = await loadFixture(deployRelease);
      const factory = await ethers.getContractFactory("ReleaseSchedule");
      await expect(factory.deploy(manager, cos, BUDGET, 1n, ZeroAddress)).to.be.revertedWithCustomError(
        factory,
        "ZeroRecipient",
      );
    });

    it("splits the budget into seven four-year phases that halve in size, with the rounding remainder in the last", async function () {
      const { schedule, start, cos, rewards } = await loadFixture(deployRelease);
      for (const [phase, total] of TOTALS.entries()) {
        const begins = start + BigInt(phase) * PHASE;
        expect(await schedule.phaseOf(phase)).to.deep.equal([total, begins, begins + PHASE]);
      }
      expect(await schedule.BUDGET()).to.equal(BUDGET);
      expect(await schedule.START()).to.equal(start);
      expect(await schedule.TOKEN()).to.equal(cos);
      expect(await schedule.recipient()).to.equal(rewards);
    });

    it("makes the seven phases sum exactly to the budget, even if it does not divide evenly", async function () {
      const { manager, cos, rewards } = await loadFixture(deployRelease);
      for (const budget of [0n, 1n, 63n, 127n, 2n ** 128n - 1n]) {
        const odd = await ethers.deployContract("ReleaseSchedule", [manager, cos, budget, 1n, rewards]);
        let sum = 0n;
        for (let phase = 0; phase < 7; ++phase) sum += (await odd.phaseOf(phase)).total;
        expect(sum).to.equal(budget);
      }
    });
  });

  describe("release", function () {
    it("pays nothing until the start time, and one second's share one second later", async function () {
      const { schedule, cos, rewards, start } = await loadFixture(deployRelease);
      expect(await releaseAt(schedule, start - 1n)).to.equal(0n);
      expect(await releaseAt(schedule, start)).to.equal(0n);
      expect(await releaseAt(schedule, start + 1n)).to.equal(TOTALS[0]! / PHASE);
      expect(await cos.balanceOf(rewards)).to.equal(TOTALS[0]! / PHASE);
    });

    it("returns 0 and emits no event if nothing is due", async function () {
      const { schedule, start } = await loadFixture(deployRelease);
      expect(await schedule.release.staticCall()).to.equal(0n);
      await time.setNextBlockTimestamp(start);
      await expect(schedule.release()).not.to.emit(schedule, "Emitted");
    });

    it("pays the due amount from its own balance to the recipient, regardless of the caller", async function () {
      const { schedule, cos, vault, rewards, bob, start } = await loadFixture(deployRelease);
      await time.increaseTo(start + PHASE / 2n - 1n);
      const due = TOTALS[0]! / 2n;
      await time.setNextBlockTimestamp(start + PHASE / 2n);
      const release = schedule.connect(bob).release();
      await expect(release).to.emit(schedule, "Emitted").withArgs(rewards, due);
      await expect(release).to.changeTokenBalances(cos, [vault, rewards, schedule, bob], [0n, due, -due, 0n]);
      expect(await schedule.released()).to.equal(due);
    });

    it("has paid a phase's exact total at the phase's end, and not one second earlier", async function () {
      const { schedule, start } = await loadFixture(deployRelease);
      await releaseAt(schedule, start + 12_345_677n);
      await releaseAt(schedule, start + PHASE - 1n);
      expect(await schedule.released()).to.be.below(TOTALS[0]);
      await releaseAt(schedule, start + PHASE);
      expect(await schedule.released()).to.equal(TOTALS[0]);
      expect(await releaseAt(schedule, start + PHASE + 1n)).to.equal(TOTALS[1]! / PHASE);
    });

    it("pays the correct total if one call spans several phase boundaries [TOKEN-6]", async function () {
      const { schedule, start } = await loadFixture(deployRelease);
      await releaseAt(schedule, start + 1_000n);
      const late = start + 2n * PHASE + PHASE / 3n;
      await releaseAt(schedule, late);
      expect(await schedule.released()).to.equal(TOTALS[0]! + TOTALS[1]! + (TOTALS[2]! * (PHASE / 3n)) / PHASE);
    });

    it("pays the whole budget if it is first called after the last phase, and nothing afterwards", async function () {
      const { schedule, cos, rewards, start } = await loadFixture(deployRelease);
      expect(await releaseAt(schedule, start + 7n * PHASE + 100n * 365n * DAY)).to.equal(BUDGET);
      expect(await cos.balanceOf(rewards)).to.equal(BUDGET);
      expect(await releaseAt(schedule, start + 8n * PHASE + 100n * 365n * DAY)).to.equal(0n);
      expect(await schedule.releasable()).to.equal(0n);
    });

    it("does not pay the last of the budget until the final second of the last phase", async function () {
      const { schedule, start } = await loadFixture(deployRelease);
      await releaseAt(schedule, start + 7n * PHASE - 1n);
      expect(await schedule.released()).to.be.below(BUDGET);
      await releaseAt(schedule, start + 7n * PHASE);
      expect(await schedule.released()).to.equal(BUDGET);
    });

    it("reverts if the schedule's token balance is too low, and pays the full amount once it is funded", async function () {
      const { schedule, cos, vault, start } = await loadFixture(deployUnfunded);
      await vault.transfer(cos, schedule, TOTALS[0]! - 1n);
      await time.setNextBlockTimestamp(start + PHASE);
      await expect(schedule.release())
        .to.be.revertedWithCustomError(cos, "ERC20InsufficientBalance")
        .withArgs(schedule, TOTALS[0]! - 1n, TOTALS[0]);
      expect(await schedule.released()).to.equal(0n);
      await vault.transfer(cos, schedule, BUDGET);
      expect(await releaseAt(schedule, start + PHASE + 100n)).to.equal(TOTALS[0]! + (TOTALS[1]! * 100n) / PHASE);
    });

    it("blocks the token from reentering release", async function () {
      const { manager, start } = await loadFixture(deployRelease);
      const token = await ethers.deployContract("HostileERC20Mock");
      const rewards = await ethers.deployContract("CreditableMock", [token]);
      const schedule = await ethers.deployContract("ReleaseSchedule", [manager, token, 1_000n, start, rewards]);
      await token.mint(schedule, 1_000n);
      await token.setReaction(schedule, schedule.interface.encodeFunctionData("release"));
      await time.increaseTo(start + PHASE);
      await schedule.release();
      expect(await token.reacted()).to.equal(false);
      expect(schedule.interface.parseError(await token.returnData())?.name).to.equal("ReentrancyGuardReentrantCall");
    });
  });

  describe("release to a faulty recipient", function () {
    it("reverts with CreditMismatch if the recipient pulls even one wei less than is due", async function () {
      const { schedule, cos, vault, rewards, start } = await loadFixture(deployRelease);
      await rewards.setShortfall(1n);
      await time.setNextBlockTimestamp(start + PHASE);
      await expect(schedule.release())
        .to.be.revertedWithCustomError(schedule, "CreditMismatch")
        .withArgs(TOTALS[0]! - 1n, TOTALS[0]);
      // Tokens beyond the budget belong to no account, and block nothing.
      await rewards.setShortfall(0n);
      await vault.transfer(cos, schedule, 5n);
      await schedule.release();
      expect(await cos.balanceOf(schedule)).to.equal(BUDGET - (await schedule.released()) + 5n);
      expect(await cos.allowance(schedule, rewards)).to.equal(0n);
    });

    it("reverts if the recipient is an EOA, and pays everything due once a valid recipient is set", async function () {
      const { schedule, cos, rewards, alice, start } = await loadFixture(deployRelease);
      await schedule.setRecipient(alice);
      await time.setNextBlockTimestamp(start + 10n);
      await expect(schedule.release()).to.be.revertedWithoutReason();
      await schedule.setRecipient(rewards);
      await releaseAt(schedule, start + PHASE);
      expect(await cos.balanceOf(rewards)).to.equal(TOTALS[0]);
    });
  });

  describe("releasable", function () {
    it("returns the amount that release would pay in the same second", async function () {
      const { schedule, start } = await loadFixture(deployRelease);
      for (const after of [1n, 1_000n, PHASE - 1n, PHASE, 3n * PHASE + 7n, 7n * PHASE, 9n * PHASE]) {
        await time.increaseTo(start + after);
        const due = await schedule.releasable();
        const paid = await schedule.release.staticCall({ blockTag: "latest" });
        expect(paid).to.equal(due);
      }
    });
  });

  describe("setRecipient", function () {
    it("reverts for everyone but the treasurer", async function () {
      const { schedule, alice } = await loadFixture(deployRelease);
      await expect(schedule.connect(alice).setRecipient(alice))
        .to.be.revertedWithCustomError(schedule, "AccessManagedUnauthorized")
        .withArgs(alice);
    });

    it("reverts with ZeroRecipient for the zero address", async function () {
      const { schedule } = await loadFixture(deployRelease);
      await expect(schedule.setRecipient(ZeroAddress)).to.be.revertedWithCustomError(schedule, "ZeroRecipient");
    });

    it("directs later releases to the new recipient", async function () {
      const { schedule, cos, rewards, start } = await loadFixture(deployRelease);
      const first = await releaseAt(schedule, start + 100n);
      const others = await ethers.deployContract("CreditableMock", [cos]);
      await expect(schedule.setRecipient(others)).to.emit(schedule, "RecipientSet").withArgs(others);
      const second = await releaseAt(schedule, start + 1_000n);
      expect(await cos.balanceOf(rewards)).to.equal(first);
      expect(await cos.balanceOf(others)).to.equal(second);
    });
  });

  describe("setPhase", function () {
    it("reverts for everyone but the treasurer", async function () {
      const { schedule, alice } = await loadFixture(deployRelease);
      await expect(schedule.connect(alice).setPhase(6n, 0n))
        .to.be.revertedWithCustomError(schedule, "AccessManagedUnauthorized")
        .withArgs(alice);
    });

    it("reverts for a phase that does not exist", async function () {
      const { schedule } = await loadFixture(deployRelease);
      await expect(schedule.setPhase(7n, 0n)).to.be.revertedWithCustomError(schedule, "UnknownPhase").withArgs(7n, 7n);
      await expect(schedule.phaseOf(7n)).to.be.revertedWithCustomError(schedule, "UnknownPhase").withArgs(7n, 7n);
    });

    it("reverts with PhaseBegun once the phase has started, even if release was never called [TOKEN-7]", async function () {
      const { schedule, start } = await loadFixture(deployRelease);
      for (const [phase, after] of [
        [0n, 0n],
        [2n, 2n * PHASE],
        [1n, 2n * PHASE + 1n],
      ] as const) {
        await time.setNextBlockTimestamp(start + after);
        await expect(schedule.setPhase(phase, 0n))
          .to.be.revertedWithCustomError(schedule, "PhaseBegun")
          .withArgs(start + after, start + phase * PHASE);
      }
    });

    it("reverts with BudgetExceeded if the phases would sum to more than the budget", async function () {
      const { schedule } = await loadFixture(deployRelease);
      await expect(schedule.setPhase(6n, TOTALS[6]! + 1n))
        .to.be.revertedWithCustomError(schedule, "BudgetExceeded")
        .withArgs(BUDGET + 1n, BUDGET);
      await expect(schedule.setPhase(1n, 2n ** 128n - 1n)).to.be.revertedWithCustomError(schedule, "BudgetExceeded");
    });

    it("reverts with NoticeTooShort in the last 180 days before a phase, unless it restores the default amount [TOKEN-7]", async function () {
      for (const deploy of [deployRelease, deployIssuance] as (() => Promise<{ schedule: Schedule }>)[]) {
        const { schedule } = await loadFixture(deploy);
        const { total, start } = await schedule.phaseOf(1n);
        await time.setNextBlockTimestamp(start - NOTICE);
        await schedule.setPhase(1n, 0n);
        await time.setNextBlockTimestamp(start - NOTICE + 1n);
        await expect(schedule.setPhase(1n, total - 1n))
          .to.be.revertedWithCustomError(schedule, "NoticeTooShort")
          .withArgs(NOTICE - 1n, NOTICE);
        await time.setNextBlockTimestamp(start - 1n);
        await expect(schedule.setPhase(1n, total)).to.emit(schedule, "PhaseSet").withArgs(1n, total);
      }
    });

    it("changes a phase's amount up to 180 days before it starts, without affecting the other phases", async function () {
      const { schedule, start } = await loadFixture(deployRelease);
      await releaseAt(schedule, start + 5n);
      await time.setNextBlockTimestamp(start + PHASE - NOTICE);
      await expect(schedule.setPhase(1n, 1_000n)).to.emit(schedule, "PhaseSet").withArgs(1n, 1_000n);
      // An amount removed from one phase can be added to another.
      await schedule.setPhase(2n, TOTALS[2]! + TOTALS[1]! - 1_000n);
      await releaseAt(schedule, start + 2n * PHASE);
      expect(await schedule.released()).to.equal(TOTALS[0]! + 1_000n);
      await releaseAt(schedule, start + 7n * PHASE);
      expect(await schedule.released()).to.equal(BUDGET);
    });
  });
});

describe("IssuanceSchedule (mints a token budget over seven four-year phases)", function () {
  it("reverts deployment with BudgetBeyondCap if the budget exceeds the token's remaining cap", async function () {
    const { manager, qsc, alice, budget } = await loadFixture(deployIssuance);
    const factory = await ethers.getContractFactory("IssuanceSchedule");
    await expect(factory.deploy(manager, qsc, budget + 1n, 1n, alice))
      .to.be.revertedWithCustomError(factory, "BudgetBeyondCap")
      .withArgs(budget + 1n, budget);
  });

  it("mints the amounts that the white paper specifies for each of the seven phases, ending exactly at the token's cap", async function () {
    const { schedule, qsc, alice, start } = await loadFixture(deployIssuance);
    const paper = ["2550", "1275", "637.5", "318.75", "159.375", "79.6875", "79.6875"];
    let sum = 0n;
    for (const [phase, millions] of paper.entries()) {
      const paid = await releaseAt(schedule, start + BigInt(phase + 1) * PHASE);
      expect(paid).to.equal(parseEther(millions) * 1_000_000n);
      sum += paid;
      expect(await qsc.balanceOf(alice)).to.equal(sum);
    }
    expect(await qsc.issued()).to.equal(CAP);
    expect(await schedule.TOKEN()).to.equal(qsc);
  });

  it("reverts release while it lacks the token's minting role (BANKER_ROLE), and mints the missed amount once the role is restored", async function () {
    const { schedule, qsc, start } = await loadFixture(deployIssuance);
    const role = await qsc.BANKER_ROLE();
    await qsc.revokeRole(role, schedule);
    await time.setNextBlockTimestamp(start + 10n);
    await expect(schedule.release())
      .to.be.revertedWithCustomError(qsc, "AccessControlUnauthorizedAccount")
      .withArgs(schedule, role);
    await qsc.grantRole(role, schedule);
    expect(await releaseAt(schedule, start + 20n)).to.equal((parseEther("2550000000") * 20n) / PHASE);
  });

  it("reverts release with CapExceeded if another minter has used part of the cap", async function () {
    const { schedule, qsc, admin, start, budget } = await loadFixture(deployIssuance);
    await qsc.grantRole(await qsc.BANKER_ROLE(), admin);
    await qsc.connect(admin).issue(admin, 1n);
    await time.setNextBlockTimestamp(start + 7n * PHASE);
    await expect(schedule.release())
      .to.be.revertedWithCustomError(qsc, "CapExceeded")
      .withArgs(budget, budget - 1n);
  });
});
