import { dirname, join } from "node:path";
import { readFile, writeFile } from "node:fs/promises";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { id } from "ethers";
import { ethers } from "hardhat";
import type { RoleOutcome } from "../../../tasks/role/act";
import type { PendingCall } from "../../../tasks/role/showPending";
import { addToBatch, type SafeBatch } from "../../../tasks/role/safeBatch";
import { createSafe, executeBatch } from "../../../devnet/rehearsal/safe";
import { REMOTE_GATEWAY, coreParameters, parts } from "../../support/scenes/deployment";
import {
  afresh,
  differences,
  writeDeploymentFile,
  errorMessageOf,
  run,
  running,
  recordingSay,
  deployed,
  type TasksFixture,
} from "../support";

interface SafeFixture extends TasksFixture {
  readonly safe: string;
  readonly batch: string;
}

async function underSafe(): Promise<SafeFixture> {
  const safe = await createSafe((await parts()).deployer);
  const { deployment, file } = await deployed(await coreParameters({ multisig: safe }));
  return { deployment, file, safe, batch: join(dirname(file), "batch.json") };
}

const GUARDIAN = { from: "2" };

describe("Admin tasks with a Safe as the multisig", () => {
  it("batch four admin actions into one Safe transaction to schedule them and one to execute them", async () => {
    const fixture = await afresh(underSafe);
    const { deployment, file, batch } = fixture;
    const { gateway, games, token } = deployment;

    await run(file, "role:call", { contract: "Gateway", function: "pauseLane", args: "56", ...GUARDIAN });
    expect((await gateway.laneState(56)).paused).to.equal(true);
    expect(await differences(fixture)).to.deep.equal([]);

    const csv = join(dirname(file), "list.csv");
    const tree = join(dirname(file), "tree.json");
    await writeFile(csv, `${await (await parts()).user.getAddress()},12.5\n`);
    await run(file, "airdrop:build", { csv, out: tree });
    const start = BigInt(await time.latest()) + 1_000n;
    const round = { tree, start: `${start}`, end: `${start + 86_400n}` };
    const all = async (change: { readonly safe?: string }): Promise<void> => {
      await run(file, "qcp:add-lane", { chain: "97", gateway: REMOTE_GATEWAY, ...change });
      await run(file, "role:call", { contract: "Marketplace", function: "setFee", args: "300", ...change });
      await run(file, "airdrop:open", { ...round, ...change });
      await run(file, "role:call", { contract: "Gateway", function: "unpauseLane", args: "56", ...change });
    };
    await all({ safe: batch });
    await executeBatch((await parts()).deployer, batch);
    expect(await differences(fixture)).to.deep.equal([]);
    await time.increase(61);
    await all({ safe: batch });
    await executeBatch((await parts()).deployer, batch);

    expect(await gateway.laneChainIds()).to.deep.equal([56n, 97n]);
    expect((await gateway.laneState(56)).paused).to.equal(false);
    expect(await games?.marketplace.feeBps()).to.equal(300n);
    expect(await token?.airdrop.roundCount()).to.equal(1n);
    const subjects = ["lane 56 paused", "lane 97", "Marketplace fee"];
    const before = await differences(fixture);
    expect(before.map(({ subject }) => subject)).to.have.members(subjects);
    expect(new Set(before.map(({ transaction }) => transaction)).size).to.equal(1);
    // Once more, each enters what the Safe has executed.
    await all({});
    expect(await differences(fixture)).to.deep.equal([]);
    // The first task has recorded the transaction for all four, so each must also accept one that is already recorded.
    await all({});
  });

  it("refuse to append to a batch file that the Safe has already executed, since its calls would run twice", async () => {
    const { deployment, file } = await afresh(underSafe);
    const batch = join(dirname(file), "executed.json");
    const { user } = await parts();
    const issuer = await user.getAddress();
    const until = BigInt(await time.latest()) + 1_000_000n;
    const certify = { contract: "QSCFactory", function: "certify", args: `${issuer},${until},${id("an issuer")}` };
    const fee = { contract: "Marketplace", function: "setFee", args: "300" };
    await run(file, "role:call", { ...certify, safe: batch });
    const executed = await readFile(batch, "utf8");
    await executeBatch((await parts()).deployer, batch);
    expect((await deployment.qscFactory.certificateOf(issuer)).validUntil).to.equal(until);

    // As the builder leaves it: whoever executes a file there still has it.
    await writeFile(batch, executed);
    expect(await errorMessageOf(run(file, "role:call", { ...fee, safe: batch }))).to.contain("Use another file");
    expect(await readFile(batch, "utf8")).to.equal(executed);
    const next = join(dirname(batch), "next.json");
    await run(file, "role:call", { ...fee, safe: next });
    expect((JSON.parse(await readFile(next, "utf8")) as SafeBatch).transactions).to.have.lengthOf(1);
  });

  it("refuse to write a batch file for a contract that is not a Safe", async () => {
    const { deployer } = await parts();
    const other = await (await ethers.deployContract("OddTokenMock", [await deployer.getAddress(), 1])).getAddress();
    const added = addToBatch(
      await writeDeploymentFile(),
      { provider: ethers.provider, chainId: 31_337n, safe: other },
      "Nothing",
      {
        to: other,
        data: "0x",
      },
    );
    expect(await errorMessageOf(added)).to.contain("is not a Safe");
  });

  it("list scheduled calls with truncated or padded calldata, each with the calldata that cancels it", async () => {
    const { deployment, file } = await afresh(running);
    const { multisig, guardian } = await parts();
    const manager = deployment.accessManager;
    const { to, data } = await deployment.games!.marketplace.setFee.populateTransaction(300);
    for (const odd of [data.slice(0, 10), `${data}00`]) await manager.connect(multisig).schedule(to, odd, 0);
    const { lines } = await recordingSay(() => run<object>(file, "role:pending", { quiet: false }));
    const cancels = lines.flatMap((line) => /to cancel it: call \w+ with (\w+)/.exec(line)?.slice(1) ?? []);
    expect(cancels).to.have.lengthOf(2);
    for (const cancel of cancels) await guardian.sendTransaction({ to: manager, data: cancel });
    expect(await run(file, "role:pending", {})).to.deep.equal([]);
  });

  it("let the guardian list and cancel a call that the Safe has scheduled", async () => {
    const fixture = await afresh(underSafe);
    const { deployment, file, safe, batch } = fixture;
    const fee = { contract: "Marketplace", function: "setFee", args: "300" };
    // A Safe has no key, and is named all the same.
    const printed = await run<RoleOutcome>(file, "role:call", { ...fee, from: safe });
    expect(printed).to.deep.include({ outcome: "printed", step: "schedule", member: safe });
    await run(file, "role:call", { ...fee, safe: batch });
    await executeBatch((await parts()).deployer, batch);
    const [pending, ...others] = await run<readonly PendingCall[]>(file, "role:pending", {});
    expect(others).to.deep.equal([]);
    expect([pending?.what, pending?.by]).to.deep.equal(["Marketplace.setFee(bps 300)", safe]);
    const ready = BigInt(await time.latest()) + 60n;
    expect([pending?.readyAt, pending?.expiresAt]).to.deep.equal([ready, ready + 604_800n]);

    const cancelled = await run<RoleOutcome>(file, "role:call", { ...fee, cancel: true, ...GUARDIAN });
    expect(cancelled.outcome).to.equal("cancelled");
    expect(await run(file, "role:pending", {})).to.deep.equal([]);
    expect(await differences(fixture)).to.deep.equal([]);
    expect(await deployment.games?.marketplace.feeBps()).to.equal(250n);
  });
});
