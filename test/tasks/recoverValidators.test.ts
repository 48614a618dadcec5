import { readFile, rm } from "node:fs/promises";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { impersonateAccount, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { parseEther } from "ethers";
import { ethers } from "hardhat";
import { registerOperator } from "../../deploy/operators";
import { ADMIN_ROLE } from "../../deploy/roles/roles";
import { formatTime } from "../../tasks/explain";
import type { SafeBatch } from "../../tasks/role/safeBatch";
import type { Recovery } from "../../tasks/validator/recover";
import { messagesEvidence } from "../support/contracts/validators";
import { namedWallet } from "../support/namedWallet";
import { REMOTE_CHAIN, attesters, parts } from "../support/scenes/deployment";
import { afresh, errorMessageOf, recordingSay, run, running, type TasksFixture } from "./support";

const DELAY = 16 * 86_400;
/** The indexes of the local accounts. */
const MULTISIG = "1";
const OPERATORS = [3, 4, 5, 6];
const CANDIDATES = [12, 13, 14, 15];

const GUIDE = readFileSync("docs/guides/operate/recover-validators.md", "utf8");
/** The guide's commands, in order, each as its task and its options. */
const COMMANDS = Array.from(
  GUIDE.matchAll(/^ *npx hardhat (\S+) --network bsc(.*)$/gm),
  ([, task = "", rest = ""]) => ({
    task,
    options: Array.from(rest.matchAll(/--(\S+) (\S+)/g), ([, name = "", value = ""]) => ({ name, value })),
  }),
);
const STEPS = ["status", "schedule", "show", "vote", "execute", "publish", "resume"] as const;

const accountOf = async (index: number) => (await ethers.getSigners())[index]!;

/** Four validators, and an `ADMIN` whose delay is longer than a proposal lasts, as on the mainnet. */
async function slowAdmin(): Promise<TasksFixture> {
  const fixture = await running();
  const { multisig } = await parts();
  const manager = fixture.deployment.accessManager.connect(multisig);
  const data = manager.interface.encodeFunctionData("grantRole", [ADMIN_ROLE, await multisig.getAddress(), DELAY]);
  await manager.schedule(manager, data, 0);
  await time.increase(fixture.deployment.parameters.delays.admin + 300n);
  await manager.execute(manager, data);
  await fixture.deployment.validatorRegistry!.publishEpoch();
  return fixture;
}

describe("validator:recover task (admitting a validator through the multisig when too few can vote)", () => {
  let fixture: TasksFixture;
  beforeEach(async () => {
    fixture = await afresh(slowAdmin);
  });

  const registry = () => fixture.deployment.validatorRegistry!;
  const pathOf = (name: string): string => join(dirname(fixture.file), name);

  /** Runs one of the guide's commands with its placeholders filled in. */
  async function follow(step: (typeof STEPS)[number], candidate?: number, sender?: number): Promise<Recovery> {
    const { task, options } = COMMANDS[STEPS.indexOf(step)]!;
    const args: Record<string, string> = sender === undefined ? {} : { from: `${sender}` };
    for (const { name, value } of options) {
      if (value === "<candidate>") args[name] = (await accountOf(candidate!)).address;
      else if (value === "<chain>") args[name] = `${REMOTE_CHAIN}`;
      else args[name] = name === "safe" ? pathOf(value) : value;
    }
    return run<Recovery>(fixture.file, task, args);
  }

  /** Sends the transactions of a Safe file from the multisig, and deletes the file. */
  async function executeFile(name: string): Promise<void> {
    const { transactions } = JSON.parse(await readFile(pathOf(name), "utf8")) as SafeBatch;
    const { multisig } = await parts();
    for (const { to, data } of transactions) await multisig.sendTransaction({ to, data });
    await rm(pathOf(name));
  }

  async function register(candidate: number): Promise<void> {
    const operator = await accountOf(candidate);
    const nodes = fixture.deployment.nodeStaking!.connect(operator);
    while (!(await nodes.coreOpen())) await nodes.pledge(0, 0, { value: parseEther("1") });
    const attester = namedWallet(`recovered ${candidate}`);
    await registerOperator(fixture.deployment, { operator, attester, publicUrl: "https://example.org" });
  }

  async function slash(count: number): Promise<void> {
    const { slashing } = fixture.deployment;
    for (const key of attesters().slice(0, count)) await slashing!.proveMessages(...messagesEvidence(key, 2n));
  }

  async function recover(candidate: number, args: object = {}): Promise<Recovery> {
    const { address } = await accountOf(candidate);
    return run<Recovery>(fixture.file, "validator:recover", { candidate: address, from: MULTISIG, ...args });
  }

  it("restores the signer set and unpauses the lane after three of four validators were slashed", async () => {
    const { gateway } = fixture.deployment;
    const candidates = CANDIDATES.slice(0, 3);
    expect(COMMANDS).to.have.lengthOf(STEPS.length);
    await slash(3);
    await follow("status");
    for (const candidate of candidates) await follow("schedule", candidate);
    await executeFile("schedule.json");
    for (const candidate of candidates) await register(candidate);
    await time.increase(DELAY);

    const voters = OPERATORS.slice(3);
    const results: Recovery[] = [];
    for (const candidate of candidates) {
      expect((await follow("show", candidate)).next).to.equal("propose");
      await follow("vote", candidate, candidate);
      const { next, needed } = await follow("execute", candidate);
      expect(next).to.equal("vote");
      expect(existsSync(pathOf("execute.json"))).to.equal(false);
      for (const voter of voters.slice(0, Number(needed))) await follow("vote", candidate, voter);
      expect(await follow("execute", candidate)).to.deep.equal({
        votes: needed,
        needed,
        next: "execute",
        outcome: "printed",
      });
      await executeFile("execute.json");
      results.push(await follow("show", candidate));
      voters.push(candidate);
    }
    expect(results.map(({ next }) => next)).to.deep.equal(["admit", "admit", "publish"]);
    expect(results.map(({ outcome }) => outcome)).to.deep.equal(["done", "done", "done"]);

    await follow("publish");
    expect(await gateway.signersOf(3n)).to.have.lengthOf(4);
    expect(await registry().isAccountable(3n)).to.equal(true);
    expect((await gateway.laneState(REMOTE_CHAIN)).paused).to.equal(true);
    await follow("resume");
    await executeFile("resume.json");
    await time.increase(fixture.deployment.parameters.delays.timelock);
    await follow("resume");
    await executeFile("resume.json");
    expect((await gateway.laneState(REMOTE_CHAIN)).paused).to.equal(false);
  });

  it("reports the next step at each stage of admitting a candidate while two of four validators do not vote", async () => {
    const candidate = CANDIDATES[0]!;
    const { lines, ...scheduled } = await recordingSay(() => recover(candidate, { quiet: false }));
    expect(scheduled).to.deep.equal({ votes: 0n, needed: 2n, next: "register", outcome: "scheduled" });
    expect(lines.join()).to.contain("node:pledge");

    await register(candidate);
    await follow("vote", candidate, OPERATORS[0]);
    expect(await recover(candidate)).to.include({ votes: 1n, next: "propose" });
    await time.increase(BigInt(DELAY) - (await registry().VOTING_SECONDS()) / 2n);
    expect(await recover(candidate)).to.include({ votes: 0n, next: "propose" });
    await follow("vote", candidate, candidate);
    await follow("vote", candidate, OPERATORS[0]);
    expect(await recover(candidate)).to.include({ votes: 1n, next: "vote" });
    await follow("vote", candidate, OPERATORS[1]);
    expect(await recover(candidate)).to.include({ votes: 2n, next: "wait", outcome: undefined });
    await time.increase((await registry().VOTING_SECONDS()) / 2n);
    const { lines: advice, ...executed } = await recordingSay(() => recover(candidate, { quiet: false }));
    expect(executed).to.include({ next: "publish", outcome: "executed" });
    // Three of five work, so the advice must ask for as many as a normal admission needs.
    expect(advice.join()).to.contain(`${await registry().votesNeeded(namedWallet("next").address)} of the 5`);
    expect(await registry().members()).to.equal(5n);
  });

  it("admits a candidate without votes if all validators have been slashed", async () => {
    const candidate = CANDIDATES[0]!;
    await slash(4);
    expect(await recover(candidate)).to.include({ needed: 0n, outcome: "scheduled" });
    await time.increase(DELAY);
    await register(candidate);
    expect(await recover(candidate)).to.include({ next: "admit", outcome: "executed" });
  });

  it("suggests validator:close for jailed validators if counting them raises the number of votes that the candidate needs", async () => {
    const candidate = CANDIDATES[0]!;
    const jailed = await Promise.all(OPERATORS.slice(1).map(accountOf));
    const liveness = await registry().liveness();
    await impersonateAccount(liveness);
    await setBalance(liveness, parseEther("1"));
    const asLiveness = registry().connect(await ethers.getSigner(liveness));
    for (const operator of jailed) await asLiveness.jailMissing(operator);
    await recover(candidate);
    await time.increase(DELAY);
    await register(candidate);
    await follow("vote", candidate, OPERATORS[0]);
    expect(await recover(candidate)).to.include({ votes: 1n, needed: 2n, next: "close" });

    for (const { address } of jailed) await run(fixture.file, "validator:close", { validator: address });
    expect(await recover(candidate)).to.include({ next: "admit", outcome: "executed" });
  });

  it("reports the expiry of the multisig's scheduled admission as the voting deadline if it comes before the vote's own end", async () => {
    const candidate = CANDIDATES[0]!;
    await recover(candidate);
    const expiresAt = BigInt((await time.latest()) + DELAY) + (await fixture.deployment.accessManager.expiration());
    await time.increaseTo(expiresAt - (await registry().VOTING_SECONDS()) / 2n);
    await register(candidate);
    const { lines } = await recordingSay(() => recover(candidate, { quiet: false }));
    expect(lines.at(-1)).to.contain(`must vote before ${formatTime(expiresAt)}`);
  });

  it("suggests canceling the multisig's scheduled admission if a normal vote has already admitted the candidate", async () => {
    const candidate = CANDIDATES[0]!;
    await recover(candidate);
    await register(candidate);
    for (const voter of OPERATORS.slice(0, 3)) await follow("vote", candidate, voter);
    expect(await recover(candidate)).to.include({ next: "cancel" });
    expect(await recover(candidate, { cancel: true })).to.include({ next: "publish", outcome: "cancelled" });
  });

  it("cancels a scheduled admission, and can schedule it again", async () => {
    const candidate = CANDIDATES[0]!;
    await recover(candidate);
    expect(await recover(candidate, { cancel: true })).to.include({ next: "schedule", outcome: "cancelled" });
    expect(await recover(candidate)).to.include({ outcome: "scheduled" });
  });

  it("rejects a candidate that has been slashed", async () => {
    await slash(1);
    expect(await errorMessageOf(recover(OPERATORS[0]!))).to.contain("is slashed");
  });
});
