import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { concat, id, toBeHex } from "ethers";
import { HOME, REMOTE, STATUS, at, sendIdOf } from "../../support/contracts/qsc";
import {
  HELD,
  deployHookedBridge,
  deployHostileBridge,
  deployTaxingBridge,
  type Bridge,
} from "../../support/contracts/lockbox";
import type { HookedERC20Mock } from "../../../typechain-types";

/** A bridge on which alice locked 400, which bob has on the remote chain. */
async function hooked(): Promise<Bridge<HookedERC20Mock>> {
  const bridge = await deployHookedBridge();
  const { lockbox, homeGateway, remoteGateway, alice, bob } = bridge;
  const sendId = await sendIdOf(lockbox, lockbox.connect(alice).qcpExchange(at(REMOTE, bob), 400n));
  await homeGateway.deliver(sendId, remoteGateway);
  return bridge;
}

describe("Lockbox with hostile tokens", function () {
  it("reverts with InexactTransfer for a fee-on-transfer token [QSC-11]", async function () {
    const { token, lockbox, alice } = await loadFixture(deployHostileBridge);
    await token.setFee(100n);
    await expect(lockbox.connect(alice).qcpExchange(at(REMOTE, alice), 1_000n))
      .to.be.revertedWithCustomError(lockbox, "InexactTransfer")
      .withArgs(990n, 1_000n);
  });

  it("reverts new locks with LockedNotCovered after a negative rebase shrinks its balance, but still releases tokens", async function () {
    const { token, lockbox, remote, homeGateway, remoteGateway, alice, bob } = await loadFixture(deployHostileBridge);
    const there = await sendIdOf(lockbox, lockbox.connect(alice).qcpExchange(at(REMOTE, bob), 1_000n));
    await homeGateway.deliver(there, remoteGateway);
    await token.burn(lockbox, 1n);
    await expect(lockbox.connect(alice).qcpExchange(at(REMOTE, alice), 1n))
      .to.be.revertedWithCustomError(lockbox, "LockedNotCovered")
      .withArgs(999n, 1_000n);
    const back = await sendIdOf(remote, remote.connect(bob).qcpExchange(at(HOME, bob), 999n));
    await expect(remoteGateway.deliver(back, homeGateway)).to.changeTokenBalance(token, bob, 999n);
  });

  it("fails to lock, release or refund while the token's transfer returns false, and refunds once it works again", async function () {
    const { token, lockbox, remote, homeGateway, remoteGateway, alice, bob } = await loadFixture(deployHostileBridge);
    const failed = await sendIdOf(lockbox, lockbox.connect(alice).qcpExchange(at(REMOTE, bob), 10n));
    await homeGateway.fail(failed);
    const there = await sendIdOf(lockbox, lockbox.connect(alice).qcpExchange(at(REMOTE, bob), 10n));
    await homeGateway.deliver(there, remoteGateway);
    await token.setReturnsFalse(true);
    await expect(lockbox.connect(alice).qcpExchange(at(REMOTE, alice), 1n))
      .to.be.revertedWithCustomError(lockbox, "SafeERC20FailedOperation")
      .withArgs(token);
    await expect(lockbox.qcpReclaim(failed))
      .to.be.revertedWithCustomError(lockbox, "SafeERC20FailedOperation")
      .withArgs(token);
    const back = await sendIdOf(remote, remote.connect(bob).qcpExchange(at(HOME, bob), 10n));
    await remoteGateway.deliver(back, homeGateway);
    expect(await remoteGateway.statusOf(back)).to.equal(STATUS.failedFinal);
    await token.setReturnsFalse(false);
    await expect(lockbox.qcpReclaim(failed)).to.changeTokenBalance(token, alice, 10n);
    await expect(remote.qcpReclaim(back)).to.changeTokenBalance(remote, bob, 10n);
    expect(await lockbox.locked()).to.equal(10n);
  });

  it("locks and releases a token whose transfer has no return value", async function () {
    const { token, lockbox, remote, homeGateway, remoteGateway, alice, bob } = await loadFixture(hooked);
    await token.setReturnsNothing(true);
    await expect(lockbox.connect(alice).qcpExchange(at(REMOTE, bob), 5n)).to.changeTokenBalance(token, lockbox, 5n);
    const back = await sendIdOf(remote, remote.connect(bob).qcpExchange(at(HOME, bob), 400n));
    await expect(remoteGateway.deliver(back, homeGateway)).to.changeTokenBalance(token, bob, 400n);
  });

  it("ignores the permit and uses the existing allowance if the token does not support ERC-2612", async function () {
    const { token, lockbox, alice, bob } = await loadFixture(hooked);
    const permit = { deadline: 0n, v: 27n, r: id("r"), s: id("s") };
    await expect(
      lockbox.connect(alice).qcpExchangeWithPermit(at(REMOTE, bob), 5n, 0n, 0n, permit),
    ).to.changeTokenBalance(token, lockbox, 5n);
  });

  describe("when a token's transfers become costly after it was locked", function () {
    async function taxing() {
      const bridge = await deployTaxingBridge();
      const { lockbox, remote, homeGateway, remoteGateway, alice, bob } = bridge;
      const there = await sendIdOf(lockbox, lockbox.connect(alice).qcpExchange(at(REMOTE, bob), 1_000n));
      await homeGateway.deliver(there, remoteGateway);
      const unlock = (amount: bigint) => {
        const payload = concat([bob.address, bob.address, toBeHex(amount, 12)]);
        return homeGateway.executeOrRevert(id("receive"), REMOTE, remote, lockbox, payload);
      };
      return { ...bridge, unlock };
    }

    it("releases a token whose transfer costs 300,000 gas only if the sender sets a higher message gas limit", async function () {
      const { token, remote, homeGateway, remoteGateway, bob } = await loadFixture(taxing);
      await token.setTransferGas(300_000n);
      for (const [gasLimit, arrives] of [
        [250_000n, 0n],
        [500_000n, 400n],
      ] as const) {
        const back = await sendIdOf(remote, remote.connect(bob).qcpExchangeWith(at(HOME, bob), 400n, 0n, gasLimit));
        await expect(remoteGateway.deliver(back, homeGateway)).to.changeTokenBalance(token, bob, arrives);
      }
    });

    it("releases and refunds tokens even if the lockbox's balance falls by less than the amount, or rises", async function () {
      const { token, lockbox, homeGateway, alice, bob, unlock } = await loadFixture(taxing);
      const failed = await sendIdOf(lockbox, lockbox.connect(alice).qcpExchange(at(REMOTE, bob), 30n));
      await homeGateway.fail(failed);
      await token.setSurcharge(lockbox, -5n);
      await expect(unlock(500n)).to.changeTokenBalances(token, [bob, lockbox], [500n, -495n]);
      await expect(unlock(1n)).to.changeTokenBalances(token, [bob, lockbox], [1n, 4n]);
      await expect(lockbox.qcpReclaim(failed)).to.changeTokenBalances(token, [alice, lockbox], [30n, -25n]);
      expect(await lockbox.locked()).to.equal(499n);
    });

    it("reverts with InexactTransfer if a release debits the lockbox more than the amount, unless it holds enough surplus tokens [QSC-11]", async function () {
      const { token, lockbox, alice, bob, unlock } = await loadFixture(taxing);
      await token.setSurcharge(lockbox, 2n);
      await token.connect(alice).transfer(lockbox, 1n);
      await expect(unlock(500n)).to.be.revertedWithCustomError(lockbox, "InexactTransfer").withArgs(502n, 500n);
      await token.connect(alice).transfer(lockbox, 1n);
      await expect(unlock(500n)).to.changeTokenBalances(token, [bob, lockbox], [500n, -502n]);
      expect([await lockbox.locked(), await token.balanceOf(lockbox)]).to.deep.equal([500n, 500n]);
    });
  });

  describe("when a token makes external calls during a transfer", function () {
    for (const hook of ["setBefore", "setAfter"] as const) {
      const when = hook === "setBefore" ? "before" : "after";

      it(`adds both amounts to the locked total if the token reenters with a second bridge transfer ${when} the first one's tokens move`, async function () {
        const { token, lockbox, alice, bob } = await loadFixture(hooked);
        const inner = lockbox.interface.encodeFunctionData("qcpExchange", [at(REMOTE, bob), 7n]);
        await token[hook](lockbox, inner);
        await expect(lockbox.connect(alice).qcpExchange(at(REMOTE, bob), 5n)).to.changeTokenBalances(
          token,
          [alice, token, lockbox],
          [-5n, -7n, 12n],
        );
        expect(await lockbox.locked()).to.equal(412n);
      });

      it(`reverts with InexactTransfer if a lock moves no tokens, even if the token reenters with an equal lock ${when} that transfer [QSC-11]`, async function () {
        const { token, lockbox, alice, bob } = await loadFixture(hooked);
        const inner = lockbox.interface.encodeFunctionData("qcpExchange", [at(REMOTE, bob), 5n]);
        await token[hook](lockbox, inner);
        await token.skipNext();
        await expect(lockbox.connect(alice).qcpExchange(at(REMOTE, bob), 5n))
          .to.be.revertedWithCustomError(lockbox, "InexactTransfer")
          .withArgs(0n, 5n);
      });

      it(`completes another user's incoming transfer that the token's hook delivers ${when} the tokens move`, async function () {
        const { token, lockbox, remote, homeGateway, remoteGateway, alice, bob } = await loadFixture(hooked);
        const victim = await sendIdOf(remote, remote.connect(bob).qcpExchange(at(HOME, bob), 400n));
        const delivery = remoteGateway.interface.encodeFunctionData("deliver", [
          victim,
          await homeGateway.getAddress(),
        ]);
        await token[hook](remoteGateway, delivery);
        await expect(lockbox.connect(alice).qcpExchange(at(REMOTE, alice), 5n)).to.changeTokenBalances(
          token,
          [alice, bob, lockbox],
          [-5n, 400n, -395n],
        );
        expect(await remoteGateway.statusOf(victim)).to.equal(STATUS.succeeded);
        expect(await lockbox.locked()).to.equal(5n);
      });

      it(`reverts with NothingToReclaim if the token reenters qcpReclaim for the same transfer ${when} the tokens move`, async function () {
        const { token, lockbox, homeGateway, alice, bob } = await loadFixture(hooked);
        const sendId = await sendIdOf(lockbox, lockbox.connect(alice).qcpExchange(at(REMOTE, bob), 30n));
        await homeGateway.fail(sendId);
        await token[hook](lockbox, lockbox.interface.encodeFunctionData("qcpReclaim", [sendId]));
        await expect(lockbox.qcpReclaim(sendId))
          .to.be.revertedWithCustomError(lockbox, "NothingToReclaim")
          .withArgs(sendId);
        expect(await lockbox.exchangeOf(sendId)).to.deep.equal([alice.address, 30n]);
      });

      it(`keeps the locked total correct if a new bridge transfer is nested in a release, ${when} the tokens arrive`, async function () {
        const { token, lockbox, remote, homeGateway, alice, bob } = await loadFixture(hooked);
        const inner = lockbox.interface.encodeFunctionData("qcpExchange", [at(REMOTE, bob), 50n]);
        await token[hook](lockbox, inner);
        const payload = concat([alice.address, bob.address, toBeHex(400n, 12)]);
        const receive = homeGateway.executeOrRevert(id("receive"), REMOTE, remote, lockbox, payload);
        await expect(receive).to.changeTokenBalances(token, [bob, token, lockbox], [400n, -50n, -350n]);
        expect(await lockbox.locked()).to.equal(50n);
      });
    }

    it("reverts a release with InexactTransfer and keeps the locked total if the token's transfer moves no tokens", async function () {
      const { token, lockbox, remote, homeGateway, alice, bob } = await loadFixture(hooked);
      await token.skipNext();
      const payload = concat([alice.address, bob.address, toBeHex(9n, 12)]);
      await expect(homeGateway.executeOrRevert(id("receive"), REMOTE, remote, lockbox, payload))
        .to.be.revertedWithCustomError(lockbox, "InexactTransfer")
        .withArgs(0n, 9n);
      expect(await lockbox.locked()).to.equal(400n);
      expect(await token.balanceOf(alice)).to.equal(HELD - 400n);
    });
  });
});
