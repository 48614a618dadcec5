import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { MaxUint256, parseEther } from "ethers";
import { ADMIN_ROLE, GUARDIAN_ROLE, PAUSER_ROLE, TREASURER_ROLE } from "../../deploy/roles/roles";
import { REMOTE_CHAIN } from "../support/scenes/deployment";
import { executeDelayed, fundedAccount, giveCos, loadMainnet } from "../support/scenes/mainnet";

const DAY = 86_400;

describe("AccessManager: key compromise with mainnet parameters", () => {
  describe("a compromised multisig", () => {
    it("cannot grant a role for 16 days, which lets a staker and a delegator withdraw first [DEPLOY-9]", async () => {
      const scene = await loadMainnet();
      const { accessManager: manager, token, cosStaking, delegation } = scene.deployment;
      const holder = await fundedAccount("holder");
      const thief = await fundedAccount("thief");
      const validator = scene.operators[0]!;
      const amount = parseEther("1000");
      await giveCos(scene, holder, 2n * amount);
      for (const pool of [cosStaking!, delegation!]) await token!.cos.connect(holder).approve(pool, MaxUint256);
      const staking = cosStaking!.connect(holder);
      const delegating = delegation!.connect(holder);
      const position = await staking.pledge.staticCall(0, amount, 0);
      await staking.pledge(0, amount, 0);
      const shares = await delegating.delegate.staticCall(validator, amount);
      await delegating.delegate(validator, amount);

      const grant = manager.interface.encodeFunctionData("grantRole", [TREASURER_ROLE, thief.address, 0]);
      await manager.connect(scene.multisig).schedule(manager, grant, 0);
      const scheduledAt = await time.latest();
      // The holder takes 23 hours to notice.
      await time.increase(23 * 3_600);
      await staking.leave(position);
      const unbonding = await delegating.undelegate.staticCall(validator, shares);
      await delegating.undelegate(validator, shares);
      await time.increaseTo(scheduledAt + 16 * DAY - 10);
      await staking.withdraw(position, holder);
      await delegating.withdraw(validator, unbonding, holder);
      expect(await token!.cos.balanceOf(holder)).to.equal(2n * amount);

      await time.setNextBlockTimestamp(scheduledAt + 16 * DAY - 1);
      const execute = () => manager.connect(scene.multisig).execute(manager, grant);
      await expect(execute()).to.be.revertedWithCustomError(manager, "AccessManagerNotReady");
      await time.increaseTo(scheduledAt + 16 * DAY);
      await expect(execute()).to.emit(manager, "RoleGranted");
    });

    it("cannot bypass the security council's cancellation with any admin function or by scheduling many calls [DEPLOY-7]", async () => {
      const { deployment, multisig, council } = await loadMainnet();
      const { accessManager: manager, token } = deployment;
      const thief = (await fundedAccount("thief")).address;
      const vault = await token!.ecosystemVault.getAddress();
      const { interface: abi } = manager;
      const transfer = token!.ecosystemVault.interface.getFunction("transfer").selector;
      const attempts = [
        abi.encodeFunctionData("grantRole", [ADMIN_ROLE, thief, 0]),
        abi.encodeFunctionData("grantRole", [TREASURER_ROLE, multisig.address, 0]),
        abi.encodeFunctionData("setTargetFunctionRole", [vault, [transfer], await manager.PUBLIC_ROLE()]),
        abi.encodeFunctionData("updateAuthority", [vault, thief]),
        abi.encodeFunctionData("setRoleAdmin", [TREASURER_ROLE, 6]),
        abi.encodeFunctionData("setTargetClosed", [await manager.getAddress(), true]),
        abi.encodeFunctionData("appointCouncil", [thief]),
      ];
      for (const data of attempts) {
        await expect(manager.connect(multisig).execute(manager, data)).to.be.revertedWithCustomError(
          manager,
          "AccessManagerNotScheduled",
        );
        await manager.connect(multisig).schedule(manager, data, 0);
        const readyAt = await manager.getSchedule(await manager.hashOperation(multisig, manager, data));
        expect(readyAt).to.equal((await time.latest()) + 16 * DAY);
      }
      await time.increase(16 * DAY - 60);
      await manager.connect(council).cancelAll(multisig);
      await time.increase(60);
      for (const data of attempts) {
        await expect(manager.connect(multisig).execute(manager, data)).to.be.revertedWithCustomError(
          manager,
          "AccessManagerNotScheduled",
        );
      }
    });

    it("cannot schedule calls until 90 days after the security council last suspended it [DEPLOY-11]", async () => {
      const { deployment, multisig, council } = await loadMainnet();
      const manager = deployment.accessManager;
      const grant = manager.interface.encodeFunctionData("grantRole", [TREASURER_ROLE, multisig.address, 0]);
      const schedule = () => manager.connect(multisig).schedule(manager, grant, 0);
      await schedule();
      for (let renewal = 0; renewal < 2; renewal++) {
        await manager.connect(council).suspend(multisig);
        expect(await manager.getSchedule(await manager.hashOperation(multisig, manager, grant))).to.equal(0);
        await time.increase(89 * DAY);
        await expect(schedule()).to.be.revertedWithCustomError(manager, "AccountSuspended");
      }
      await time.increase(DAY);
      await expect(schedule()).to.emit(manager, "OperationScheduled");
    });
  });

  describe("a compromised guardian key", () => {
    it("is replaced, and its pause is lifted, two days after the security council revokes it, despite the 16-day admin delay", async () => {
      const scene = await loadMainnet();
      const { deployment, multisig, guardian, council } = scene;
      const { accessManager: manager, gateway } = deployment;
      const unpause = gateway.interface.encodeFunctionData("unpauseLane", [REMOTE_CHAIN]);
      await gateway.connect(guardian).pauseAll();
      await manager.connect(multisig).schedule(gateway, unpause, 0);
      await manager.connect(guardian).cancel(multisig, gateway, unpause);

      await manager.connect(council).revokeGuardian(guardian);
      const revokedAt = await time.latest();
      const successor = await fundedAccount("new guardian");
      const replace = manager.interface.encodeFunctionData("replaceGuardian", [successor.address]);
      await executeDelayed(scene, multisig, [gateway, unpause], [manager, replace]);

      expect((await manager.hasRole(GUARDIAN_ROLE, successor)).isMember).to.equal(true);
      expect((await gateway.laneState(REMOTE_CHAIN)).paused).to.equal(false);
      expect((await time.latest()) - revokedAt).to.be.below(2 * DAY + 60);
      for (const pause of [
        () => gateway.connect(guardian).pauseAll(),
        () => gateway.connect(guardian).pauseLane(REMOTE_CHAIN),
      ]) {
        await expect(pause()).to.be.revertedWithCustomError(gateway, "AccessManagedUnauthorized");
      }
      await manager.connect(multisig).schedule(gateway, unpause, 0);
      await expect(manager.connect(guardian).cancel(multisig, gateway, unpause)).to.be.revertedWithCustomError(
        manager,
        "AccessManagerUnauthorizedCancel",
      );
    });
  });

  describe("a compromised security council", () => {
    it("cannot block emergency lane pauses by suspending the guardian or the validator registry [DEPLOY-11]", async () => {
      const { deployment, guardian, council } = await loadMainnet();
      const { accessManager: manager, gateway, validatorRegistry } = deployment;
      await manager.connect(council).suspend(guardian);
      await manager.connect(council).suspend(validatorRegistry!);
      const pauseAll = gateway.interface.getFunction("pauseAll").selector;
      expect(await manager.canCall(validatorRegistry!, gateway, pauseAll)).to.deep.equal([true, 0]);
      await gateway.connect(guardian).pauseLane(REMOTE_CHAIN);
      expect((await gateway.laneState(REMOTE_CHAIN)).paused).to.equal(true);
    });

    it("cannot keep the multisig suspended after its own term ends or a new council is appointed [DEPLOY-11]", async () => {
      const scene = await loadMainnet();
      const { deployment, multisig, council } = scene;
      const manager = deployment.accessManager;
      const termEnd = await manager.councilExpiresAt();
      await time.increaseTo(termEnd - 10n);
      await manager.connect(council).suspend(multisig);
      await time.increaseTo(termEnd);

      const successor = await fundedAccount("new council");
      const appoint = manager.interface.encodeFunctionData("appointCouncil", [successor.address]);
      await executeDelayed(scene, multisig, [manager, appoint]);
      await expect(manager.connect(multisig).schedule(manager, appoint, 0)).to.emit(manager, "OperationScheduled");
    });

    it("cannot revoke the validator registry's power to pause, and loses its veto over the multisig after 730 days [DEPLOY-8]", async () => {
      const scene = await loadMainnet();
      const { deployment, multisig, guardian, council, start } = scene;
      const { accessManager: manager, validatorRegistry } = deployment;
      await expect(manager.connect(council).revokeGuardian(validatorRegistry!)).to.be.revertedWithCustomError(
        manager,
        "NeverGuardian",
      );
      expect((await manager.hasRole(PAUSER_ROLE, validatorRegistry!)).isMember).to.equal(true);
      await manager.connect(council).revokeGuardian(guardian);

      await time.increaseTo(start + 730 * DAY + 3_600);
      await expect(manager.connect(council).cancelAll(multisig)).to.be.revertedWithCustomError(
        manager,
        "NotActiveCouncil",
      );
      const restore = manager.interface.encodeFunctionData("grantRole", [GUARDIAN_ROLE, guardian.address, 0]);
      await executeDelayed(scene, multisig, [manager, restore]);
      expect((await manager.hasRole(GUARDIAN_ROLE, guardian)).isMember).to.equal(true);
    });
  });
});
