import { expect } from "chai";
import { productNetworks, remoteNetworks } from "../../../tasks/network/productNetworks";

const DIGITS = "ab".repeat(32);

describe("The product's Hardhat networks", () => {
  it("have DEPLOYER_KEY in the form that Hardhat needs, however it was pasted", () => {
    for (const DEPLOYER_KEY of [DIGITS, `0x${DIGITS}`, ` 0x${DIGITS} `, `${DIGITS}\r`]) {
      expect(remoteNetworks({ DEPLOYER_KEY }).bsc?.accounts).to.deep.equal([`0x${DIGITS}`]);
    }
  });

  it("never give Hardhat a malformed key, and reject it without quoting it", () => {
    for (const DEPLOYER_KEY of [DIGITS.slice(1), `"${DIGITS}"`, `${DIGITS},${DIGITS}`]) {
      expect(remoteNetworks({ DEPLOYER_KEY }).bsc?.accounts).to.deep.equal([]);
      expect(() => productNetworks({ DEPLOYER_KEY })).to.throw(/^DEPLOYER_KEY: not a private key\.(?!.*abab)/);
    }
  });

  it("are the same if a shell has kept the CR of each line of .env", () => {
    const variables = { BSC_RPC: "", BSC_TESTNET_RPC: "http://127.0.0.1:9", CUSTOM_RPC: "", DEPLOYER_KEY: "" };
    const sourced = Object.entries(variables).map(([name, value]) => [name, `${value}\r`] as const);
    expect(productNetworks(Object.fromEntries(sourced))).to.deep.equal(productNetworks(variables));
  });

  it("include custom only with a chain ID", () => {
    const CUSTOM_RPC = "http://127.0.0.1:9";
    expect(productNetworks({ CUSTOM_RPC, CUSTOM_CHAIN_ID: "5611" }).custom).to.include({ chainId: 5611 });
    for (const CUSTOM_CHAIN_ID of [undefined, "", "abc", "1e3", "-1"]) {
      expect(remoteNetworks({ CUSTOM_RPC, CUSTOM_CHAIN_ID })).not.to.have.property("custom");
      expect(() => productNetworks({ CUSTOM_RPC, CUSTOM_CHAIN_ID })).to.throw("CUSTOM_CHAIN_ID must be");
    }
  });
});
