import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, concat, id, toBeHex } from "ethers";
import { ethers } from "hardhat";
import {
  ADMIN_DELAY,
  HOME,
  LOCAL,
  REMOTE,
  STATUS,
  UNLIMITED,
  at,
  remoteParamsOf,
  sendIdOf,
} from "../../support/contracts/qsc";
import { signPermit } from "../../support/contracts/behaviors/erc2612";
import { HELD, deployCOSBridge, lockboxRolesOf, type Bridge } from "../../support/contracts/lockbox";
import type { COSToken } from "../../../typechain-types";

const RECEIVE_ID = id("receive");
const MAX_AMOUNT = 2n ** 96n - 1n;

function payloadOf(from: string, to: string, amount: bigint): string {
  return concat([from, to, toBeHex(amount, 12)]);
}

/** A bridge on which alice locked 400, which bob has on the remote chain. */
async function bridged(): Promise<Bridge<COSToken>> {
  const bridge = await loadFixture(deployCOSBridge);
  const { lockbox, homeGateway, remoteGateway, alice, bob } = bridge;
  const sendId = await sendIdOf(lockbox, lockbox.connect(alice).qcpExchange(at(REMOTE, bob), 400n));
  await homeGateway.deliver(sendId, remoteGateway);
  return bridge;
}

