import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, ZeroHash, parseEther } from "ethers";
import hre, { ethers } from "hardhat";
import { readDistribution } from "../../tasks/apps/distribution/allocations";
import { openSession } from "../../tasks/session";
import { buyName } from "../support/scenes/buyName";
import { temporaryFolder } from "../support/temporaryFolder";
import { errorMessageOf, deployed } from "./support";

const CHAOS = "examples/tokens/chaos.yaml";
const QOS = "examples/tokens/qos.yaml";
const YEAR = 365 * 86_400;

async function certified() {
  const folder = temporaryFolder("distribution-");
  const { deployment, file: deploymentFile } = await deployed();
  const run = (name: string, args: object): Promise<unknown> =>
    hre.run(name, { deployment: deploymentFile, quiet: true, ...args });
  const signers = await ethers.getSigners();
  const account = (index: number): string => signers[index]!.address;
  await run("qsc:certify", { from: "1", issuer: account(0) });
  return {
    deployment,
    account,
    release: (args: object) => run("qsc:release", { token: "APP", ...args }),
    write(text: string): string {
      writeFileSync(join(folder, "other"), text);
      return join(folder, "other");
    },
    /** Creates the token APP; its days count from `start`. */
    async create(allocations: string, args: object = {}) {
      const start = (await time.latest()) + 1_000;
      await time.setNextBlockTimestamp(start);
      await run("qsc:create", { name: "App", symbol: "APP", allocations, ...args });
      return { start, token: await ethers.getContractAt("QSC", await deployment.qscFactory.tokenOf("APP")) };
    },
  };
}

