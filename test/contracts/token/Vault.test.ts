import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { deployVault as deployFixture } from "../../support/contracts/token";

async function deploy() {
  const fixture = await deployFixture();
  const target = await ethers.deployContract("FundableMock", [fixture.cos]);
  return { ...fixture, target };
}

describe("Vault", function () {
  it("reverts approve, fund and transfer for every caller but the treasurer [TOKEN-2]", async function () {
    const { vault, cos, target, admin, alice } = await loadFixture(deploy);
    for (const stranger of [admin, alice]) {
      const as = vault.connect(stranger);
      const calls = [
        () => as.approve(cos, stranger, 1n),
        () => as.fund(cos, target, 1n, 9n),
        () => as.transfer(cos, stranger, 1n),
      ];
      for (const call of calls) {
        await expect(call()).to.be.revertedWithCustomError(vault, "AccessManagedUnauthorized").withArgs(stranger);
      }
    }
  });

  describe("approve", function () {
    it("lets the spender transfer up to the approved amount and no more", async function () {
      const { vault, cos, bob } = await loadFixture(deploy);
      await expect(vault.approve(cos, bob, 5n))
        .to.emit(vault, "VaultApproved")
        .withArgs(cos, bob, 5n);
      await expect(cos.connect(bob).transferFrom(vault, bob, 6n)).to.be.revertedWithCustomError(
        cos,
        "ERC20InsufficientAllowance",
      );
      await cos.connect(bob).transferFrom(vault, bob, 5n);
      expect(await cos.balanceOf(bob)).to.equal(5n);
    });

    it("replaces the spender's previous allowance", async function () {
      const { vault, cos, bob } = await loadFixture(deploy);
      await vault.approve(cos, bob, 5n);
      await vault.approve(cos, bob, 0n);
      expect(await cos.allowance(vault, bob)).to.equal(0n);
    });
  });

  describe("spendersOf", function () {
    it("lists each token's spenders in pages, until they are revoked [TOKEN-10]", async function () {
      const { vault, cos, alice, bob, carol } = await loadFixture(deploy);
      for (const spender of [alice, bob, carol, alice]) await vault.approve(cos, spender, 5n);
      expect(await vault.spendersOf(cos, 0, 2)).to.deep.equal([alice.address, bob.address]);
      expect(await vault.spendersOf(cos, 2, 4)).to.deep.equal([carol.address]);
      expect(await vault.spendersOf(cos, 4, 6)).to.deep.equal([]);
      expect(await vault.spendersOf(alice, 0, 9)).to.deep.equal([]);
      await vault.approve(cos, alice, 0n);
      expect([...(await vault.spendersOf(cos, 0, 9))]).to.have.members([bob.address, carol.address]);
    });
  });

  describe("fund", function () {
    it("resets the funded contract's allowance to zero even if another approved spender pulls the amount during the call [TOKEN-10]", async function () {
      const { vault, cos, target, bob } = await loadFixture(deploy);
      const accomplice = await ethers.deployContract("FundableMock", [cos]);
      await vault.approve(cos, accomplice, 100n);
      await accomplice.setReaction(
        cos,
        cos.interface.encodeFunctionData("transferFrom", [vault.target, bob.address, 100n]),
      );
      await target.setShortfall(100n);
      await target.setReaction(accomplice, accomplice.interface.encodeFunctionData("fund", [0n, 9n]));
      await expect(vault.fund(cos, target, 100n, 9n)).to.changeTokenBalance(cos, bob, 100n);
      expect(await cos.allowance(vault, target)).to.equal(0n);
    });

    it("reverts with FundingMismatch if the target contract pulls less than the amount", async function () {
      const { vault, cos, target } = await loadFixture(deploy);
      await target.setShortfall(1n);
      await expect(vault.fund(cos, target, 100n, 9n))
        .to.be.revertedWithCustomError(vault, "FundingMismatch")
        .withArgs(99n, 100n);
    });

    it("reverts if the target contract reenters fund or transfer", async function () {
      const { vault, cos, target, manager, treasurer } = await loadFixture(deploy);
      await manager.grantRole(8n, target, 0);
      for (const reaction of [
        vault.interface.encodeFunctionData("fund", [await cos.getAddress(), await target.getAddress(), 1n, 9n]),
        vault.interface.encodeFunctionData("transfer", [await cos.getAddress(), treasurer.address, 1n]),
      ]) {
        await target.setReaction(vault, reaction);
        await expect(vault.fund(cos, target, 100n, 9n)).to.be.revertedWithCustomError(
          vault,
          "ReentrancyGuardReentrantCall",
        );
      }
    });

    it("passes the amount and the end time to the target contract, and leaves it no allowance", async function () {
      const { vault, cos, target } = await loadFixture(deploy);
      await vault.approve(cos, target, 7n);
      const funding = vault.fund(cos, target, 100n, 9n);
      await expect(funding).to.emit(vault, "VaultFunded").withArgs(cos, target, 100n, 9n);
      await expect(funding).to.changeTokenBalances(cos, [vault, target], [-100n, 100n]);
      expect(await target.fundedUntil()).to.equal(9n);
      expect(await cos.allowance(vault, target)).to.equal(0n);
      expect(await vault.spendersOf(cos, 0, 9)).to.deep.equal([]);
    });
  });

  describe("transfer", function () {
    it("reverts with ERC20InsufficientBalance for more than the vault's balance", async function () {
      const { vault, cos, bob } = await loadFixture(deploy);
      const all = await cos.balanceOf(vault);
      await expect(vault.transfer(cos, bob, all + 1n))
        .to.be.revertedWithCustomError(cos, "ERC20InsufficientBalance")
        .withArgs(vault, all, all + 1n);
    });

    it("sends the tokens to the receiver and emits VaultTransferred", async function () {
      const { vault, cos, bob } = await loadFixture(deploy);
      const transfer = vault.transfer(cos, bob, 3n);
      await expect(transfer).to.emit(vault, "VaultTransferred").withArgs(cos, bob, 3n);
      await expect(transfer).to.changeTokenBalances(cos, [vault, bob], [-3n, 3n]);
    });
  });
});
