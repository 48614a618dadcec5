import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { signerWallets } from "../../support/contracts/crosschain";
import { BOND } from "../../support/contracts/staking";
import {
  ABSENCE,
  DAY,
  DEPOSIT,
  INTERVAL,
  PAUSER_ROLE,
  RETURN,
  STATUS,
  admit,
  at,
  claim,
  deployPublished,
  deployRegistered,
  now,
  setBond,
  type RegistryFixture,
} from "../../support/contracts/validators";

async function deployRevoked(): Promise<RegistryFixture & { since: bigint }> {
  const fixture = await loadFixture(deployPublished);
  await fixture.registry.connect(fixture.members[0]!.account).revoke();
  return { ...fixture, since: await now() };
}

describe("ValidatorRegistry: validator status", () => {
  describe("revoke (leaving voluntarily) and jailMissing (removal for being offline)", () => {
    it("reverts with NotAMember if the validator has already left or never registered", async () => {
      const fixture = await loadFixture(deployPublished);
      const { registry, members, others, stranger, admin } = fixture;
      await admit(fixture, others[0]!);
      await registry.setLiveness(admin);
      await registry.connect(members[0]!.account).revoke();
      const gone = members[0]!;
      const never = await stranger.getAddress();
      await expect(registry.connect(gone.account).revoke())
        .to.be.revertedWithCustomError(registry, "NotAMember")
        .withArgs(gone.address);
      await expect(registry.connect(stranger).revoke())
        .to.be.revertedWithCustomError(registry, "NotAMember")
        .withArgs(never);
      await expect(registry.jailMissing(never)).to.be.revertedWithCustomError(registry, "NotAMember").withArgs(never);
    });

    it("reverts with WrongCaller if jailMissing is not called by the liveness contract", async () => {
      const { registry, members, stranger } = await loadFixture(deployPublished);
      const as = registry.connect(stranger);
      await expect(as.jailMissing(members[0]!.address))
        .to.be.revertedWithCustomError(registry, "WrongCaller")
        .withArgs(stranger, await registry.liveness());
    });

    it("removes the validator from the active set and leaves its collateral untouched", async () => {
      const fixture = await loadFixture(deployPublished);
      const { registry, nodes, delegation, members } = fixture;
      await registry.setLiveness(fixture.admin);
      for (const member of members.slice(0, 2)) await setBond(fixture, member, 10_000n);
      for (const [index, absence, leave, bond] of [
        [0, ABSENCE.revoked, () => registry.connect(members[0]!.account).revoke(), 10_000n],
        [1, ABSENCE.missed, () => registry.jailMissing(members[1]!.address), 9_999n],
      ] as const) {
        const { address, key, position } = members[index]!;
        await expect(leave()).to.emit(registry, "StatusSet").withArgs(address, STATUS.inactive, absence);
        const record = await registry.operatorOf(address);
        expect([record.status, record.absence, record.inactiveSince]).to.deep.equal([
          STATUS.inactive,
          absence,
          await now(),
        ]);
        expect(await registry.members()).to.equal(4 - index);
        expect(await registry.activeSigners()).to.not.include(key.address);
        expect(await delegation.bondOf(address)).to.equal(bond);
        expect(await nodes.principalOf(position)).to.equal(DEPOSIT);
        expect(await nodes.boundPosition(address)).to.equal(position);
      }
    });
  });

  describe("unjail", () => {
    it("reverts with WrongOperatorStatus if the caller is not an inactive validator", async () => {
      const { registry, members, stranger } = await loadFixture(deployRevoked);
      await expect(registry.connect(members[1]!.account).unjail())
        .to.be.revertedWithCustomError(registry, "WrongOperatorStatus")
        .withArgs(members[1]!.address, STATUS.active, STATUS.inactive);
      await expect(registry.connect(stranger).unjail()).to.be.revertedWithCustomError(registry, "WrongOperatorStatus");
    });

    it("reverts with ReturnTooLate seven days after the validator left", async () => {
      const { registry, members, since } = await loadFixture(deployRevoked);
      await at(since + RETURN);
      await expect(registry.connect(members[0]!.account).unjail())
        .to.be.revertedWithCustomError(registry, "ReturnTooLate")
        .withArgs(since + RETURN, since + RETURN);
    });

    it("returns the validator to the active set in the last second of the seven-day window", async () => {
      const { registry, members, since } = await loadFixture(deployRevoked);
      await at(since + RETURN - 1n);
      await expect(registry.connect(members[0]!.account).unjail())
        .to.emit(registry, "StatusSet")
        .withArgs(members[0]!.address, STATUS.active, ABSENCE.revoked);
      expect((await registry.operatorOf(members[0]!.address)).status).to.equal(STATUS.active);
      expect(await registry.activeSigners()).to.include(members[0]!.key.address);
      expect(await registry.members()).to.equal(5);
      expect(await registry.closableAt(members[0]!.address)).to.equal(0);
    });
  });

  describe("close (permanently ends a validator's registration)", () => {
    it("reverts with WrongOperatorStatus if the validator is still active", async () => {
      const { registry, members } = await loadFixture(deployPublished);
      await expect(registry.close(members[0]!.address))
        .to.be.revertedWithCustomError(registry, "WrongOperatorStatus")
        .withArgs(members[0]!.address, STATUS.active, STATUS.inactive);
    });

    it("lets anyone close a validator's registration exactly seven days after it left, and not a second earlier [VAL-5]", async () => {
      const { registry, nodes, delegation, members, stranger, since } = await loadFixture(deployRevoked);
      const { address } = members[0]!;
      await time.increase(INTERVAL);
      await registry.publishEpoch();
      expect(await registry.closableAt(address)).to.equal(since + RETURN);
      await at(since + RETURN - 1n);
      await expect(registry.close(address))
        .to.be.revertedWithCustomError(registry, "CloseTooEarly")
        .withArgs(since + RETURN - 1n, since + RETURN);
      await at(since + RETURN);
      await expect(registry.connect(stranger).close(address))
        .to.emit(registry, "StatusSet")
        .withArgs(address, STATUS.closed, ABSENCE.revoked);
      expect(await nodes.depositOf(address)).to.deep.equal([members[0]!.position, since + RETURN + BOND]);
      expect((await delegation.poolOf(address)).closed).to.equal(true);
      await expect(registry.close(address))
        .to.be.revertedWithCustomError(registry, "WrongOperatorStatus")
        .withArgs(address, STATUS.closed, STATUS.inactive);
    });

    it("reverts with CloseTooEarly while the latest signer set is valid and contains the validator's key [VAL-5]", async () => {
      const { registry, members, since } = await loadFixture(deployRevoked);
      const { address } = members[0]!;
      const { validUntil } = await registry.epochRecord(1);
      await at(validUntil);
      await expect(registry.close(address))
        .to.be.revertedWithCustomError(registry, "CloseTooEarly")
        .withArgs(validUntil, since + RETURN);
    });

    it("delays closing until the signer set that contains the validator's previous key has expired", async () => {
      const { registry, members } = await loadFixture(deployPublished);
      const member = members[0]!;
      const as = registry.connect(member.account);
      const key = signerWallets(1, "second")[0]!;
      await as.setSigner(key.address, await claim(registry, member.address, key));
      await as.revoke();
      const { validUntil } = await registry.epochRecord(1);
      expect(await registry.closableAt(member.address)).to.be.above(validUntil);
    });

    it("allows closing after just seven days if the validator was never in a signer set", async () => {
      const { registry, members } = await loadFixture(deployRegistered);
      const { address, account } = members[0]!;
      await registry.connect(account).revoke();
      expect(await registry.closableAt(address)).to.equal((await now()) + RETURN);
    });

    it("works without a role or a new signer set, even while all lanes are paused [VAL-8]", async () => {
      const { registry, gateway, manager, admin, members } = await loadFixture(deployRevoked);
      await manager.grantRole(PAUSER_ROLE, await admin.getAddress(), 0);
      await gateway.pauseAll();
      await manager.revokeRole(PAUSER_ROLE, await registry.getAddress());
      await manager.setTargetClosed(await registry.getAddress(), true);
      await time.increase(8n * DAY);
      await registry.close(members[0]!.address);
      expect((await registry.operatorOf(members[0]!.address)).status).to.equal(STATUS.closed);
    });
  });
});
