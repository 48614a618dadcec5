import { expect } from "chai";
import type { HolderNetwork } from "../../../protocol/api/holderNetwork";
import { nativeSymbolOf } from "../../../sdk/site/server";

describe("The symbol of a network's coin", () => {
  it("is the one that the holder's pages show, and tBNB on the testnet without them", () => {
    const chains = [
      { chainId: 1, nativeSymbol: "ETH" },
      { chainId: 97, nativeSymbol: "TEST" },
    ];
    const holders = { chains } as unknown as HolderNetwork;
    expect([{ chainId: 97, holders }, { chainId: 97 }, { chainId: 56 }].map(nativeSymbolOf)).to.deep.equal([
      "TEST",
      "tBNB",
      "BNB",
    ]);
  });
});
