import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, concat, dataLength } from "ethers";
import { ethers } from "hardhat";
import { ADMIN_ROLE, GUARDIAN_ROLE, PAUSER_ROLE, TREASURER_ROLE } from "../../../deploy/roles/roles";

const RECOVERY_ROLE = 5n;
const DAY = 86_400;
const DELAY = 16 * DAY;
const TERM = 730 * DAY;
const SUSPENSION = 90 * DAY;

async function fixture() {
  const [deployer, admin, council, guardian, treasurer, registry, stranger] = await ethers.getSigners();
  const manager = await ethers.deployContract("CouncilAccessManager", [deployer!]);
  const vault = await ethers.deployContract("Vault", [manager]);
  const token = await ethers.deployContract("OwnedERC20Mock");
  await manager.setTargetFunctionRole(vault, [vault.interface.getFunction("approve").selector], TREASURER_ROLE);
  await manager.grantRole(ADMIN_ROLE, admin!, DELAY);
  await manager.grantRole(TREASURER_ROLE, treasurer!, DAY);
  await manager.grantRole(GUARDIAN_ROLE, guardian!, 0);
  for (const account of [guardian!, registry!]) await manager.grantRole(PAUSER_ROLE, account, 0);
  await manager.setTargetFunctionRole(
    manager,
    [manager.interface.getFunction("replaceGuardian").selector],
    RECOVERY_ROLE,
  );
  await manager.grantRole(RECOVERY_ROLE, registry!, 0);
  await manager.appointCouncil(council!);
  const appointedAt = await time.latest();
  await manager.renounceRole(ADMIN_ROLE, deployer!);
  return {
    manager,
    vault,
    token,
    appointedAt,
    admin: admin!,
    council: council!,
    guardian: guardian!,
    treasurer: treasurer!,
    registry: registry!,
    stranger: stranger!,
    grant: manager.interface.encodeFunctionData("grantRole", [TREASURER_ROLE, stranger!.address, 0]),
    approve: vault.interface.encodeFunctionData("approve", [await token.getAddress(), stranger!.address, 1]),
  };
}

