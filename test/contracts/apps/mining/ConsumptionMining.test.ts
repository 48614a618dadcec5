import { loadFixture, setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, parseEther, toBeHex, type AddressLike, type Signer } from "ethers";
import { ethers } from "hardhat";
import { mined } from "../../../../sdk/chain/mined";
import { deployMining } from "../../../support/contracts/mining";
import { actors, paramsOf } from "../../../support/contracts/qsc";
import { DAY } from "../../../support/contracts/token";

const whole = (amount: number): bigint => parseEther(`${amount}`);
const NO_BILL = toBeHex(0, 16);
const BILL = toBeHex(7, 16);

/** A programme with a ceiling of 2 and a daily issue of 1,000. It has 1,500 to mine, and a reserve of 150. */
async function funded() {
  const scene = await deployMining();
  const { mining, token, operator, payer, shop, day } = scene;
  await mining.create(token, operator, whole(1_000), whole(2));
  await mining.fund(token, whole(1_500), whole(150));
  return {
    ...scene,
    pay: (amount: number, from: Signer = payer, to: AddressLike = shop) =>
      mining.connect(from).pay(token, to, whole(amount), NO_BILL),
    /** Sets the time of the next transaction, from the start of the first day. */
    at: (days: bigint, seconds = 0n) => time.setNextBlockTimestamp((day + days) * DAY + seconds),
    stateOf: (holder: AddressLike) => mining.settle.staticCall(token, holder),
    rejects: (sent: Promise<unknown>, error: string, ...args: unknown[]) =>
      expect(sent)
        .to.be.revertedWithCustomError(mining, error)
        .withArgs(...args),
    claims: (who: Signer, amount: bigint) =>
      expect(mining.connect(who).claim(token, false)).to.emit(mining, "MinedClaimed").withArgs(token, who, amount),
    collects: (who: Signer, amount: bigint) =>
      expect(mining.connect(who).collect(token)).to.emit(mining, "CommissionCollected").withArgs(token, who, amount),
  };
}

