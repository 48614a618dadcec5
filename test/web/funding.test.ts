import { expect } from "chai";
import { parseEther } from "ethers";
import type { Balance } from "../../web/src/chain/layer2";
import type { Site, Token } from "../../web/src/chain/site";
import { netOf } from "../../web/src/features/wallet/exits";
import { amountToWithdraw } from "../../web/src/features/wallet/funding/plans";
import { sponsorSettings } from "../../services/sponsor/sponsorConfig";

describe("The withdrawal that covers a shortfall", () => {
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

  it("includes the fee and gas for later transactions, in a round amount", () => {
    expect(amountFor("0.1", ["1.18"])).to.equal(parseEther("0.1004"));
  });

  it("pays the fixed fee once for each balance that it takes from", () => {
    const [one, two] = [["1"], ["0.0006", "0.0006"]].map((held) => amountFor("0.001", held, "0") ?? 0n);
    expect(Number(two) - Number(one)).to.be.closeTo(Number(exitFee), Number(exitFee) / 10);
  });

  it("gives up the reserve rather than exceed the balance or the fast withdrawal limit", () => {
    expect(amountFor("0.1", ["0.1002"])).to.equal(parseEther("0.1002"));
    expect(amountFor("0.2497", ["1"])).to.equal(max);
    expect(amountFor("0.25", ["1"])).to.be.above(max);
  });

  it("is large enough to offer the fee, however little is missing", () => {
    const amount = amountFor("0.000000001", ["1"], "0") ?? 0n;
    expect(netOf(site, token, amount)).to.be.within(1n, amount - exitFee);
  });

  it("does not exist if the balance would not cover the fee", () => {
    expect([amountFor("0.1", ["0.1"]), amountFor("0.1", [])]).to.deep.equal([undefined, undefined]);
  });
});