describe("CouncilAccessManager", () => {
  it("uses the same GUARDIAN and PAUSER role IDs as the deployment scripts", async () => {
    const { manager } = await loadFixture(fixture);
    expect([await manager.GUARDIAN_ROLE(), await manager.PAUSER_ROLE()]).to.deep.equal([GUARDIAN_ROLE, PAUSER_ROLE]);
  });

  describe("cancel, which cancels one scheduled (timelocked) call", () => {
    it("lets the security council cancel calls scheduled by ADMIN or by another role [DEPLOY-7]", async () => {
      const { manager, vault, admin, treasurer, council, grant, approve } = await loadFixture(fixture);
      for (const [caller, target, data] of [
        [admin, manager, grant],
        [treasurer, vault, approve],
      ] as const) {
        await manager.connect(caller).schedule(target, data, 0);
        await time.increase(DELAY / 4);
        await expect(manager.connect(council).cancel(caller, target, data)).to.emit(manager, "OperationCanceled");
        await expect(manager.connect(caller).execute(target, data)).to.be.revertedWithCustomError(
          manager,
          "AccessManagerNotScheduled",
        );
      }
    });

    it("lets an account cancel a call that it scheduled, and reverts with AccessManagerUnauthorizedCancel for the guardian or others", async () => {
      const { manager, admin, guardian, stranger, grant } = await loadFixture(fixture);
      await manager.connect(admin).schedule(manager, grant, 0);
      for (const account of [guardian, stranger]) {
        await expect(manager.connect(account).cancel(admin, manager, grant)).to.be.revertedWithCustomError(
          manager,
          "AccessManagerUnauthorizedCancel",
        );
      }
      await expect(manager.connect(admin).cancel(admin, manager, grant)).to.emit(manager, "OperationCanceled");
    });

    it("can cancel a call of the max size, 16,384 bytes, while scheduling a larger one reverts with ScheduledCallTooLarge [DEPLOY-7]", async () => {
      const { manager, admin, council, grant } = await loadFixture(fixture);
      const padded = (size: number): string => concat([grant, new Uint8Array(size - dataLength(grant)).fill(1)]);
      await expect(manager.connect(admin).schedule(manager, padded(16_385), 0))
        .to.be.revertedWithCustomError(manager, "ScheduledCallTooLarge")
        .withArgs(16_385, 16_384);
      await manager.connect(admin).schedule(manager, padded(16_384), 0);
      await expect(manager.connect(council).cancel(admin, manager, padded(16_384))).to.emit(
        manager,
        "OperationCanceled",
      );
    });
  });

  describe("cancelAll", () => {
    it("blocks an account's scheduled calls via execute, multicall or a direct call, and keeps other accounts' calls scheduled [DEPLOY-7]", async () => {
      const { manager, vault, token, admin, treasurer, council, stranger, grant, approve } = await loadFixture(fixture);
      await manager.connect(admin).schedule(manager, grant, 0);
      await time.increase(DELAY - DAY);
      await manager.connect(treasurer).schedule(vault, approve, 0);
      await time.increase(DAY);
      const granting = await manager.hashOperation(admin, manager, grant);
      const approving = await manager.hashOperation(treasurer, vault, approve);

      await expect(manager.connect(council).cancelAll(admin)).to.emit(manager, "AllOperationsCanceled").withArgs(admin);
      expect(await manager.getSchedule(granting)).to.equal(0n);
      expect(await manager.getSchedule(approving)).to.be.above(0n);
      await manager.connect(council).cancelAll(treasurer);

      for (const [attempt, operation] of [
        [() => manager.connect(admin).execute(manager, grant), granting],
        [() => manager.connect(admin).grantRole(TREASURER_ROLE, stranger, 0), granting],
        [() => manager.connect(admin).multicall([grant]), granting],
        [() => manager.connect(treasurer).execute(vault, approve), approving],
        [() => vault.connect(treasurer).approve(token, stranger, 1), approving],
      ] as const) {
        await expect(attempt()).to.be.revertedWithCustomError(manager, "AccessManagerNotScheduled").withArgs(operation);
      }
    });

    it("lets the account schedule a canceled call again, which restarts the full delay", async () => {
      const { manager, admin, council, stranger, grant } = await loadFixture(fixture);
      const operation = await manager.hashOperation(admin, manager, grant);
      await manager.connect(admin).schedule(manager, grant, 0);
      await time.increase(DELAY);
      await manager.connect(council).cancelAll(admin);

      expect(await manager.connect(admin).schedule.staticCall(manager, grant, 0)).to.deep.equal([operation, 2n]);
      await manager.connect(admin).schedule(manager, grant, 0);
      expect(await manager.getSchedule(operation)).to.equal((await time.latest()) + DELAY);
      await expect(manager.connect(admin).schedule(manager, grant, 0)).to.be.revertedWithCustomError(
        manager,
        "AccessManagerAlreadyScheduled",
      );
      await time.increase(DELAY);
      await manager.connect(admin).execute(manager, grant);
      expect((await manager.hasRole(TREASURER_ROLE, stranger)).isMember).to.equal(true);

      await manager.connect(council).cancelAll(admin);
      await expect(manager.connect(admin).schedule(manager, grant, 0)).not.to.emit(manager, "OperationCanceled");
    });

    it("lets an account or ADMIN cancel that account's calls, and reverts with NotActiveCouncil for the guardian or anyone else", async () => {
      const { manager, admin, treasurer, guardian, stranger } = await loadFixture(fixture);
      for (const account of [treasurer, admin]) {
        await expect(manager.connect(account).cancelAll(treasurer)).to.emit(manager, "AllOperationsCanceled");
      }
      for (const account of [guardian, stranger]) {
        await expect(manager.connect(account).cancelAll(treasurer))
          .to.be.revertedWithCustomError(manager, "NotActiveCouncil")
          .withArgs(account);
      }
    });
  });

  describe("suspend, by which the security council bars an account from scheduling calls", () => {
    it("reverts with NotActiveCouncil for any account but the council", async () => {
      const { manager, admin, guardian, treasurer } = await loadFixture(fixture);
      for (const account of [admin, guardian, treasurer]) {
        await expect(manager.connect(account).suspend(treasurer))
          .to.be.revertedWithCustomError(manager, "NotActiveCouncil")
          .withArgs(account);
      }
    });

    it("cancels the suspended account's scheduled calls, and does not affect other accounts [DEPLOY-11]", async () => {
      const { manager, vault, admin, treasurer, council, grant, approve } = await loadFixture(fixture);
      await manager.connect(admin).schedule(manager, grant, 0);
      await time.increase(DELAY);
      await expect(manager.connect(council).suspend(admin)).to.emit(manager, "AllOperationsCanceled").withArgs(admin);
      await expect(manager.connect(admin).execute(manager, grant)).to.be.revertedWithCustomError(
        manager,
        "AccessManagerNotScheduled",
      );
      expect(await manager.suspendedUntil(treasurer)).to.equal(0);
      await expect(manager.connect(treasurer).schedule(vault, approve, 0)).to.emit(manager, "OperationScheduled");
    });

    it("makes schedule revert with AccountSuspended for exactly 90 days [DEPLOY-11]", async () => {
      const { manager, admin, council, grant } = await loadFixture(fixture);
      const suspension = await manager.connect(council).suspend(admin);
      const until = (await time.latest()) + SUSPENSION;
      await expect(suspension).to.emit(manager, "SuspensionSet").withArgs(admin, until);
      expect(await manager.suspendedUntil(admin)).to.equal(until);
      const schedule = manager.interface.encodeFunctionData("schedule", [await manager.getAddress(), grant, 0]);
      await expect(manager.connect(admin).multicall([schedule])).to.be.revertedWithCustomError(
        manager,
        "AccountSuspended",
      );

      await time.setNextBlockTimestamp(until - 1);
      await expect(manager.connect(admin).schedule(manager, grant, 0))
        .to.be.revertedWithCustomError(manager, "AccountSuspended")
        .withArgs(admin, until);
      await time.setNextBlockTimestamp(until);
      await expect(manager.connect(admin).schedule(manager, grant, 0)).to.emit(manager, "OperationScheduled");
    });

    it("restarts the 90-day suspension if the council suspends the account again", async () => {
      const { manager, admin, council, grant } = await loadFixture(fixture);
      await manager.connect(council).suspend(admin);
      await time.increase(SUSPENSION - DAY);
      await manager.connect(council).suspend(admin);
      const until = (await time.latest()) + SUSPENSION;
      await time.increase(2 * DAY);
      await expect(manager.connect(admin).schedule(manager, grant, 0))
        .to.be.revertedWithCustomError(manager, "AccountSuspended")
        .withArgs(admin, until);
    });

    it("ends the suspension with the council's term if less than 90 days of the term are left [DEPLOY-11]", async () => {
      const { manager, admin, council, appointedAt, grant } = await loadFixture(fixture);
      await time.increaseTo(appointedAt + TERM - DAY);
      await manager.connect(council).suspend(admin);
      expect(await manager.suspendedUntil(admin)).to.equal(appointedAt + TERM);
      await time.setNextBlockTimestamp(appointedAt + TERM);
      await expect(manager.connect(admin).schedule(manager, grant, 0)).to.emit(manager, "OperationScheduled");
      await expect(manager.connect(council).suspend(admin)).to.be.revertedWithCustomError(manager, "NotActiveCouncil");
    });

    it("ends the suspension when ADMIN appoints a council, even the same one [DEPLOY-11]", async () => {
      const { manager, vault, admin, treasurer, council, approve } = await loadFixture(fixture);
      const appoint = manager.interface.encodeFunctionData("appointCouncil", [council.address]);
      await manager.connect(council).suspend(treasurer);
      await manager.connect(admin).schedule(manager, appoint, 0);
      await time.increase(DELAY);
      await manager.connect(admin).execute(manager, appoint);
      expect(await manager.suspendedUntil(treasurer)).to.equal(0);
      await expect(manager.connect(treasurer).schedule(vault, approve, 0)).to.emit(manager, "OperationScheduled");
    });
  });

  describe("liftSuspension", () => {
    it("reverts with NotActiveCouncil if the suspended account calls it", async () => {
      const { manager, admin, council } = await loadFixture(fixture);
      await manager.connect(council).suspend(admin);
      await expect(manager.connect(admin).liftSuspension(admin))
        .to.be.revertedWithCustomError(manager, "NotActiveCouncil")
        .withArgs(admin);
    });

    it("lets the account schedule calls again, and does not restore its canceled calls [DEPLOY-11]", async () => {
      const { manager, admin, council, grant } = await loadFixture(fixture);
      await manager.connect(admin).schedule(manager, grant, 0);
      await manager.connect(council).suspend(admin);
      await expect(manager.connect(council).liftSuspension(admin)).to.emit(manager, "SuspensionSet").withArgs(admin, 0);
      expect(await manager.getSchedule(await manager.hashOperation(admin, manager, grant))).to.equal(0);
      await expect(manager.connect(admin).schedule(manager, grant, 0)).to.emit(manager, "OperationScheduled");
    });
  });

  describe("revokeGuardian, by which the security council removes the emergency account", () => {
    it("lets the council revoke GUARDIAN and PAUSER together, and reverts with NotActiveCouncil for ADMIN", async () => {
      const { manager, admin, council, guardian } = await loadFixture(fixture);
      await expect(manager.connect(admin).revokeGuardian(guardian)).to.be.revertedWithCustomError(
        manager,
        "NotActiveCouncil",
      );
      await manager.connect(council).revokeGuardian(guardian);
      for (const role of [GUARDIAN_ROLE, PAUSER_ROLE]) {
        expect((await manager.hasRole(role, guardian)).isMember).to.equal(false);
      }
    });

    it("revokes PAUSER from a former guardian that has already renounced the GUARDIAN role", async () => {
      const { manager, council, guardian } = await loadFixture(fixture);
      await manager.connect(guardian).renounceRole(GUARDIAN_ROLE, guardian);
      await manager.connect(council).revokeGuardian(guardian);
      expect((await manager.hasRole(PAUSER_ROLE, guardian)).isMember).to.equal(false);
    });

    it("reverts with NeverGuardian for an account that has PAUSER but was never a guardian [DEPLOY-8]", async () => {
      const { manager, council, registry } = await loadFixture(fixture);
      await expect(manager.connect(council).revokeGuardian(registry))
        .to.be.revertedWithCustomError(manager, "NeverGuardian")
        .withArgs(registry);
    });
  });

  describe("replaceGuardian", () => {
    it("lets only the RECOVERY role appoint a guardian, once, and reverts with NoGuardianToReplace until the council has revoked one", async () => {
      const { manager, council, guardian, stranger, registry: recovery } = await loadFixture(fixture);
      const replace = () => manager.connect(recovery).replaceGuardian(stranger);
      await expect(replace()).to.be.revertedWithCustomError(manager, "NoGuardianToReplace");
      await manager.connect(council).revokeGuardian(guardian);
      expect(await manager.isGuardianVacant()).to.equal(true);
      await expect(manager.connect(council).replaceGuardian(council)).to.be.revertedWithCustomError(
        manager,
        "AccessManagerUnauthorizedAccount",
      );
      await replace();
      for (const role of [GUARDIAN_ROLE, PAUSER_ROLE]) {
        expect(await manager.hasRole(role, stranger)).to.deep.equal([true, 0n]);
      }
      await expect(replace()).to.be.revertedWithCustomError(manager, "NoGuardianToReplace");
    });
  });

  describe("security council's term", () => {
    it("does not let the council reappoint itself, or schedule or execute calls that need a role [DEPLOY-8]", async () => {
      const { manager, vault, council, grant, approve } = await loadFixture(fixture);
      const own = manager.connect(council);
      const appoint = manager.interface.encodeFunctionData("appointCouncil", [council.address]);
      await expect(own.appointCouncil(council)).to.be.revertedWithCustomError(
        manager,
        "AccessManagerUnauthorizedAccount",
      );
      for (const [target, data] of [
        [manager, appoint],
        [manager, grant],
        [vault, approve],
      ] as const) {
        await expect(own.execute(target, data)).to.be.revertedWithCustomError(manager, "AccessManagerUnauthorizedCall");
        await expect(own.schedule(target, data, 0)).to.be.revertedWithCustomError(
          manager,
          "AccessManagerUnauthorizedCall",
        );
      }
    });

    it("ends the council's powers exactly 730 days after its appointment [DEPLOY-8]", async () => {
      const { manager, admin, council, guardian, appointedAt, grant } = await loadFixture(fixture);
      expect(await manager.councilExpiresAt()).to.equal(appointedAt + TERM);
      await time.increaseTo(appointedAt + TERM - 10);
      await manager.connect(admin).schedule(manager, grant, 0);
      await time.increaseTo(appointedAt + TERM - 1);
      expect(await manager.isActiveCouncil(council)).to.equal(true);
      await time.increaseTo(appointedAt + TERM);
      expect(await manager.isActiveCouncil(council)).to.equal(false);
      const own = manager.connect(council);
      await expect(own.cancel(admin, manager, grant)).to.be.revertedWithCustomError(
        manager,
        "AccessManagerUnauthorizedCancel",
      );
      await expect(own.cancelAll(admin)).to.be.revertedWithCustomError(manager, "NotActiveCouncil");
      await expect(own.revokeGuardian(guardian)).to.be.revertedWithCustomError(manager, "NotActiveCouncil");
    });

    it("lets ADMIN renew, replace or remove the council only by a scheduled call, which resets the term to 730 days", async () => {
      const { manager, admin, council, stranger } = await loadFixture(fixture);
      for (const next of [council.address, stranger.address, ZeroAddress]) {
        await expect(manager.connect(admin).appointCouncil(next)).to.be.revertedWithCustomError(
          manager,
          "AccessManagerNotScheduled",
        );
        await manager
          .connect(admin)
          .schedule(manager, manager.interface.encodeFunctionData("appointCouncil", [next]), 0);
        const now = (await time.latest()) + DELAY;
        await time.setNextBlockTimestamp(now);
        await expect(manager.connect(admin).appointCouncil(next))
          .to.emit(manager, "CouncilAppointed")
          .withArgs(next, now + TERM);
        expect([await manager.council(), await manager.councilExpiresAt()]).to.deep.equal([next, now + TERM]);
        expect(await manager.isActiveCouncil(council)).to.equal(next === council.address);
      }
    });
  });
});
