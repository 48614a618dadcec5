import { expect } from "chai";
import hre from "hardhat";
import { buildCompilations } from "../../../deploy/build/compilation";

/** Etherscan and BscScan reject a verification request whose source code is longer than this. */
const MAX_INPUT_CHARACTERS = 500_000;

describe("The compiler input that verifies a contract on a block explorer", () => {
  it("is below the explorer's size limit for every contract", async () => {
    const compilationOf = buildCompilations(hre.config.paths.artifacts);
    const names = (await hre.artifacts.getAllFullyQualifiedNames()).filter((name) =>
      /^contracts\/(?!mocks\/)/.test(name),
    );
    expect(names).to.include("contracts/layer2/Rollup.sol:Rollup");
    for (const name of names) {
      const { input } = await compilationOf(name as `${string}.sol:${string}`);
      expect(JSON.stringify(input).length, `${name}: import interfaces instead of implementations`).to.be.below(
        MAX_INPUT_CHARACTERS,
      );
    }
  });
});