describe("ConsumptionMining (payment rewards)", () => {
  describe("daily rewards", () => {
    it("lets a payer claim the reward tokens that their payments earned, only once and only after the day ends [MINING-2]", async () => {
      const { mining, token, payer, shop, day, pay, at, claims, rejects } = await loadFixture(funded);
      await pay(400);
      await pay(600);
      await at(1n, -1n);
      await rejects(mining.connect(payer).claim(token, false), "NothingToTransfer");
      await at(1n);
      const claimed = await mining.connect(payer).claim(token, false);
      await expect(claimed).to.changeTokenBalance(token, payer, whole(10));
      await expect(claimed).to.emit(mining, "MiningDayClosed").withArgs(token, day, whole(10), whole(20), whole(2));
      await rejects(mining.connect(payer).claim(token, false), "NothingToTransfer");
      await claims(shop, whole(10));
      await at(2n);
      await expect(mining.settle(token, payer)).not.to.emit(mining, "MiningDayClosed");
    });

    it("divides a day's reward tokens in proportion to the commissions paid, including those of an account that pays itself [MINING-2]", async () => {
      const { payer, dealer, pay, at, claims } = await loadFixture(funded);
      await pay(1_000);
      await pay(199_000, dealer, dealer);
      await at(1n);
      await claims(payer, whole(2.5));
      await claims(dealer, whole(995));
    });

    it("pays out no more reward tokens than were funded, and then reverts payments with NothingToMine until more are added [MINING-2]", async () => {
      const { mining, token, operator, payer, pay, at, claims, collects, stateOf, rejects } = await loadFixture(funded);
      await pay(100_000);
      await at(1n);
      await pay(100_000);
      expect((await stateOf(operator)).account.mined).to.equal(whole(100));
      await at(400n);
      await rejects(pay(1), "NothingToMine", token);
      await mining.fund(token, 1, 0);
      await pay(1);
      await claims(payer, whole(750));
      await claims(operator, whole(150));
      await collects(operator, whole(2_000));
    });

    it("pays a reward for the smallest nonzero commission", async () => {
      const { mining, token, payer, shop, at, claims } = await loadFixture(funded);
      await mining.connect(payer).pay(token, shop, 399, NO_BILL);
      await at(1n);
      await claims(payer, 2n);
    });
  });

  describe("commissions streamed to accounts that lock the reward token", () => {
    /** A payment whose commission streams 0.01 COS a second. */
    const PAYMENT = 108_000;

    it("pays a one-second lock only that second's commissions, and pays them to the campaign operator while nothing is locked [MINING-3]", async () => {
      const { mining, token, operator, locker, pay, at, collects, rejects } = await loadFixture(funded);
      await pay(PAYMENT);
      await at(1n, 100n);
      await expect(mining.connect(locker).lock(token, 1))
        .to.emit(mining, "MiningTokensLocked")
        .withArgs(token, locker, 1);
      await at(1n, 101n);
      await expect(mining.connect(locker).unlock(token, 1, false))
        .to.emit(mining, "MiningTokensUnlocked")
        .withArgs(token, locker, 1);
      await at(1n, 201n);
      await collects(operator, whole(216 + 2));
      await collects(locker, whole(0.01));
      await rejects(mining.connect(locker).collect(token), "NothingToTransfer");
    });

    it("shares commissions by locked amount and duration, including over days without any transaction", async () => {
      const { mining, token, dealer, locker, pay, at, collects, rejects } = await loadFixture(funded);
      const unit = 2n ** 120n;
      await mining.connect(dealer).lock(token, unit);
      await mining.connect(locker).lock(token, unit);
      await mining.connect(locker).lock(token, 2n * unit);
      await pay(PAYMENT);
      await at(1n, DAY / 2n);
      await mining.connect(locker).unlock(token, 2n * unit, false);
      await pay(PAYMENT);
      await at(3n);
      await collects(locker, whole(324 + 216 + 432));
      await collects(dealer, whole(108 + 216 + 432));
      await rejects(mining.connect(locker).unlock(token, unit + 1n, false), "UnlockExceedsLocked", unit + 1n, unit);
    });

    it("leaves only rounding dust in the contract after everyone has withdrawn their locked tokens, rewards and commissions [MINING-1]", async () => {
      const { mining, cos, token, operator, payer, shop, dealer, locker, pay, at } = await loadFixture(funded);
      await mining.connect(locker).lock(token, whole(7));
      for (const days of [1n, 9n]) {
        await pay(77_777.7);
        await pay(1_234.567, dealer);
        await at(days, 13n);
      }
      await mining.connect(locker).unlock(token, whole(7), false);
      for (const each of [operator, payer, shop, dealer]) await mining.connect(each).claim(token, false);
      for (const each of [operator, locker]) await mining.connect(each).collect(token);
      for (const each of [cos, token]) expect(await each.balanceOf(mining)).to.be.below(5);
    });
  });

  describe("pay", () => {
    it("transfers the full amount to the payee, charges the commission on top, and adds the amount to the bill's paid total [MINING-4]", async () => {
      const { mining, cos, token, payer, shop, dealer, pay } = await loadFixture(funded);
      await mining.connect(dealer).pay(token, shop, 1, BILL);
      await mining.connect(dealer).pay(token, dealer, 5, BILL);
      const paid = await mining.connect(payer).pay(token, shop, 1_199, BILL);
      await expect(paid).to.changeTokenBalances(cos, [payer, shop, mining], [-1_209, 1_199, 10]);
      await expect(paid).to.emit(mining, "PaymentMade").withArgs(payer, shop, BILL, token, 1_199, 10);
      await pay(1);
      expect([await mining.paidOf(shop, BILL), await mining.paidOf(shop, NO_BILL)]).to.deep.equal([1_200n, 0n]);
    });

    it("charges no commission if the payer selects no reward token", async () => {
      const { mining, cos, payer, shop } = await loadFixture(funded);
      const paid = await mining.connect(payer).pay(ZeroAddress, shop, 1_000, BILL);
      await expect(paid).to.changeTokenBalances(cos, [payer, shop], [-1_000, 1_000]);
      expect((await mined(paid)).logs).to.have.length(2);
    });

    it("accepts a permit that covers the amount plus the commission", async () => {
      const { mining, cos, token, payer, shop, permitOf } = await loadFixture(funded);
      await mining.connect(payer).payWithPermit(token, shop, 1_000, BILL, await permitOf(1_010n));
      expect([await cos.allowance(payer, mining), await mining.paidOf(shop, BILL)]).to.deep.equal([0n, 1_000n]);
    });

    it("reverts for a zero amount, the contract itself as payee, or a reward token without a campaign", async () => {
      const { mining, other, payer, shop, pay, rejects } = await loadFixture(funded);
      await rejects(pay(0), "NothingToTransfer");
      await rejects(pay(1, payer, mining), "InvalidPayee", mining);
      await rejects(mining.pay(other, shop, 200, BILL), "NothingToMine", other);
    });
  });

  describe("campaigns, which fund the rewards in one token", () => {
    it("lets only the token's owner create its campaign, only once, and only with nonzero parameters [MINING-5]", async () => {
      const { mining, cos, other, operator, dealer, rejects } = await loadFixture(funded);
      const revertsWithCaller = toBeHex(0xbad, 20);
      await setCode(revertsWithCaller, "0x325f5260205ffd");
      for (const token of [other, cos, dealer, ZeroAddress, revertsWithCaller]) {
        await rejects(mining.connect(dealer).create(token, dealer, 1, 1), "NotTokenOwner", dealer);
      }
      await rejects(mining.create(other, ZeroAddress, 1, 1), "IncompleteCampaign");
      await rejects(mining.create(other, dealer, 0, 2), "IncompleteCampaign");
      await rejects(mining.create(other, dealer, 2, 0), "IncompleteCampaign");
      await rejects(mining.lock(other, 1), "UnknownCampaign", other);
      await expect(mining.create(other, dealer, 1, 2))
        .to.emit(mining, "CampaignCreated")
        .withArgs(other, dealer, 1, 2);
      await rejects(mining.create(other, operator, 1, 1), "CampaignExists", other);
    });

    it("lets only the campaign operator fund a campaign, and reverts if the total would reach 2^128", async () => {
      const { mining, token, operator, dealer, stateOf, rejects } = await loadFixture(funded);
      await rejects(mining.connect(dealer).fund(token, 1, 0), "NotCampaignOperator", dealer, operator);
      await rejects(mining.fund(token, 0, 0), "NothingToTransfer");
      await expect(mining.fund(token, whole(5), whole(2)))
        .to.emit(mining, "CampaignFunded")
        .withArgs(token, whole(5), whole(2));
      const { unmined, reserve } = (await stateOf(operator)).campaign;
      expect([unmined, reserve, await token.balanceOf(mining)]).to.deep.equal([1_505, 152, 1_657].map(whole));
      await expect(mining.fund(token, 2n ** 128n - whole(1_657), 0)).to.be.revertedWithPanic(0x11);
    });

    it("reverts deployment with MiningCommissionOutOfRange if the commission is 0 or above 10%", async () => {
      const { cos, token, rejects } = await loadFixture(funded);
      const deploy = (bps: number) => ethers.deployContract("ConsumptionMining", [cos, bps]);
      for (const bps of [0, 1_001]) await rejects(deploy(bps), "MiningCommissionOutOfRange", bps, 1_000);
      expect(await (await deploy(1_000)).commissionOf(token, 100)).to.equal(10);
    });
  });

  describe("non-standard reward tokens", () => {
    it("reverts deposits of a fee-on-transfer token with TokenTookFee, and withdrawals too unless the caller accepts the fee [MINING-6]", async () => {
      const { mining, token, operator, rejects } = await loadFixture(funded);
      await mining.lock(token, 100);
      await token.setFee(100);
      const held = await token.balanceOf(mining);
      const own = await token.balanceOf(operator);
      await rejects(mining.lock(token, 100), "TokenTookFee", held + 99n, held + 100n);
      await rejects(mining.fund(token, 100, 0), "TokenTookFee", held + 99n, held + 100n);
      await rejects(mining.unlock(token, 100, false), "TokenTookFee", own + 99n, own + 100n);
      await expect(mining.unlock(token, 100, true)).to.changeTokenBalances(token, [mining, operator], [-100, 99]);
    });

    it("reverts with TokenTookFee if the token charges the sender a fee on top of the amount [MINING-6]", async () => {
      const { mining, token, operator, rejects } = await loadFixture(funded);
      await mining.lock(token, 100);
      await token.setSurcharge(1);
      const held = await token.balanceOf(mining);
      const own = await token.balanceOf(operator);
      await rejects(mining.lock(token, 100), "TokenTookFee", own - 101n, own - 100n);
      await rejects(mining.unlock(token, 100, true), "TokenTookFee", held - 101n, held - 100n);
    });

    it("blocks a token that reenters lock or claim with ReentrancyGuardReentrantCall", async () => {
      const { mining, token } = await loadFixture(funded);
      const { interface: abi } = mining;
      for (const call of [
        abi.encodeFunctionData("lock", [token.target, 0]),
        abi.encodeFunctionData("claim", [token.target, true]),
      ]) {
        await token.setReaction(mining, call);
        await mining.lock(token, 1);
        expect(abi.parseError(await token.returnData())?.name).to.equal("ReentrancyGuardReentrantCall");
      }
    });

    it("keeps COS payments and commissions working while the reward token is paused or frozen, and pays rewards afterward [MINING-6]", async () => {
      const { mining, payer, shop, operator, at } = await loadFixture(funded);
      const of = await actors();
      const params = paramsOf(of, { holdings: [{ account: operator.address, amount: 101 }] });
      const token = await ethers.deployContract("QSC", [params, await ethers.deployContract("GatewayMock", [1])]);
      await token.approve(mining, 101);
      await mining.create(token, operator, 100, 100);
      await mining.fund(token, 100, 0);
      await mining.lock(token, 1);
      const claim = () => mining.connect(payer).claim(token, false);

      await token.connect(of.pauser).pause();
      await token.connect(of.freezer).setFrozenTokens(mining, 101);
      await mining.connect(payer).pay(token, shop, whole(100), BILL);
      await at(2n);
      await expect(mining.collect(token)).to.emit(mining, "CommissionCollected").withArgs(token, operator, whole(1));
      await expect(claim()).to.be.revertedWithCustomError(token, "EnforcedPause");
      await token.connect(of.pauser).unpause();
      await expect(mining.unlock(token, 1, true)).to.be.revertedWithCustomError(
        token,
        "ERC7943InsufficientUnfrozenBalance",
      );
      await token.connect(of.freezer).setFrozenTokens(mining, 0);
      await expect(claim()).to.changeTokenBalance(token, payer, 50);
      await expect(mining.unlock(token, 1, false)).to.changeTokenBalance(token, operator, 1);
    });
  });
});
