import { expect } from "chai";
import type { OnchainConfig } from "../../../protocol/api/onchainConfig";
import { nativeSymbolOf } from "../../../sdk/site/server";

describe("nativeSymbolOf", () => {
  it("returns the configured native token symbol, or else tBNB on the BSC testnet and BNB on mainnet", () => {
    const chains = [
      { chainId: 1, nativeSymbol: "ETH" },
      { chainId: 97, nativeSymbol: "TEST" },
    ];
    const onchain = { chains } as unknown as OnchainConfig;
    expect([{ chainId: 97, onchain }, { chainId: 97 }, { chainId: 56 }].map(nativeSymbolOf)).to.deep.equal([
      "TEST",
      "tBNB",
      "BNB",
    ]);
  });
});
