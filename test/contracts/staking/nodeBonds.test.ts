import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { ZeroAddress } from "ethers";
import type { OperatorMock } from "../../../typechain-types";
import { deploy } from "../../support/contracts/crosschain";
import { bound, fillCellular } from "./nodes";
import {
  BOND,
  DAY,
  FOREVER,
  IDLE,
  KIND,
  LOCK,
  PRICE,
  RATE,
  STATE,
  at,
  deployNodes,
  now,
  stakeNode,
} from "../../support/contracts/staking";

const NOBODY = "0x000000000000000000000000000000000000dEaD";

describe("NodeStaking: validator collateral", () => {
  it("reverts with AccessManagedUnauthorized if an account without the role sets the registry", async () => {
    const { pool, alice } = await loadFixture(deployNodes);
    await expect(pool.connect(alice).setRegistry(alice)).to.be.revertedWithCustomError(
      pool,
      "AccessManagedUnauthorized",
    );
  });

  describe("bind and unbind, which start and end the use of a 100 BNB stake (core node) as collateral", () => {
    it("revert with WrongCaller for any caller but the validator registry, and so does slash", async () => {
      const { pool, operator, admin, position } = await loadFixture(bound);
      for (const call of [
        () => pool.connect(admin).bind(operator, position),
        () => pool.connect(operator).unbind(operator),
        () => pool.connect(admin).slash(operator),
      ]) {
        await expect(call()).to.be.revertedWithCustomError(pool, "WrongCaller");
      }
    });

    it("revert binding a position that is unknown, owned by another account, not a core node or already withdrawn", async () => {
      const { byRegistry, pool, alice, operators, position } = await loadFixture(bound);
      const cellular = await stakeNode(pool, alice, KIND.cellular);
      await expect(byRegistry.bind(alice, 9)).to.be.revertedWithCustomError(pool, "UnknownPosition").withArgs(9);
      await expect(byRegistry.bind(alice, position))
        .to.be.revertedWithCustomError(pool, "NotPositionOwner")
        .withArgs(await alice.getAddress(), await operators[0]!.getAddress());
      await expect(byRegistry.bind(alice, cellular)).to.be.revertedWithCustomError(pool, "NotCore").withArgs(cellular);
      const core = await stakeNode(pool, operators[1]!, KIND.core);
      await time.increase(LOCK);
      await pool.connect(operators[1]!).withdraw(core, NOBODY);
      await expect(byRegistry.bind(operators[1]!, core))
        .to.be.revertedWithCustomError(pool, "WrongNodeState")
        .withArgs(core, STATE.withdrawn, STATE.held);
    });

    it("revert with NodeStillBound if the operator already has collateral that is bound or still unbonding", async () => {
      const fixture = await loadFixture(bound);
      const { byRegistry, pool, operator, position } = fixture;
      await fillCellular(fixture);
      const other = await stakeNode(pool, operator, KIND.core);
      for (const id of [position, other]) {
        await expect(byRegistry.bind(operator, id))
          .to.be.revertedWithCustomError(pool, "NodeStillBound")
          .withArgs(position, FOREVER);
      }
      await byRegistry.unbind(operator);
      const free = (await now()) + BOND;
      await at(free - 1n);
      await expect(byRegistry.bind(operator, other))
        .to.be.revertedWithCustomError(pool, "NodeStillBound")
        .withArgs(position, free);
      await at(free);
      await byRegistry.bind(operator, other);
      expect(await pool.boundPosition(operator)).to.equal(other);
    });

    it("allow the same node to be bound again immediately after it was unbound", async () => {
      const { byRegistry, pool, operator, position } = await loadFixture(bound);
      await byRegistry.unbind(operator);
      expect(await pool.boundPosition(operator)).to.equal(0);
      await expect(byRegistry.bind(operator, position))
        .to.emit(pool, "NodeBound")
        .withArgs(await operator.getAddress(), position);
      expect(await pool.depositOf(operator)).to.deep.equal([position, FOREVER]);
    });

    it("revert unbinding with NotBound if the operator has no bound node", async () => {
      const { byRegistry, pool, operator, alice } = await loadFixture(bound);
      await expect(byRegistry.unbind(alice))
        .to.be.revertedWithCustomError(pool, "NotBound")
        .withArgs(await alice.getAddress());
      await byRegistry.unbind(operator);
      await expect(byRegistry.unbind(operator)).to.be.revertedWithCustomError(pool, "NotBound");
    });

    it("keep the collateral locked beyond its lock period until exactly 15 days after it is unbound [STAKE-9]", async () => {
      const { byRegistry, pool, operator, position, end } = await loadFixture(bound);
      expect(await pool.withdrawableAt(position)).to.equal(FOREVER);
      await at(end + DAY);
      await expect(pool.connect(operator).withdraw(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "NodeLocked")
        .withArgs(end + DAY, FOREVER);
      await at(end + 2n * DAY);
      const free = end + 2n * DAY + BOND;
      await expect(byRegistry.unbind(operator))
        .to.emit(pool, "NodeUnbound")
        .withArgs(await operator.getAddress(), position, free);
      await at(free - 1n);
      await expect(pool.connect(operator).withdraw(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "NodeLocked")
        .withArgs(free - 1n, free);
      await at(free);
      await expect(pool.connect(operator).withdraw(position, NOBODY)).to.changeEtherBalance(NOBODY, PRICE[1]);
    });

    it("do not unlock a node before its lock period ends, even if it was unbound long before", async () => {
      const { byRegistry, pool, operator, position, end } = await loadFixture(bound);
      await byRegistry.unbind(operator);
      await at(end - 1n);
      await expect(pool.connect(operator).withdraw(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "NodeLocked")
        .withArgs(end - 1n, end);
      await pool.connect(operator).withdraw(position, NOBODY);
    });

    it("do not lock the operator's other staking positions", async () => {
      const fixture = await loadFixture(bound);
      const { pool, operator } = fixture;
      const cellular = await stakeNode(pool, operator, KIND.cellular);
      await time.increase(LOCK);
      await expect(pool.connect(operator).withdraw(cellular, NOBODY)).to.changeEtherBalance(NOBODY, PRICE[0]);
    });

    it("keep a stake bound as collateral when it is renewed, so that the renewed position can be slashed", async () => {
      const { byRegistry, pool, operator, position, end } = await loadFixture(bound);
      await at(end);
      await pool.connect(operator).repledge(position, 0);
      const renewal = position + 1n;
      expect(await pool.boundPosition(operator)).to.equal(renewal);
      await byRegistry.slash(operator);
      expect(await pool.stateOf(renewal)).to.equal(STATE.slashed);
      expect(await pool.stateOf(position)).to.equal(STATE.renewed);
      expect(await pool.unswept()).to.equal(PRICE[1]);
      await pool.connect(operator).claim(position, NOBODY);
    });

    it("keep the binding unchanged when the operator renews a different node", async () => {
      const { pool, operator, position, end } = await loadFixture(bound);
      const cellular = await stakeNode(pool, operator, KIND.cellular);
      await time.increaseTo(end + DAY);
      await pool.connect(operator).repledge(cellular, 0);
      expect(await pool.boundPosition(operator)).to.equal(position);
    });
  });

  describe("slash", () => {
    it("reverts with NothingToSlash if the operator has no collateral or was already slashed", async () => {
      const { byRegistry, pool, alice, operator } = await loadFixture(bound);
      await expect(byRegistry.slash(alice))
        .to.be.revertedWithCustomError(pool, "NothingToSlash")
        .withArgs(await alice.getAddress());
      await byRegistry.slash(operator);
      await expect(byRegistry.slash(operator))
        .to.be.revertedWithCustomError(pool, "NothingToSlash")
        .withArgs(await operator.getAddress());
    });

    it("takes the stake, its reward weight and its place under the node cap, but leaves the reward earned so far claimable [STAKE-9]", async () => {
      const { byRegistry, pool, cos, alice, operator, position, from, end } = await loadFixture(bound);
      const since = from + 1_000n;
      await at(since);
      const other = await stakeNode(pool, alice, KIND.cellular);
      await at(since + 1_010n);
      const slash = await byRegistry.slash(operator);
      const reward = RATE * (since - from) + RATE * 1_000n;
      await expect(slash)
        .to.emit(pool, "NodeSlashed")
        .withArgs(await operator.getAddress(), position, PRICE[1]);
      await expect(slash)
        .to.emit(pool, "EarningPeriodEnded")
        .withArgs(position, since + 1_010n, reward);
      expect(await pool.totalPrincipal()).to.equal(PRICE[0]);
      expect(await pool.totalWeight()).to.equal(PRICE[0]);
      expect(await pool.unswept()).to.equal(PRICE[1]);
      expect(await pool.nodeCount(KIND.core)).to.equal(0);
      expect(await pool.boundPosition(operator)).to.equal(0);
      expect(await pool.depositOf(operator)).to.deep.equal([position, since + 1_010n]);
      expect((await pool.earningPeriodOf(position)).to).to.equal(since + 1_010n);
      // The remaining node earns alone from then on.
      await at(since + 2_010n);
      await pool.sync();
      expect(await pool.rewardOf(other)).to.equal(RATE * 10n + RATE * 1_000n);
      // A slash is not an early exit: the reward waits for the node's regular end.
      await at(end - 1n);
      await expect(pool.connect(operator).claim(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "NotEnded")
        .withArgs(end - 1n, end);
      await at(end);
      await pool.connect(operator).claim(position, NOBODY);
      expect(await cos.balanceOf(NOBODY)).to.equal(reward);
      await expect(pool.connect(operator).withdraw(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "PrincipalGone")
        .withArgs(position, STATE.slashed);
      // Its place in the queue has no effect any more.
      await pool.sync();
      expect((await pool.earningPeriodOf(position)).to).to.equal(since + 1_010n);
      expect(await pool.totalWeight()).to.equal(PRICE[0]);
      await at((await pool.endOf(other)) + 1n);
      await pool.sync();
      expect(await pool.totalWeight()).to.equal(0);
    });

    it("still takes an expired stake that is no longer collateral and no longer counts toward the node cap, until its BNB is withdrawn", async () => {
      const { byRegistry, pool, operator, position, end } = await loadFixture(bound);
      await byRegistry.unbind(operator);
      await time.increaseTo(end + IDLE);
      await pool.release(position);
      expect(await pool.nodeCount(KIND.core)).to.equal(0);
      await byRegistry.slash(operator);
      expect(await pool.unswept()).to.equal(PRICE[1]);
      expect(await pool.nodeCount(KIND.core)).to.equal(0);
      expect(await pool.totalWeight()).to.equal(PRICE[1]);
      await pool.sync();
      expect(await pool.totalWeight()).to.equal(0);
      expect((await pool.earningPeriodOf(position)).to).to.equal(end);
    });

    it("does not emit EarningPeriodEnded for a node whose lock period has already ended", async () => {
      const { byRegistry, pool, operator, end } = await loadFixture(bound);
      await at(end);
      await expect(byRegistry.slash(operator)).to.not.emit(pool, "EarningPeriodEnded");
    });

    it("reverts with NothingToSlash after the collateral was withdrawn", async () => {
      const { byRegistry, pool, operator, position, end } = await loadFixture(bound);
      await byRegistry.unbind(operator);
      await time.increaseTo(end);
      await pool.connect(operator).withdraw(position, NOBODY);
      await expect(byRegistry.slash(operator)).to.be.revertedWithCustomError(pool, "NothingToSlash");
    });

    it("lets anyone send the slashed BNB to the treasury with sweepSlashed, only once", async () => {
      const { byRegistry, pool, bob, operator, treasury } = await loadFixture(bound);
      await byRegistry.slash(operator);
      const sweep = await pool.connect(bob).sweepSlashed();
      await expect(sweep).to.changeEtherBalances([pool, treasury], [-PRICE[1], PRICE[1]]);
      await expect(sweep).to.emit(pool, "NodeSlashSwept").withArgs(treasury, PRICE[1]);
      await expect(pool.sweepSlashed()).to.be.revertedWithCustomError(pool, "NothingToSweep");
    });

    it("accumulates the BNB from several slashes until sweepSlashed is called", async () => {
      const { byRegistry, pool, operator, operators, treasury } = await loadFixture(bound);
      const other = operators[1]!;
      await byRegistry.bind(other, await stakeNode(pool, other, KIND.core));
      await byRegistry.slash(operator);
      await byRegistry.slash(other);
      expect(await pool.unswept()).to.equal(2n * PRICE[1]);
      await expect(pool.sweepSlashed()).to.changeEtherBalances([pool, treasury], [-2n * PRICE[1], 2n * PRICE[1]]);
    });

    it("pays the slashed BNB only once if the treasury reenters sweepSlashed", async () => {
      const { byRegistry, pool, timelock, operator } = await loadFixture(bound);
      const treasury = await deploy<OperatorMock>("OperatorMock");
      await treasury.setReaction(pool, pool.interface.encodeFunctionData("sweepSlashed"));
      await pool.connect(timelock).setTreasury(treasury);
      await byRegistry.slash(operator);
      await pool.sweepSlashed();
      expect(pool.interface.parseError(await treasury.returnData())?.name).to.equal("ReentrancyGuardReentrantCall");
      expect(await ethers.provider.getBalance(treasury)).to.equal(PRICE[1]);
    });
  });

  describe("setTreasury", () => {
    it("reverts for any caller but the timelock, and with ZeroTreasury for the zero address", async () => {
      const { pool, alice, timelock } = await loadFixture(deployNodes);
      await expect(pool.connect(alice).setTreasury(NOBODY)).to.be.revertedWithCustomError(
        pool,
        "AccessManagedUnauthorized",
      );
      await expect(pool.connect(timelock).setTreasury(ZeroAddress)).to.be.revertedWithCustomError(pool, "ZeroTreasury");
    });

    it("sets the address that receives slashed BNB, and emits NodeTreasurySet", async () => {
      const { pool, timelock } = await loadFixture(deployNodes);
      await expect(pool.connect(timelock).setTreasury(NOBODY)).to.emit(pool, "NodeTreasurySet").withArgs(NOBODY);
      expect(await pool.treasury()).to.equal(NOBODY);
    });
  });
});
