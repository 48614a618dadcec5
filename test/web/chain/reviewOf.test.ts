import { expect } from "chai";
import { Wallet, parseEther } from "ethers";
import type { Chain } from "../../../web/src/chain/chain";
import { nativeTokenOf } from "../../../web/src/chain/site";
import { reviewOf, type Action } from "../../../web/src/chain/transact";
import { totalText } from "../../../web/src/ui/reviewTotal";

describe("Web app: the total that a review authorizes [WEBAPP-22]", () => {
  const chain = { chainId: 1, nativeSymbol: "BNB" } as Chain;
  const to = Wallet.createRandom().address;
  const bnb = (amount: string) => ({ ...nativeTokenOf(chain), amount: parseEther(amount) });
  const token = (amount: string, symbol: string) => ({ ...bnb(amount), symbol, address: to });
  const totalOf = (value: string, terms: Action["terms"] = { amount: null }) => {
    const call = { chainId: chain.chainId, to, data: "0x", value: parseEther(value) };
    return totalText(reviewOf({ label: "", call, terms }, chain, parseEther("0.001")));
  };

  it("counts the call's value and the gas if the action states no payment", () => {
    expect(totalOf("1")).to.equal("up to 1.001 BNB");
  });

  it("counts a deposit once, and adds the fee that is sent with it", () => {
    expect(totalOf("1.01", { pays: bnb("1") })).to.equal("up to 1.011 BNB");
  });

  it("adds a fee in the native token to a payment in another token, even one with the same symbol", () => {
    expect(totalOf("0.01", { pays: token("5", "COS") })).to.equal("up to 5 COS + 0.011 BNB");
    expect(totalOf("0.01", { pays: token("5", "BNB") })).to.equal("up to 5.011 BNB");
  });

  it("repeats the payment and its surcharge, but not the gas", () => {
    expect(totalOf("0", { pays: bnb("2"), surcharge: bnb("0.1"), times: 3 })).to.equal("up to 6.301 BNB");
  });

  it("states a session key's whole budget instead of its first wager", () => {
    expect(totalText({ title: "", pays: bnb("0.01"), budget: bnb("0.05") })).to.equal("up to 0.05 BNB");
  });

  it("rounds up, and omits a total that would only repeat the gas fee", () => {
    expect([totalOf("1.00001"), totalOf("0")]).to.deep.equal(["up to 1.0011 BNB", undefined]);
  });
});
