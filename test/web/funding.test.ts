import { expect } from "chai";
import { parseEther } from "ethers";
import type { Balance } from "../../web/src/chain/layer2";
import type { Site, Token } from "../../web/src/chain/site";
import { netOf } from "../../web/src/features/wallet/withdrawals";
import { amountToWithdraw } from "../../web/src/features/wallet/funding/plans";
import { sponsorSettings } from "../../services/sponsor/sponsorConfig";

describe("Web app: amountToWithdraw (L2 withdrawal to cover an L1 shortfall)", () => {
  const { exitFee, maxFastWithdrawal: max } = sponsorSettings.parse({});
  const site = { network: { exitFee: `${exitFee}` } } as Site;
  const token = { symbol: "BNB", decimals: 18, asset: 0 } as Token;
  const amountFor = (lacks: string, held: readonly string[], reserve = "0.0002"): bigint | undefined => {
    const balances = held.map((amount, index): Balance => ({
      kind: "Balance",
      index,
      account: index,
      asset: 0,
      amount: parseEther(amount),
    }));
    return amountToWithdraw(site, token, balances, { lacks: parseEther(lacks), reserve: parseEther(reserve), max });
  };

  it("adds the withdrawal fee and a gas reserve, and rounds the amount", () => {
    expect(amountFor("0.1", ["1.18"])).to.equal(parseEther("0.1004"));
  });

  it("adds the fixed fee once for each L2 balance that it withdraws from", () => {
    const [one, two] = [["1"], ["0.0006", "0.0006"]].map((held) => amountFor("0.001", held, "0") ?? 0n);
    expect(Number(two) - Number(one)).to.be.closeTo(Number(exitFee), Number(exitFee) / 10);
  });

  it("reduces the gas reserve instead of exceeding the balance or the fast withdrawal limit", () => {
    expect(amountFor("0.1", ["0.1002"])).to.equal(parseEther("0.1002"));
    expect(amountFor("0.2497", ["1"])).to.equal(max);
    expect(amountFor("0.25", ["1"])).to.be.above(max);
  });

  it("returns enough to pay the withdrawal fee, however small the shortfall is", () => {
    const amount = amountFor("0.000000001", ["1"], "0") ?? 0n;
    expect(netOf(site, token, amount)).to.be.within(1n, amount - exitFee);
  });

  it("returns undefined if the balance cannot cover the shortfall plus the fee", () => {
    expect([amountFor("0.1", ["0.1"]), amountFor("0.1", [])]).to.deep.equal([undefined, undefined]);
  });
});