describe("Lockbox (locks an ERC-20 token that is bridged to another chain)", function () {
  describe("constructor", function () {
    it("reverts with InvalidToken if the token address has no code", async function () {
      const { lockbox, homeGateway, ...of } = await loadFixture(deployCOSBridge);
      await expect(ethers.deployContract("Lockbox", [of.bob, homeGateway, lockboxRolesOf(of), []]))
        .to.be.revertedWithCustomError(lockbox, "InvalidToken")
        .withArgs(of.bob);
    });

    it("reverts if a counterpart is on the local chain, is the zero address, or is the second one for its chain", async function () {
      const { token, lockbox, remote, homeGateway, ...of } = await loadFixture(deployCOSBridge);
      const deploy = (...links: readonly (readonly [bigint, string])[]) =>
        ethers.deployContract("Lockbox", [
          token,
          homeGateway,
          lockboxRolesOf(of),
          links.map(([chainId, counterpart]) => ({ chainId, counterpart, inbound: UNLIMITED })),
        ]);
      const counterpart = await remote.getAddress();
      await expect(deploy([LOCAL, counterpart]))
        .to.be.revertedWithCustomError(lockbox, "InvalidLink")
        .withArgs(LOCAL, counterpart);
      await expect(deploy([REMOTE, ZeroAddress]))
        .to.be.revertedWithCustomError(lockbox, "InvalidLink")
        .withArgs(REMOTE, ZeroAddress);
      await expect(deploy([REMOTE, counterpart], [REMOTE, of.bob.address])).to.be.revertedWithCustomError(
        lockbox,
        "LinkAlreadyRegistered",
      );
    });

    it("registers counterparts with inbound rate limits that apply immediately", async function () {
      const { token, homeGateway, remote, ...of } = await loadFixture(deployCOSBridge);
      const inbound = { capacity: 500n, window: 1_000n };
      const links = [{ chainId: REMOTE, counterpart: remote, inbound }];
      const lockbox = await ethers.deployContract("Lockbox", [token, homeGateway, lockboxRolesOf(of), links]);
      expect(await lockbox.inboundLimit(REMOTE)).to.deep.equal([[500n, 1_000n], 500n, [0n, 0n], 0n]);
      expect(await lockbox.TOKEN()).to.equal(token);
      expect(await lockbox.GATEWAY()).to.equal(homeGateway);
    });
  });

  describe("qcpExchange", function () {
    it("locks the tokens and sends the counterpart the same reclaimable message as a bridgeable token (QSC) would", async function () {
      const { token, lockbox, remote, homeGateway, alice, bob } = await loadFixture(deployCOSBridge);
      const exchange = lockbox.connect(alice).qcpExchange(at(REMOTE, bob), 30n, { value: 5n });
      await expect(exchange).to.changeTokenBalances(token, [alice, lockbox], [-30n, 30n]);
      await expect(exchange).to.changeEtherBalances([lockbox, homeGateway], [0n, 5n]);
      const sendId = await sendIdOf(lockbox, exchange);
      await expect(exchange).to.emit(lockbox, "Exchanged").withArgs(sendId, alice, at(REMOTE, bob), 30n);
      expect(await lockbox.locked()).to.equal(30n);
      expect(await lockbox.exchangeOf(sendId)).to.deep.equal([alice.address, 30n]);
      const sent = await homeGateway.messageOf(sendId);
      expect(sent.sender).to.equal(lockbox);
      expect(sent.recipient).to.equal(remote);
      expect(sent.payload).to.equal(payloadOf(alice.address, bob.address, 30n).toLowerCase());
      expect([sent.reclaimable, sent.deadline, sent.gasLimit]).to.deep.equal([true, 0n, 250_000n]);
    });

    it("mints the locked amount on the remote chain's counterpart token when the message is delivered", async function () {
      const { remote, bob } = await loadFixture(bridged);
      expect(await remote.balanceOf(bob)).to.equal(400n);
      expect(await remote.totalSupply()).to.equal(400n);
    });

    it("reverts without an approval, above the sender's balance, and for an amount of zero or over 96 bits", async function () {
      const { token, lockbox, alice, carol } = await loadFixture(deployCOSBridge);
      await expect(lockbox.connect(carol).qcpExchange(at(REMOTE, alice), 1n))
        .to.be.revertedWithCustomError(token, "ERC20InsufficientAllowance")
        .withArgs(lockbox, 0n, 1n);
      await expect(lockbox.connect(alice).qcpExchange(at(REMOTE, alice), HELD + 1n))
        .to.be.revertedWithCustomError(token, "ERC20InsufficientBalance")
        .withArgs(alice, HELD, HELD + 1n);
      for (const amount of [0n, MAX_AMOUNT + 1n]) {
        await expect(lockbox.connect(alice).qcpExchange(at(REMOTE, alice), amount))
          .to.be.revertedWithCustomError(lockbox, "ExchangeAmountOutOfRange")
          .withArgs(amount, MAX_AMOUNT);
      }
    });

    it("lets the sender reclaim a transfer that failed because the counterpart has not linked the lockbox", async function () {
      const { token, homeGateway, remoteGateway, ...of } = await loadFixture(deployCOSBridge);
      const unlinked = await ethers.deployContract("QSC", [remoteParamsOf(of), remoteGateway], of.admin);
      const links = [{ chainId: REMOTE, counterpart: unlinked, inbound: UNLIMITED }];
      const lockbox = await ethers.deployContract("Lockbox", [token, homeGateway, lockboxRolesOf(of), links]);
      await token.connect(of.alice).approve(lockbox, 5n);
      const sendId = await sendIdOf(lockbox, lockbox.connect(of.alice).qcpExchange(at(REMOTE, of.bob), 5n));
      await homeGateway.deliver(sendId, remoteGateway);
      await expect(lockbox.qcpReclaim(sendId)).to.changeTokenBalance(token, of.alice, 5n);
    });
  });

  describe("qcpExchangeWithPermit", function () {
    async function permitted() {
      const bridge = await loadFixture(deployCOSBridge);
      const { token, lockbox, alice } = bridge;
      await token.connect(alice).approve(lockbox, 0n);
      return { ...bridge, permit: await signPermit(token, alice, lockbox, 30n) };
    }

    it("locks tokens with an ERC-2612 permit, without a separate approval", async function () {
      const { token, lockbox, alice, bob, permit } = await loadFixture(permitted);
      await expect(
        lockbox.connect(alice).qcpExchangeWithPermit(at(REMOTE, bob), 30n, 0n, 0n, permit),
      ).to.changeTokenBalances(token, [alice, lockbox], [-30n, 30n]);
      expect(await token.allowance(alice, lockbox)).to.equal(0n);
    });

    it("still locks the tokens if another account has front-run the permit", async function () {
      const { token, lockbox, alice, bob, carol, permit } = await loadFixture(permitted);
      const { deadline, v, r, s } = permit;
      await token.connect(carol).permit(alice, lockbox, 30n, deadline, v, r, s);
      await expect(
        lockbox.connect(alice).qcpExchangeWithPermit(at(REMOTE, bob), 30n, 0n, 0n, permit),
      ).to.changeTokenBalance(token, lockbox, 30n);
    });

    it("reverts with ERC20InsufficientAllowance if the caller is not the permit's signer or the amount differs", async function () {
      const { token, lockbox, alice, bob, carol, permit } = await loadFixture(permitted);
      for (const [caller, amount] of [
        [carol, 30n],
        [alice, 31n],
      ] as const) {
        await expect(lockbox.connect(caller).qcpExchangeWithPermit(at(REMOTE, bob), amount, 0n, 0n, permit))
          .to.be.revertedWithCustomError(token, "ERC20InsufficientAllowance")
          .withArgs(lockbox, 0n, amount);
      }
    });

    it("passes the deadline and the gas limit on to the cross-chain message", async function () {
      const { lockbox, homeGateway, alice, bob, permit } = await loadFixture(permitted);
      const deadline = BigInt(await time.latest()) + 86_400n;
      const exchange = lockbox.connect(alice).qcpExchangeWithPermit(at(REMOTE, bob), 30n, deadline, 250_001n, permit);
      const sent = await homeGateway.messageOf(await sendIdOf(lockbox, exchange));
      expect([sent.deadline, sent.gasLimit]).to.deep.equal([deadline, 250_001n]);
    });
  });

  describe("receiveMessage", function () {
    it("releases to the recipient the amount that was burned on the remote chain", async function () {
      const { token, lockbox, remote, homeGateway, remoteGateway, bob, carol } = await loadFixture(bridged);
      const back = await sendIdOf(remote, remote.connect(bob).qcpExchange(at(HOME, carol), 150n));
      const delivery = remoteGateway.deliver(back, homeGateway);
      await expect(delivery).to.changeTokenBalances(token, [lockbox, carol], [-150n, 150n]);
      await expect(delivery).to.emit(lockbox, "ExchangeReceived").withArgs(back, at(REMOTE, bob), carol, 150n);
      expect(await lockbox.locked()).to.equal(250n);
      expect(await remote.totalSupply()).to.equal(250n);
    });

    it("reverts unless the caller is the gateway and the message's sender is the counterpart", async function () {
      const { lockbox, remote, homeGateway, remoteGateway, admin, alice } = await loadFixture(bridged);
      const payload = payloadOf(alice.address, alice.address, 1n);
      await expect(lockbox.connect(admin).receiveMessage(RECEIVE_ID, at(REMOTE, alice), payload))
        .to.be.revertedWithCustomError(lockbox, "ERC7786RecipientUnauthorizedGateway")
        .withArgs(admin, at(REMOTE, alice));
      await expect(
        remoteGateway.executeOrRevert(RECEIVE_ID, REMOTE, remote, lockbox, payload),
      ).to.be.revertedWithCustomError(lockbox, "ERC7786RecipientUnauthorizedGateway");
      await expect(homeGateway.executeOrRevert(RECEIVE_ID, REMOTE, alice, lockbox, payload))
        .to.be.revertedWithCustomError(lockbox, "ERC7786RecipientUnauthorizedGateway")
        .withArgs(homeGateway, at(REMOTE, alice));
    });

    it("reverts with UnlockExceedsLocked above the locked total, even if extra tokens were sent to the lockbox directly [QSC-10]", async function () {
      const { token, lockbox, remote, homeGateway, alice } = await loadFixture(bridged);
      await token.connect(alice).transfer(lockbox, 1_000n);
      const payload = payloadOf(alice.address, alice.address, 401n);
      await expect(homeGateway.executeOrRevert(RECEIVE_ID, REMOTE, remote, lockbox, payload))
        .to.be.revertedWithCustomError(lockbox, "UnlockExceedsLocked")
        .withArgs(401n, 400n);
    });

    it("fails a transfer addressed to the lockbox itself, so that the sender can reclaim the tokens", async function () {
      const { lockbox, remote, homeGateway, remoteGateway, bob } = await loadFixture(bridged);
      const to = at(HOME, { address: await lockbox.getAddress() });
      const back = await sendIdOf(remote, remote.connect(bob).qcpExchange(to, 150n));
      await remoteGateway.deliver(back, homeGateway);
      expect(await remoteGateway.statusOf(back)).to.equal(STATUS.failedFinal);
      await expect(remote.qcpReclaim(back)).to.changeTokenBalance(remote, bob, 150n);
      expect(await lockbox.locked()).to.equal(400n);
    });

    it("fails a transfer above the source chain's inbound rate limit, so that the sender can reclaim it there", async function () {
      const { lockbox, remote, homeGateway, remoteGateway, pauser, bob } = await loadFixture(bridged);
      await lockbox.connect(pauser).setInboundLimit(REMOTE, { capacity: 100n, window: 1_000n });
      const send = (amount: bigint) => sendIdOf(remote, remote.connect(bob).qcpExchange(at(HOME, bob), amount));
      const large = await send(101n);
      const small = await send(100n);
      await remoteGateway.deliver(large, homeGateway);
      await remoteGateway.deliver(small, homeGateway);
      expect(await remoteGateway.statusOf(large)).to.equal(STATUS.failedFinal);
      expect(await remoteGateway.statusOf(small)).to.equal(STATUS.succeeded);
      await expect(remote.qcpReclaim(large)).to.changeTokenBalance(remote, bob, 101n);
    });
  });

  describe("qcpReclaim", function () {
    it("refunds an expired bridge transfer to its sender once, for any caller, even while paused", async function () {
      const { token, lockbox, homeGateway, remoteGateway, pauser, alice, bob, carol } = await loadFixture(bridged);
      const deadline = BigInt(await time.latest()) + 100n;
      const exchange = lockbox.connect(alice).qcpExchangeWith(at(REMOTE, bob), 30n, deadline, 0n);
      const sendId = await sendIdOf(lockbox, exchange);
      await expect(lockbox.qcpReclaim(sendId))
        .to.be.revertedWithCustomError(lockbox, "NotReclaimable")
        .withArgs(sendId, STATUS.pending);
      await time.increaseTo(deadline + 1n);
      await homeGateway.deliver(sendId, remoteGateway);
      await lockbox.connect(pauser).pause();
      const reclaim = lockbox.connect(carol).qcpReclaim(sendId);
      await expect(reclaim).to.changeTokenBalances(token, [alice, lockbox, carol], [30n, -30n, 0n]);
      await expect(reclaim).to.emit(lockbox, "Reclaimed").withArgs(sendId, alice, 30n);
      expect(await lockbox.locked()).to.equal(400n);
      await expect(lockbox.qcpReclaim(sendId))
        .to.be.revertedWithCustomError(lockbox, "NothingToReclaim")
        .withArgs(sendId);
    });
  });

  describe("pause", function () {
    it("blocks outgoing and incoming bridge transfers until unpause is called", async function () {
      const { token, lockbox, remote, homeGateway, pauser, alice } = await loadFixture(bridged);
      const payload = payloadOf(alice.address, alice.address, 1n);
      const receive = () => homeGateway.executeOrRevert(RECEIVE_ID, REMOTE, remote, lockbox, payload);
      await lockbox.connect(pauser).pause();
      await expect(lockbox.connect(alice).qcpExchange(at(REMOTE, alice), 1n)).to.be.revertedWithCustomError(
        lockbox,
        "EnforcedPause",
      );
      await expect(receive()).to.be.revertedWithCustomError(lockbox, "EnforcedPause");
      await lockbox.connect(pauser).unpause();
      await lockbox.connect(alice).qcpExchange(at(REMOTE, alice), 1n);
      await expect(receive()).to.changeTokenBalance(token, alice, 1n);
    });

    it("reverts for any caller but the pauser", async function () {
      const { lockbox, admin } = await loadFixture(deployCOSBridge);
      for (const call of ["pause", "unpause"] as const) {
        await expect(lockbox.connect(admin)[call]())
          .to.be.revertedWithCustomError(lockbox, "AccessControlUnauthorizedAccount")
          .withArgs(admin, await lockbox.PAUSER_ROLE());
      }
    });
  });

  describe("admin powers over locked tokens", function () {
    it("exposes no admin functions other than those for rate limits, pausing and roles [QSC-10]", async function () {
      const { lockbox } = await loadFixture(deployCOSBridge);
      const mutators: string[] = [];
      lockbox.interface.forEachFunction(({ name, constant }) => {
        if (!constant) mutators.push(name);
      });
      // By the gateway, by anybody with own tokens, for limits and pauses, and for roles.
      expect(new Set(mutators)).to.deep.equal(
        new Set([
          "receiveMessage",
          "qcpExchange",
          "qcpExchangeWith",
          "qcpExchangeWithPermit",
          "qcpReclaim",
          "setInboundLimit",
          "pause",
          "unpause",
          "grantRole",
          "revokeRole",
          "renounceRole",
          "beginDefaultAdminTransfer",
          "cancelDefaultAdminTransfer",
          "acceptDefaultAdminTransfer",
          "changeDefaultAdminDelay",
          "rollbackDefaultAdminDelay",
        ]),
      );
    });

    it("reverts linking a new chain to the remote token with AdminRenounced once that token's admin has begun to renounce the role [QSC-12]", async function () {
      const { admin, linker, bob, remote } = await loadFixture(bridged);
      await remote.connect(admin).beginDefaultAdminTransfer(ZeroAddress);
      await expect(remote.connect(linker).link(999, bob, UNLIMITED)).to.be.revertedWithCustomError(
        remote,
        "AdminRenounced",
      );
    });

    for (const name of ["lockbox", "remote"] as const) {
      it(`prevents lowering the rate limit or pausing permanently on the ${name} side once the admin renounces the role [QSC-12]`, async function () {
        const { admin, pauser, linker, bob, [name]: end } = await loadFixture(bridged);
        const chain = name === "remote" ? HOME : REMOTE;
        await end.connect(pauser).setInboundLimit(chain, { ...UNLIMITED, window: 2n });
        const lower = (by = pauser) => end.connect(by).setInboundLimit(chain, { capacity: 0n, window: 2n });
        const expectRefusals = async () => {
          // A shorter window makes this a delayed change, which must not get around the rule.
          const closeLater = () => end.connect(linker).setInboundLimit(chain, { capacity: 0n, window: 1n });
          for (const stop of [lower, () => lower(linker), closeLater]) {
            await expect(stop()).to.be.revertedWithCustomError(end, "AdminRenounced");
          }
        };
        await end.connect(admin).beginDefaultAdminTransfer(bob);
        await end.connect(pauser).setInboundLimit(chain, { ...UNLIMITED, window: 2n });
        await end.connect(admin).beginDefaultAdminTransfer(ZeroAddress);
        await end.connect(pauser).pause();
        await expectRefusals();
        await expect(end.connect(bob).unpause()).to.be.revertedWithCustomError(end, "AccessControlUnauthorizedAccount");
        await time.increase(ADMIN_DELAY);
        await end.connect(admin).renounceRole(await end.DEFAULT_ADMIN_ROLE(), admin);
        await expect(end.connect(bob).unpause()).to.emit(end, "Unpaused");
        await expectRefusals();
        await expect(end.connect(pauser).pause()).to.be.revertedWithCustomError(end, "AdminRenounced");
      });
    }

    it("reverts renouncing the admin role with InboundLimitPending until every scheduled rate limit is in effect [QSC-12]", async function () {
      const { admin, linker, bob, remote } = await loadFixture(bridged);
      await remote.connect(admin).changeDefaultAdminDelay(0);
      await time.increase(ADMIN_DELAY / 2n);
      await remote.connect(linker).link(998, bob, UNLIMITED);
      const { from } = await remote.inboundLimit(998);
      await time.increase(ADMIN_DELAY / 2n);
      await remote.connect(linker).link(999, bob, UNLIMITED);
      const begin = () => remote.connect(admin).beginDefaultAdminTransfer(ZeroAddress);
      await time.setNextBlockTimestamp(from - 1n);
      await expect(begin()).to.be.revertedWithCustomError(remote, "InboundLimitPending").withArgs(from);
      await time.setNextBlockTimestamp(from);
      await expect(begin()).to.emit(remote, "DefaultAdminTransferScheduled");
    });

    it("does not activate a new rate limit early if the admin delay overflows a 40-bit timestamp, and still allows admin calls [QSC-12]", async function () {
      const { admin, linker, pauser, bob, remote } = await loadFixture(bridged);
      await remote.connect(admin).changeDefaultAdminDelay(2n ** 40n);
      await time.increase(await remote.defaultAdminDelayIncreaseWait());
      await remote.connect(linker).link(999, bob, UNLIMITED);
      const { available, from } = await remote.inboundLimit(999);
      expect([available, from]).to.deep.equal([0n, 2n ** 40n - 1n]);
      await remote.connect(pauser).setInboundLimit(999, { capacity: 0n, window: 1n });
      await remote.connect(pauser).pause();
      await expect(remote.connect(admin).beginDefaultAdminTransfer(bob)).to.emit(
        remote,
        "DefaultAdminTransferScheduled",
      );
    });

    it("applies a higher inbound rate limit only after the admin delay", async function () {
      const { lockbox, linker, pauser } = await loadFixture(bridged);
      await lockbox.connect(pauser).setInboundLimit(REMOTE, { capacity: 10n, window: 1_000n });
      await lockbox.connect(linker).setInboundLimit(REMOTE, { capacity: 20n, window: 1_000n });
      const from = BigInt(await time.latest()) + ADMIN_DELAY;
      await time.increaseTo(from - 1n);
      expect((await lockbox.inboundLimit(REMOTE)).available).to.equal(10n);
      await time.increaseTo(from);
      expect((await lockbox.inboundLimit(REMOTE)).available).to.equal(20n);
    });
  });
});
