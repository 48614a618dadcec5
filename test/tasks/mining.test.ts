import { join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { parseEther, toBeHex } from "ethers";
import { ethers } from "hardhat";
import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import { createSafe, executeBatch } from "../../devnet/rehearsal/safe";
import { DAY, actors } from "../support/contracts/token";
import { buyName } from "../support/scenes/buyName";
import { signerAs } from "../support/scenes/accountScene";
import { temporaryFolder } from "../support/temporaryFolder";
import { afresh, errorMessageOf, run, running } from "./support";

describe("mining:* tasks (payment rewards)", () => {
  it("create and fund a reward campaign, pay a shop by its registered name, and claim and unlock the tokens", async () => {
    const { deployment, file } = await afresh(running);
    const { admin, alice, bob } = await actors();
    const { cos, ecosystemVault } = deployment.token!;
    const token = await ethers.deployContract("OwnedERC20Mock");
    const ask = (name: string, args: object = {}) => run(file, `mining:${name}`, { token: token.target, ...args });
    await token.mint(admin, parseEther("111"));
    await cos.connect(await signerAs(ecosystemVault)).transfer(alice, parseEther("1010"));
    await buyName(deployment, "bakery", bob.address);

    expect(await errorMessageOf(ask("show"))).to.contain("mining:create");
    expect(await errorMessageOf(ask("create", { from: "bakery", daily: "50", ceiling: "2" }))).to.contain(
      "Not token owner",
    );
    await ask("create", { daily: "50", ceiling: "2" });
    await ask("fund", { amount: "100", reserve: "10" });
    await ask("lock", { amount: "1" });
    const payment = { from: alice.address, to: "bakery", amount: "1000", bill: toBeHex(9, 16) };
    expect(await errorMessageOf(ask("pay", { ...payment, bill: "9" }))).to.contain("--bill");
    await ask("pay", payment);
    expect(await deployment.mining!.paidOf(bob, payment.bill)).to.equal(parseEther("1000"));

    await time.increase(2n * DAY);
    const shown = { mined: parseEther("10"), "campaign.dailyIssue": parseEther("50") };
    expect(await ask("show", { account: "bakery" })).to.nested.include(shown);
    await ask("claim");
    await ask("collect");
    await token.setFee(1_000);
    expect(await errorMessageOf(ask("unlock"))).to.contain("--accept-fee");
    await ask("unlock", { acceptFee: true });
    expect([await token.balanceOf(admin), await cos.balanceOf(deployment.mining!)]).to.deep.equal([
      parseEther("2.9"),
      0n,
    ]);
  });

  it("fund a campaign and collect its commission for an operator that is a Safe", async () => {
    const { deployment, file } = await afresh(running);
    const { admin, alice, bob } = await actors();
    const { cos, ecosystemVault } = deployment.token!;
    const safe = await createSafe(admin);
    const token = await ethers.deployContract("OwnedERC20Mock");
    const ask = (name: string, args: object = {}) => run(file, `mining:${name}`, { token: token.target, ...args });
    const askAsSafe = async (name: string, args: object = {}): Promise<void> => {
      const batch = join(temporaryFolder("batch-"), "batch.json");
      await ask(name, { ...args, from: safe, safe: batch });
      await executeBatch(admin, batch);
    };
    await token.mint(safe, parseEther("110"));
    await cos.connect(await signerAs(ecosystemVault)).transfer(alice, parseEther("1010"));

    await ask("create", { daily: "50", ceiling: "2", operator: safe });
    expect(await errorMessageOf(ask("collect", { safe: "batch.json" }))).to.contain("--from");
    await askAsSafe("fund", { amount: "100", reserve: "10" });
    expect(await token.balanceOf(safe)).to.equal(0n);
    await ask("pay", { from: alice.address, to: bob.address, amount: "1000" });
    await time.increase(2n * DAY);
    await askAsSafe("claim");
    await askAsSafe("collect");
    expect([await token.balanceOf(safe), await cos.balanceOf(safe)]).to.deep.equal([parseEther("2"), parseEther("10")]);
  });

  it("report that the mining application is not deployed if ConsumptionMining is missing", async () => {
    const {
      deployment: { deploymentFile },
      file,
    } = await afresh(running);
    const others = Object.entries(deploymentFile.contracts).filter(([name]) => name !== "ConsumptionMining");
    await fileDeploymentStore(file).save({ ...deploymentFile, contracts: Object.fromEntries(others) });
    expect(await errorMessageOf(run(file, "mining:show", { token: "GOLD" }))).to.contain(
      "The mining application is not deployed",
    );
  });
});