describe("qsc:create --allocations and qsc:release tasks (token vesting)", () => {
  // Turns the clock back for later files.
  after(() => loadFixture(certified));

  it("create the chaos.yaml example token with a fixed supply and a reserve that unlocks 20% a year after a two-year lock", async () => {
    const { account, create, release } = await loadFixture(certified);
    const { token, start } = await create(CHAOS);
    const balances = () => Promise.all([4, 5, 3, 1].map((index) => token.balanceOf(account(index))));
    const million = parseEther("1000000");
    expect(await balances()).to.deep.equal([million, 6n * million, 0n, 0n]);
    await token.grantRole(await token.BANKER_ROLE(), account(0));
    await expect(token.issue(account(0), 1))
      .to.be.revertedWithCustomError(token, "CapExceeded")
      .withArgs(1, 0);
    await time.setNextBlockTimestamp(start + 2 * YEAR - 1);
    expect(await errorMessageOf(release({ from: "3" }))).to.contain(new Date((start + 2 * YEAR) * 1_000).toISOString());
    for (let year = 3; year <= 7; year++) {
      await time.setNextBlockTimestamp(start + year * YEAR);
      expect(await release({ from: "3" })).to.deep.equal({ amount: million / 5n });
    }
    await release({ beneficiary: account(1) });
    expect(await balances()).to.deep.equal([million, 6n * million, million, 2n * million]);
    expect(await errorMessageOf(release({ from: "3" }))).to.contain("no wallet");
  });

  it("create the qos.yaml example token with 49% paid at once and 51% released over seven emission phases", async () => {
    const { account, create, release } = await loadFixture(certified);
    const { token, start } = await create(QOS);
    const percent = (await token.CAP()) / 100n;
    expect(await token.balanceOf(account(4))).to.equal(49n * percent);
    const emission = await ethers.deployContract("ReleaseSchedule", [token, token, 51n * percent, start, token]);
    for (const year of [1, 4, 8, 10, 12, 16, 20, 24, 28]) {
      await time.setNextBlockTimestamp(start + year * YEAR);
      await release({ from: "5" });
      expect(await token.balanceOf(account(5)), `year ${year}`).to.equal(await emission.releasable());
    }
    expect(await token.balanceOf(account(5))).to.equal(51n * percent);
  });

  it("create no token if the run fails after declaring the allocations, and mint them all in one transaction on a rerun [DIST-4]", async () => {
    const { deployment, account, create } = await loadFixture(certified);
    const { qscFactory, distributions } = deployment;
    const certifier = qscFactory.connect(await ethers.getSigner(account(1)));
    // The certificate ends a second after the declaration.
    const now = (await time.latest()) + 1_000;
    await time.setNextBlockTimestamp(now);
    await certifier.certify(account(0), now + 1_001, ZeroHash);
    expect(await errorMessageOf(create(CHAOS))).to.contain("certif");
    const abandoned = await distributions!.walletsOf(await qscFactory.addressOf(account(0), "APP", 31_337));
    expect([abandoned.length, await qscFactory.tokenOf("APP")]).to.deep.equal([2, ZeroAddress]);
    await certifier.certify(account(0), now + YEAR, ZeroHash);
    const { token } = await create(CHAOS);
    expect(await token.queryFilter(token.filters.Issued(), "latest")).to.have.length(4);
    for (const wallet of abandoned) expect(await token.balanceOf(wallet)).to.equal(0);
  });

  it("create the max number of vesting wallets within BSC's gas limit, and release a beneficiary's tokens except from a frozen wallet", async () => {
    const { deployment, account, create, release, write } = await loadFixture(certified);
    await buyName(deployment, "miner", account(5));
    const row = `{ label: ${"x".repeat(34)}, share: 100%, to: miner, vestDays: 1, phases: 16 }`;
    const { token } = await create(write(`{ supply: 100, allocations: [${row}] }`), { freezer: account(0) });
    const last = await ethers.provider.getBlockNumber();
    for (const number of [last - 1, last]) {
      expect((await (await ethers.provider.getBlock(number))!.getTransaction(0)).gasLimit).to.be.below(2 ** 24);
    }
    const [first = ""] = await deployment.distributions!.walletsOf(token);
    await token.frozen(first, 1);
    await time.increase(YEAR);
    expect(await release({ beneficiary: "miner" })).to.deep.equal({ amount: parseEther("50") });
    expect(await errorMessageOf(release({ from: "5" }))).to.contain(first);
    await token.unfrozen(first, 1);
    await token.pause();
    expect(await errorMessageOf(release({ from: "5" }))).to.contain("paused");
    await token.unpause();
    expect(await release({ from: "5" })).to.deep.equal({ amount: parseEther("50") });
  });

  it("send no transaction if the allocations file or options are invalid, or if Distributions is not deployed", async () => {
    const { deployment, account, create, write } = await loadFixture(certified);
    const changed = (from: string, to: string) => write(readFileSync(CHAOS, "utf8").replace(from, to));
    const block = await ethers.provider.getBlockNumber();
    expect(await errorMessageOf(create("missing.yaml"))).to.contain("missing.yaml");
    expect(await errorMessageOf(create(write("supply: [")))).to.contain("--allocations");
    expect(await errorMessageOf(create(changed("60%", "50%")))).to.contain("9000000");
    for (const to of [ZeroAddress, "nobody", "0x12"]) {
      expect(await errorMessageOf(create(changed(account(1), to)))).to.contain("Foundation");
    }
    for (const args of [{ cap: "1" }, { home: "56" }]) {
      expect(await errorMessageOf(create(CHAOS, args))).to.contain("--allocations");
    }
    await errorMessageOf(create(CHAOS, { admin: ZeroAddress }));
    const without = {
      ...deployment.deploymentFile,
      contracts: { ...deployment.deploymentFile.contracts, Distributions: undefined },
    };
    expect(await errorMessageOf(create(CHAOS, { deployment: write(JSON.stringify(without)) }))).to.contain(
      "The distribution application is not deployed",
    );
    expect(await ethers.provider.getBlockNumber()).to.equal(block);
  });

  it("reject the example files' accounts on a live network, because their private keys are public", async () => {
    const session = { ...(await openSession(hre, { quiet: true })), live: true };
    expect(await errorMessageOf(readDistribution(session, CHAOS, 18n))).to.contain("Angels");
  });
});
