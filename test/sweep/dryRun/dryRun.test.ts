import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { Wallet, parseEther } from "ethers";
import hre, { ethers } from "hardhat";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { CommandRecord } from "../../../sdk/records/commandRecord";
import { DryRunProvider } from "../../../tasks/dryRun/readOnlyRequests";
import { runDry, type DryRunResult } from "../../../tasks/dryRun/runDry";
import { openSession, type Session } from "../../../tasks/session";
import { trackRun } from "../../../tasks/taskRun";
import { submit, submitAll, submitFirst, type Call } from "../../../tasks/transactions/submit";
import { errorOf } from "../../support/expectError";
import { temporaryFolder } from "../../support/temporaryFolder";
import { readFiles } from "../harness/files";
import { useStateFolder } from "../harness/sweep";
import { afresh, deployed, errorMessageOf, recordingSay } from "../../tasks/support";

const COMMAND = { line: "pay", identity: "pay" };
const PAYMENT: Call = { to: Wallet.createRandom().address, data: "0x", value: parseEther("1") };

/** Runs the steps of a task as a dry run. */
function dry(steps: (session: Session) => Promise<unknown>, runtime = hre): Promise<DryRunResult> {
  const action = async (): Promise<unknown> => steps(await openSession(runtime, { noCompile: true }));
  return recordingSay(() => trackRun(runtime, COMMAND, () => runDry(action, false)));
}

async function overdraft(): Promise<Call> {
  const { cos } = (await afresh(deployed)).deployment.token!;
  const data = cos.interface.encodeFunctionData("transfer", [PAYMENT.to, 2n ** 200n]);
  return { to: await cos.getAddress(), data };
}

describe("A dry run", () => {
  it("prices each of several calls, and adds up their costs and values", async () => {
    const calls = ["first", "second"].map((what) => ({ what, call: PAYMENT }));
    const { transactions, gas, cost, value, isCostComplete } = await dry((session) => submitAll(session, calls));
    expect(transactions.map(({ description }) => description)).to.deep.equal(["first", "second"]);
    expect(Number(gas)).to.be.closeTo(42_000, 10);
    expect(cost).to.equal(2n * transactions[0]!.cost!);
    expect(cost).to.be.above(0n);
    expect({ value, isCostComplete }).to.deep.equal({ value: parseEther("2"), isCostComplete: true });
    expect(await ethers.provider.getBalance(PAYMENT.to)).to.equal(0n);
  });

  it("fails with the decoded reason if a call would revert", async () => {
    const call = await overdraft();
    expect(await errorMessageOf(dry((session) => submit(session, "pay", call)))).to.contain("insufficient balance");
  });

  it("marks a call as not simulated if it reverts before the step that prepares it", async () => {
    const call = await overdraft();
    const { transactions, isCostComplete } = await dry(async (session) => {
      await submitFirst(session, "prepare", PAYMENT);
      await submit(session, "pay", call);
    });
    expect(transactions.map(({ notSimulated }) => notSimulated !== undefined)).to.deep.equal([false, true]);
    expect(isCostComplete).to.equal(false);
  });

  it("ends at a request for a signature", async () => {
    const result = await dry(async (session) => ({ signed: await (await session.signer()).signMessage("order") }));
    expect(result).not.to.have.property("signed");
    expect(result.actions).to.have.length(1);
  });

  it("refuses each other way to send", async () => {
    const block = await ethers.provider.getBlockNumber();
    const direct = new DryRunProvider(hre.network.provider);
    const ways: readonly ((session: Session) => Promise<unknown>)[] = [
      (session) => session.sender(),
      (session) => session.request("evm_mine", []),
      () => direct.request({ method: "eth_sendTransaction", params: [{ to: PAYMENT.to }] }),
    ];
    for (const way of ways) await errorOf(dry(way), TypeError);
    await errorOf(
      dry(async (session) => (await session.signer()).sendTransaction(PAYMENT)),
      Error,
    );
    expect(await ethers.provider.getBlockNumber()).to.equal(block);
  });

  it("mentions an interrupted run of its command, and leaves the record as it is", async () => {
    const folder = temporaryFolder("dry-state-");
    using _state = useStateFolder(folder);
    const [sender] = await ethers.getSigners();
    const record = new CommandRecord(COMMAND, (await ethers.provider.getNetwork()).chainId);
    await record.open((await ethers.provider.getBlock(0))!.hash!, sender!.address);
    await record.begin({ what: "pay", digest: "earlier", isRepeatable: false });
    const before = readFiles(folder);
    const { unfinished } = await dry((session) => submit(session, "pay", PAYMENT));
    expect(unfinished).to.deep.equal([record.path]);
    expect(readFiles(folder)).to.deep.equal(before);
  });

  it("needs neither the keystore's password nor a confirmation on a live network", async () => {
    const address = Wallet.createRandom().address;
    await hre.network.provider.send("hardhat_setBalance", [address, `0x${parseEther("2").toString(16)}`]);
    const keystore = join(temporaryFolder("dry-key-"), "key.json");
    writeFileSync(keystore, JSON.stringify({ address, crypto: {} }));
    const provider = { getNetwork: async () => ({ chainId: 97n }), send: ethers.provider.send.bind(ethers.provider) };
    const live = { ...hre, ethers: { ...ethers, provider } } as HardhatRuntimeEnvironment;
    using cleanup = new DisposableStack();
    process.env.KEYSTORE = keystore;
    cleanup.defer(() => delete process.env.KEYSTORE);
    const { transactions } = await dry((session) => submit(session, "pay", PAYMENT), live);
    expect(transactions.map(({ from }) => from)).to.deep.equal([address]);
  });
});
