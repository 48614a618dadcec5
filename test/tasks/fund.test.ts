import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setBalance, takeSnapshot, type SnapshotRestorer } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { parseEther, parseUnits } from "ethers";
import hre, { ethers } from "hardhat";
import { namedWallet } from "../support/namedWallet";
import { temporaryFolder } from "../support/temporaryFolder";
import { errorMessageOf } from "./support";

const AMOUNT = parseEther("0.15");
const KEYS = ["first new key", "second new key"].map((name) => namedWallet(name).address);

describe("fund", () => {
  let snapshot: SnapshotRestorer;
  beforeEach(async () => {
    snapshot = await takeSnapshot();
    // Hardhat derives its own gas price from the latest block's tips.
    const tipper = await ethers.provider.getSigner(1);
    const tip = parseUnits("100", "gwei");
    await tipper.sendTransaction({ to: tipper, maxFeePerGas: 2n * tip, maxPriorityFeePerGas: tip });
  });
  afterEach(() => snapshot.restore());

  const balances = (): Promise<readonly bigint[]> => Promise.all(KEYS.map((key) => ethers.provider.getBalance(key)));

  async function fundFrom(balance: bigint): Promise<unknown> {
    const list = join(temporaryFolder("funds-"), "funds.json");
    await writeFile(list, JSON.stringify(Object.fromEntries(KEYS.map((key) => [key, `${AMOUNT}`]))));
    const [sender] = await ethers.getSigners();
    await setBalance(sender!.address, balance);
    return hre.run("fund", { list, quiet: true });
  }

  const cases = [
    ["no transfer", 0n],
    ["only the first transfer", parseEther("0.2")],
    ["both transfers but not their gas", 2n * AMOUNT],
  ] as const;
  for (const [covered, balance] of cases) {
    it(`sends nothing, and names a missing amount that suffices, if the balance covers ${covered}`, async () => {
      const [, missing = ""] = /Send it ([\d.]+) BNB more/.exec(await errorMessageOf(fundFrom(balance))) ?? [];
      expect(await balances()).to.deep.equal([0n, 0n]);
      expect(balance + parseEther(missing)).to.be.closeTo(2n * AMOUNT, parseEther("0.005"));
      await fundFrom(balance + parseEther(missing));
      expect(await balances()).to.deep.equal([AMOUNT, AMOUNT]);
    });
  }
});
