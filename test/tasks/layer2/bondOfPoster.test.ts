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
});
