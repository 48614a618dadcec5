import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, ZeroHash } from "ethers";
import { deploy, signerWallets } from "../../support/contracts/crosschain";
import { BOND, LOCK } from "../../support/contracts/staking";
import {
  DAY,
  DEPOSIT,
  OFFENCE,
  deployRegistry,
  messagesEvidence,
  now,
  register,
  setBond,
} from "../../support/contracts/validators";
import type { Liveness } from "../../../typechain-types";

/** Five registered operators and no epoch, connected as by a deployment. `admin` may call every restricted function. */
async function wired() {
  const fixture = await deployRegistry({ others: 1, slashers: false });
  const { registry, delegation, slashing, members } = fixture;
  const liveness = await deploy<Liveness>("Liveness", [registry, await deploy("ReleaseMock"), 24, 0]);
  await expect(registry.setSlashers(ZeroAddress, slashing)).to.be.revertedWithCustomError(registry, "NotAContract");
  await expect(registry.setSlashers(slashing, ZeroAddress))
    .to.emit(registry, "SlashersSet")
    .withArgs(slashing, ZeroAddress);
  for (const counted of [registry, delegation]) {
    await expect(counted.setLiveness(liveness)).to.emit(counted, "LivenessSet").withArgs(liveness);
  }
  for (const member of members) await register(registry, member);
  await setBond(fixture, members[0]!, 1_000n);
  return { ...fixture, liveness };
}

async function ownSet() {
  return { epoch: 1n, validUntil: (await now()) + DAY, signers: signerWallets(4, "own").map(({ address }) => address) };
}

describe("Validator contracts: limits of an admin that has every role", () => {
  it("reverts with AlreadySet if the admin replaces the registry, the liveness contract or the slashing contracts", async () => {
    const { gateway, nodes, delegation, registry, slashing, liveness, manager, admin, stranger } =
      await loadFixture(wired);
    const [named] = await nodes.queryFilter(nodes.filters.RegistrySet());
    expect(named?.args.registry).to.equal(registry);
    for (const [call, present] of [
      [await gateway.setRegistry.populateTransaction(manager), registry],
      [await nodes.setRegistry.populateTransaction(manager), registry],
      [await delegation.setRegistry.populateTransaction(manager), registry],
      [await delegation.setLiveness.populateTransaction(manager), liveness],
      [await registry.setLiveness.populateTransaction(manager), liveness],
      [await registry.setSlashers.populateTransaction(manager, manager), slashing],
    ] as const) {
      await expect(admin.sendTransaction(call)).to.be.revertedWithCustomError(registry, "AlreadySet").withArgs(present);
      await expect(stranger.sendTransaction(call)).to.be.revertedWithCustomError(registry, "AccessManagedUnauthorized");
    }
  });

  it("reverts with WrongCaller if the admin binds collateral, slashes, settles rewards or sets signers, even via the AccessManager", async () => {
    const { gateway, nodes, delegation, registry, slashing, liveness, manager, admin, members, others } =
      await loadFixture(wired);
    const { address, key } = members[0]!;
    const unbound = others[0]!;
    for (const [call, expected] of [
      [await gateway.setEpoch.populateTransaction(await ownSet()), registry],
      [await nodes.bind.populateTransaction(unbound.address, unbound.position), registry],
      [await nodes.unbind.populateTransaction(address), registry],
      [await nodes.slash.populateTransaction(address), registry],
      [await delegation.open.populateTransaction(admin, 0, 0, 0), registry],
      [await delegation.close.populateTransaction(address), registry],
      [await delegation.updateActiveSet.populateTransaction(address, admin), registry],
      [await delegation.slash.populateTransaction(address, 10_000), registry],
      [await delegation.settle.populateTransaction(0, admin, [admin], []), liveness],
      [await registry.jailMissing.populateTransaction(address), liveness],
      [await registry.slash.populateTransaction(key.address, OFFENCE.block, ZeroHash), slashing],
    ] as const) {
      await expect(admin.sendTransaction(call))
        .to.be.revertedWithCustomError(registry, "WrongCaller")
        .withArgs(admin, expected);
      await expect(manager.execute(call.to, call.data))
        .to.be.revertedWithCustomError(registry, "WrongCaller")
        .withArgs(manager, expected);
    }
  });

  it("reverts with WrongCaller if the admin calls restoreEpoch, before the first epoch or after one has expired [VAL-15]", async () => {
    const { gateway, registry, admin } = await loadFixture(wired);
    await expect(gateway.restoreEpoch(await ownSet()))
      .to.be.revertedWithCustomError(gateway, "WrongCaller")
      .withArgs(admin, registry);

    await registry.publishEpoch();
    await time.increase(8n * DAY);
    const sameKeys = { epoch: 2n, validUntil: (await now()) + DAY, signers: [...(await gateway.signersOf(1))] };
    await expect(gateway.restoreEpoch(sameKeys))
      .to.be.revertedWithCustomError(gateway, "WrongCaller")
      .withArgs(admin, registry);
    await expect(registry.publishEpoch()).to.emit(gateway, "EpochRotated");
  });

  it("still allows epoch publication, slashing and withdrawals after the admin calls setTargetClosed on the contracts [VAL-8]", async () => {
    const { gateway, nodes, delegation, registry, slashing, manager, members, backer, cos } = await loadFixture(wired);
    for (const target of [gateway, nodes, delegation, registry]) await manager.setTargetClosed(target, true);
    await registry.publishEpoch();
    await slashing.proveMessages(...messagesEvidence(members[1]!.key));
    expect(await nodes.unswept()).to.equal(DEPOSIT);

    const { account, address, position, payout } = members[0]!;
    await registry.connect(account).revoke();
    await delegation.connect(backer).undelegate(address, 1_000n);
    await time.increase(LOCK);
    await registry.connect(account).close(address);
    await time.increase(BOND);
    await expect(nodes.connect(account).withdraw(position, payout)).to.changeEtherBalance(payout, DEPOSIT);
    await expect(delegation.connect(backer).withdraw(address, 0, payout)).to.changeTokenBalance(cos, payout, 1_000n);
  });
});
