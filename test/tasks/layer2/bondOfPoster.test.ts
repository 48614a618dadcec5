import { setCode } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { afresh, errorMessageOf, run, running } from "../support";

describe("layer2:bond", () => {
  it("pays the sequencer bond for the sender, and rejects a second payment", async () => {
    const { deployment, file } = await afresh(running);
    const contracts = deployment.rollup;
    if (contracts === undefined) throw new Error("not the home chain");
    const poster = await (await ethers.getSigners())[10]?.getAddress();
    const required = await contracts.rollup.BOND();
    const held = await ethers.provider.getBalance(contracts.rollup);
    const { paid } = await run<{ readonly paid: bigint }>(file, "layer2:bond", { from: "10" });
    expect(paid).to.equal(required);
    expect((await ethers.provider.getBalance(contracts.rollup)) - held).to.equal(required);
    expect((await contracts.rollup.posterOf(poster ?? "")).bond).to.equal(required);
    expect(await errorMessageOf(run(file, "layer2:bond", { from: "10" }))).to.contain("already");
  });

  it("neither bonds nor admits an account with an EIP-7702 delegation", async () => {
    const { file } = await afresh(running);
    const poster = (await ethers.getSigners())[10]!;
    await setCode(poster.address, ethers.concat(["0xef0100", ethers.dataSlice(ethers.id("a wallet"), 12)]));
    const admission = { contract: "Rollup", function: "setSequencer", args: `${poster.address},true`, from: "1" };
    try {
      const nonce = await poster.getNonce();
      expect(await errorMessageOf(run(file, "layer2:bond", { from: "10" }))).to.contain("EIP-7702");
      expect(await poster.getNonce()).to.equal(nonce);
      expect(await errorMessageOf(run(file, "role:call", admission))).to.contain("EIP-7702");
    } finally {
      await setCode(poster.address, "0x");
    }
  });
});
