import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { MaxUint256, Wallet, parseEther } from "ethers";
import type { NodeResult } from "../../tasks/node/pledge";
import { startValidators } from "../support/scenes/deployment";
import { errorMessageOf, run, deployed, type TasksFixture } from "./support";
import { signerAs } from "../support/scenes/accountScene";

const DAY = 86_400n;
const LOCK = 730n * DAY;

/** The vault funds 1,000 days of 1 COS a second. */
async function funded(): Promise<TasksFixture> {
  const { deployment, file } = await deployed();
  const { nodeStaking, token } = deployment;
  if (nodeStaking === undefined || token === undefined) throw new Error("no nodes");
  const vault = await signerAs(token.ecosystemVault);
  await token.cos.connect(vault).approve(nodeStaking, MaxUint256);
  const duration = 1_000n * DAY;
  await nodeStaking.connect(vault).fund(parseEther(`${duration}`), BigInt(await time.latest()) + duration);
  return { deployment, file };
}

function formatTime(seconds: bigint): string {
  return new Date(Number(seconds) * 1_000).toISOString();
}

describe("node:* tasks (BNB staking)", () => {
  it("stake BNB, and allow claiming, renewing and withdrawing only after the two-year lock", async () => {
    const { deployment, file } = await loadFixture(funded);
    const pool = deployment.nodeStaking!;
    const { position, end } = await run<NodeResult>(file, "node:pledge", { kind: "cellular", from: "9" });
    expect(end).to.equal(BigInt(await time.latest()) + LOCK);
    const args = { position: `${position}`, from: "9" };
    for (const name of ["node:claim", "node:withdraw", "node:repledge"]) {
      expect(await errorMessageOf(run(file, name, args))).to.contain(formatTime(end));
    }
    await time.increaseTo(end);
    const receiver = Wallet.createRandom().address;
    const reward = await run<bigint>(file, "node:claim", { ...args, to: receiver });
    // The only node earns as if a tenth of the places were taken: 400.4 BNB.
    expect(reward).to.be.closeTo((parseEther(`${LOCK}`) * 10n) / 4_004n, parseEther("0.01"));
    expect(await deployment.token?.cos.balanceOf(receiver)).to.equal(reward);

    const renewed = await run<NodeResult>(file, "node:repledge", args);
    expect(renewed).to.deep.equal({ position: position + 1n, end: BigInt(await time.latest()) + LOCK });
    expect(await errorMessageOf(run(file, "node:withdraw", args))).to.contain("has no BNB left to withdraw");
    expect(await errorMessageOf(run(file, "node:repledge", args))).to.contain("it was renewed");

    await time.increaseTo(renewed.end);
    const paid = await run<bigint>(file, "node:withdraw", { position: `${renewed.position}`, from: "9", to: receiver });
    expect(paid).to.equal(parseEther("1"));
    expect(await ethers.provider.getBalance(receiver)).to.equal(parseEther("1"));
    expect(await pool.totalPrincipal()).to.equal(0);
  });

  it("reject an unknown --kind, a 100 BNB stake before enough 1 BNB stakes exist, and a --rewards-until past the funded period", async () => {
    const { file } = await loadFixture(funded);
    const stake = (args: Readonly<Record<string, string>>): Promise<unknown> =>
      run(file, "node:pledge", { from: "9", ...args });
    expect(await errorMessageOf(stake({ kind: "big" }))).to.equal(
      "Invalid --kind big. Expected one of: cellular, core.",
    );
    expect(await errorMessageOf(stake({ kind: "core" }))).to.contain(
      "they open once enough cellular nodes have been staked",
    );
    const rewardsUntil = `${BigInt(await time.latest()) + 1_001n * DAY}`;
    expect(await errorMessageOf(stake({ kind: "cellular", rewardsUntil }))).to.contain(
      "the rewards are not funded for long enough",
    );
  });

  it("reject another account's position, an unknown position, and withdrawing a validator's collateral", async () => {
    const { deployment, file } = await loadFixture(funded);
    await startValidators(deployment);
    await time.increase(2n * LOCK);
    // Account 3 is the first operator.
    expect(await errorMessageOf(run(file, "node:withdraw", { position: "1", from: "3" }))).to.contain(
      "is a validator's collateral",
    );
    expect(await errorMessageOf(run(file, "node:claim", { position: "1", from: "9" }))).to.contain(
      "Select its owner with --from",
    );
    expect(await errorMessageOf(run(file, "node:claim", { position: "9", from: "9" }))).to.contain(
      "highest position ID is 4",
    );
  });
});
