import { readFile, rm, writeFile } from "node:fs/promises";
import { mine, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { logHistoryOf } from "../../../deploy/logHistory";
import { openDeployment } from "../../../tasks/openDeployment";
import { listPending } from "../../../tasks/role/pending";
import { openSession } from "../../../tasks/session";
import { intercepting } from "../../support/endpoints/intercepting";
import { parts } from "../../support/scenes/deployment";
import { afresh, errorMessageOf, running, type TasksFixture } from "../support";

const DAY = 86_400;

describe("role:pending (lists scheduled admin calls)", () => {
  let fixture: TasksFixture;
  let lines: string[];
  /** The oldest block for which a search has requested logs. */
  let oldestRead: number;
  /** The oldest block whose logs the node has. It silently leaves out older ones. */
  let oldestKept: number;

  const forget = () => rm(`${fixture.file}.scheduled`, { force: true });
  beforeEach(async () => {
    fixture = await afresh(running);
    oldestKept = 0;
    await forget();
  });

  async function schedule(bps: number, inDays = 0): Promise<number> {
    const { accessManager, games } = fixture.deployment;
    const { to, data } = await games!.marketplace.setFee.populateTransaction(bps);
    const when = inDays === 0 ? 0 : (await time.latest()) + inDays * DAY;
    return (await accessManager.connect((await parts()).multisig).schedule(to, data, when)).blockNumber!;
  }

  /** Returns the fees that the listed calls would set. */
  async function fees(all = false): Promise<readonly number[]> {
    lines = [];
    oldestRead = Infinity;
    const provider = intercepting(ethers.provider, async (method, [filter]) => {
      if (method !== "eth_getLogs") return undefined;
      oldestRead = Math.min(oldestRead, Number((filter as { fromBlock: string }).fromBlock));
      const logs = (await ethers.provider.send(method, [filter])) as { blockNumber: string }[];
      return logs.filter(({ blockNumber }) => Number(blockNumber) >= oldestKept);
    });
    const session = await openSession(hre, { deployment: fixture.file });
    const watched = {
      ...session,
      provider,
      history: logHistoryOf(provider),
      say: (line: string) => void lines.push(line),
    };
    const pending = await listPending(watched, await openDeployment(session), all);
    return pending.map(({ what }) => Number(/\d+/.exec(what)));
  }
  const pass = (days: number) => mine(days * 144, { interval: 600 });

  it("searches logs only as far back as the longest timelock plus a call's validity period, and finds older calls with --all", async () => {
    await schedule(100, 90);
    await pass(60);
    await schedule(200);
    const last = await schedule(300);
    expect(await fees()).to.deep.equal([300, 200]);
    expect(last - oldestRead).to.be.within(23 * 144, 23 * 144 + 5);
    expect(lines.join()).to.contain("--all");
    expect(await fees(true)).to.deep.equal([300, 200, 100]);
    expect(await fees()).to.deep.equal([300, 200, 100]);
    expect(lines.join()).not.to.contain("--all");
  });

  it("finds a call scheduled 90 days ahead even if 60 days have passed since the task last ran", async () => {
    expect(await fees()).to.deep.equal([]);
    await schedule(100, 90);
    await pass(60);
    expect(await fees()).to.deep.equal([100]);
    await pass(40);
    expect(await fees()).to.deep.equal([]);
  });

  it("searches back far enough for a long timelock that has since been reduced", async () => {
    const { deploymentFile } = fixture.deployment;
    const granted = (delay: number) => ({
      contract: "AccessManager",
      event: "RoleGranted",
      args: { roleId: "1", account: deploymentFile.deployer, delay: `${delay}` },
    });
    const adminTxs = [{ transaction: ethers.ZeroHash, block: 1, events: [granted(50 * DAY), granted(60)] }];
    await writeFile(fixture.file, JSON.stringify({ ...deploymentFile, adminTxs }));
    await schedule(100, 50);
    await pass(55);
    expect(await fees()).to.deep.equal([100]);
  });

  it("prints partial results and fails if the RPC node has pruned old logs, unless an earlier run cached those blocks", async () => {
    await schedule(100);
    await mine(2_000);
    await fees();
    oldestKept = (await schedule(200)) - 1_500;
    expect(await fees()).to.deep.equal([200, 100]);
    await forget();
    await errorMessageOf(fees());
    expect(lines.filter((line) => line.startsWith("Marketplace"))).to.deep.equal(["Marketplace.setFee(bps 200)"]);
  });

  it("lists all calls if one is scheduled so late that the access manager cannot compute its expiry", async () => {
    const { accessManager, games } = fixture.deployment;
    await schedule(100);
    const { to, data } = await games!.marketplace.setFee.populateTransaction(200);
    await accessManager.connect((await parts()).multisig).schedule(to, data, 2n ** 48n - 1n);
    expect(await fees()).to.deep.equal([200, 100]);
  });

  it("still lists scheduled calls if its cache file is corrupted or newer, and leaves that file unchanged", async () => {
    await schedule(100);
    await fees();
    const path = `${fixture.file}.scheduled`;
    const newer = JSON.stringify({ ...JSON.parse(await readFile(path, "utf8")), version: 2 });
    for (const text of ["{", newer]) {
      await writeFile(path, text);
      expect(await fees()).to.deep.equal([100]);
      expect(await readFile(path, "utf8")).to.equal(text);
    }
  });
});
