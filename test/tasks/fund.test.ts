import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setBalance, takeSnapshot, type SnapshotRestorer } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { parseEther, parseUnits } from "ethers";
import hre, { ethers } from "hardhat";
import { readFundingList } from "../../tasks/fundingList";
import { savedForms } from "../support/savedForms";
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

describe("readFundingList", () => {
  const [key = ""] = KEYS;

  async function read(content: string | Uint8Array): Promise<unknown> {
    const list = join(temporaryFolder("funds-"), "funds.json");
    await writeFile(list, content);
    return readFundingList(list);
  }

  it("reads exact amounts in every form in which editors save the list", async () => {
    for (const saved of Object.values(savedForms(`{\n  "${key.toLowerCase()}": 150000000000000001\n}\n`))) {
      expect(await read(saved)).to.deep.equal(new Map([[key, AMOUNT + 1n]]));
    }
  });

  for (const [fault, entry] of [
    ["an address that is listed again in another letter case", `"${key.toLowerCase()}": "1"`],
    ["an address that is listed again", `"${key}": "2"`],
    ["a mistyped address", `"${key.slice(0, -1)}": "1"`],
    ["an amount that is not in wei", `"${KEYS[1]}": "0.5"`],
  ]) {
    it(`names the line of ${fault}`, async () => {
      expect(await errorMessageOf(read(`{"${key}": "1",\n${entry}}`))).to.contain("line 2: ");
    });
  }

  it("rejects an empty file", async () => {
    expect(await errorMessageOf(read("\n"))).to.contain("empty");
  });
});
