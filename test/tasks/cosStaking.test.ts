import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { MaxUint256, parseEther } from "ethers";
import type { Deployment } from "../../deploy/deployment";
import type { StakeResult } from "../../tasks/cos/pledge";
import type { WithdrawResult } from "../../tasks/cos/withdraw";
import { errorMessageOf, run, deployed } from "./support";
import { signerAs } from "../support/scenes/accountScene";

const DAY = 86_400n;

interface StakingFixture {
  readonly deployment: Deployment;
  readonly file: string;
  readonly stake: (args: Readonly<Record<string, string>>) => Promise<StakeResult>;
}

/** The vault funds 1,000 days of 1 COS a second, and account 5 has 1,000 COS. */
async function funded(): Promise<StakingFixture> {
  const { deployment, file } = await deployed();
  const { cosStaking, token } = deployment;
  if (cosStaking === undefined || token === undefined) throw new Error("no COS");
  const vault = await signerAs(token.ecosystemVault);
  await token.cos.connect(vault).transfer((await ethers.getSigners())[5]!, parseEther("1000"));
  await token.cos.connect(vault).approve(cosStaking, MaxUint256);
  const duration = 1_000n * DAY;
  const end = BigInt(await time.latest()) + duration;
  await cosStaking.connect(vault).fund(parseEther(`${duration}`), end);
  return { deployment, file, stake: (args) => run(file, "cos:pledge", { from: "5", ...args }) };
}

describe("cos:* tasks (COS staking)", () => {
  it("stake COS for 90 days, and allow claiming and withdrawing only once, after the lock period", async () => {
    const { deployment, file, stake } = await loadFixture(funded);
    const { position, end, daily } = await stake({ amount: "250.5", term: "90" });
    const pool = deployment.cosStaking!;
    expect(await pool.principalOf(position)).to.equal(parseEther("250.5"));
    expect(await pool.termOf(await pool.termIndexOf(position))).to.deep.equal([90n * DAY, 13_698n]);
    for (const name of ["cos:claim", "cos:withdraw"]) {
      expect(await errorMessageOf(run(file, name, { position: `${position}`, from: "5" }))).to.contain(
        new Date(Number(end) * 1_000).toISOString(),
      );
    }
    await time.increaseTo(end);
    const receiver = ethers.Wallet.createRandom().address;
    const reward = await run<bigint>(file, "cos:claim", { position: `${position}`, to: receiver, from: "5" });
    // The only stake earns half of itself a year, as the task said.
    expect(daily).to.be.closeTo(parseEther("250.5") / 730n, DAY);
    expect(reward).to.be.closeTo(90n * daily, 90n);
    const paid = await run<WithdrawResult>(file, "cos:withdraw", { position: `${position}`, to: receiver, from: "5" });
    expect(paid).to.deep.equal({ outcome: "paid", amount: parseEther("250.5") });
    expect(await deployment.token?.cos.balanceOf(receiver)).to.equal(reward + parseEther("250.5"));
    expect(await errorMessageOf(run(file, "cos:withdraw", { position: `${position}`, from: "5" }))).to.contain(
      "already",
    );
    expect(await errorMessageOf(run(file, "cos:claim", { position: `${position}`, from: "5" }))).to.contain(
      "paid already",
    );
  });

  it("return the staking pools' undistributed rewards to the ecosystem vault with cos:sweep", async () => {
    const { deployment, file } = await loadFixture(funded);
    await time.increase(DAY);
    expect(await run<bigint>(file, "cos:sweep", {})).to.be.closeTo(parseEther(`${DAY}`), parseEther("1000"));
    expect(await deployment.cosStaking?.undistributed()).to.equal(0n);
  });

  it("stake in a single transaction, without a separate approval", async () => {
    const { stake } = await loadFixture(funded);
    const height = await ethers.provider.getBlockNumber();
    for (const amount of ["100", "200"]) await stake({ amount, term: "90" });
    expect(await ethers.provider.getBlockNumber()).to.equal(height + 2);
  });

  it("start the cooldown of a flexible stake on the first cos:withdraw, and pay out on a second run after it", async () => {
    const { file, stake } = await loadFixture(funded);
    const { position } = await stake({ amount: "100", term: "open" });
    const args = { position: `${position}`, from: "5" };
    const left = await run<WithdrawResult>(file, "cos:withdraw", args);
    if (left.outcome !== "leaving") throw new Error(left.outcome);
    expect(await errorMessageOf(run(file, "cos:withdraw", args))).to.contain(
      new Date(Number(left.withdrawableAt) * 1_000).toISOString(),
    );
    await run(file, "cos:claim", args);
    await time.increaseTo(left.withdrawableAt);
    expect(await run<WithdrawResult>(file, "cos:withdraw", args)).to.deep.equal({
      outcome: "paid",
      amount: parseEther("100"),
    });
  });

  it("accept a lock period given in hours, and reject one that the pool does not offer", async () => {
    const { file, stake } = await loadFixture(funded);
    const { end } = await stake({ amount: "100", term: "1h" });
    expect(end).to.equal(BigInt(await time.latest()) + 3_600n);
    expect(await errorMessageOf(run(file, "cos:pledge", { amount: "100", term: "91d", from: "5" }))).to.equal(
      "--term 91d: not one of open, 1h, 90d, 180d, 365d, 730d",
    );
  });

  it("reject an amount below the minimum or above the balance, and a --rewards-until beyond the funded period", async () => {
    const { stake } = await loadFixture(funded);
    expect(await errorMessageOf(stake({ amount: "99.9", term: "90d" }))).to.contain("at least 100.0 COS");
    expect(await errorMessageOf(stake({ amount: "1000.1", term: "90d" }))).to.contain("has 1000.0 COS");
    const late = `${BigInt(await time.latest()) + 1_001n * DAY}`;
    expect(await errorMessageOf(stake({ amount: "100", term: "90d", rewardsUntil: late }))).to.contain(
      "the rewards are not funded for long enough",
    );
  });

  it("reject another account's position and a nonexistent position", async () => {
    const { file, stake } = await loadFixture(funded);
    await stake({ amount: "100", term: "90d" });
    expect(await errorMessageOf(run(file, "cos:withdraw", { position: "1", from: "6" }))).to.contain(
      "Select its owner with --from",
    );
    for (const position of ["0", "2"]) {
      expect(await errorMessageOf(run(file, "cos:claim", { position, from: "5" }))).to.contain(
        "highest position ID is 1",
      );
    }
  });
});
