import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { Wallet, dataSlice, parseEther, type Transaction } from "ethers";
import { findRunningTrial } from "../../../../deploy/trial/runningTrial";
import { CREATE2_PROXY } from "../../../../protocol/chains";
import { nodeRpc } from "../../../../devnet/nodes/nodes";
import type { Terminal } from "../../../support/processes/terminal";
import { TrialUser } from "../../../support/processes/trial";
import { until } from "../../../support/until";

/** More runs than there are kinds of steps. */
const MAX_RUNS = 12;

/** Tells contract creations, transfers and each function apart. The deployment's two multicalls differ in length. */
function kindOf({ to, data }: Transaction): string {
  if (to === CREATE2_PROXY) return "creation";
  return data === "0x" ? "transfer" : `${dataSlice(data, 0, 4)} ${data.length}`;
}

describe("A trial whose commands are killed", () => {
  const own = Wallet.createRandom();
  let user: TrialUser;
  before(async () => {
    user = await TrialUser.start();
    await user.setBalance(own.address, "1");
  });
  after(() => user.stop());

  /**
   * Kills a command just after it has broadcast the first transaction of each kind, before it learns that the chain has
   * it, and runs it again. Returns the run that printed `goal`, and the number of runs that were killed.
   */
  async function runUntil(command: string, goal: string): Promise<{ terminal: Terminal; kills: number }> {
    const seen = new Set<string>();
    for (let kills = 0; kills < MAX_RUNS; kills++) {
      const terminal = user.open(command);
      let isKilled = false;
      user.onBroadcast = async (transaction) => {
        if (isKilled || seen.has(kindOf(transaction))) return;
        seen.add(kindOf(transaction));
        isKilled = true;
        await terminal.kill();
      };
      const isDone = await terminal.says(goal).then(
        () => true,
        (error: unknown) => (isKilled ? false : Promise.reject(error)),
      );
      user.onBroadcast = async () => undefined;
      if (isDone) return { terminal, kills };
    }
    throw new Error(`${command} did not finish in ${MAX_RUNS} runs`);
  }

  async function expectEachPaidOnce(): Promise<void> {
    const effects = [...user.sent.values()].map(({ from, to, data }) => `${from} ${to} ${data}`);
    expect(effects).to.have.lengthOf(new Set(effects).size);
    for (const hash of user.sent.keys()) expect((await user.provider.getTransactionReceipt(hash))?.status).to.equal(1);
  }

  it("finishes its deployment, and pays for the funding and for each step once", async () => {
    user.environment.DEPLOYER_KEY = own.privateKey;
    const { terminal, kills } = await runUntil("npx hardhat deploy --network trial --yes", "Next: npm run trial");
    await terminal.ended;
    delete user.environment.DEPLOYER_KEY;
    // The kinds are the funding, a creation, the roles and the handover.
    expect(kills).to.equal(4);
    await expectEachPaidOnce();
    expect(await user.provider.getTransactionCount(own)).to.equal(1);
  });

  it("refuses to send a message while it is not running", async () => {
    const before = user.sent.size;
    expect(await user.run(user.commands.echo, 1)).to.contain("npm run trial");
    expect(user.sent.size).to.equal(before);
  });

  it("starts, pays for each step once, and skips the chain ID of a lane that a killed run opened", async () => {
    const { kills } = await runUntil(user.commands.run, "Ready.");
    // The kinds are a transfer, a stake, a registration, the epoch and the lane.
    expect(kills).to.equal(5);
    await expectEachPaidOnce();
    const { gateway, validatorRegistry } = await user.contracts();
    expect(await gateway.laneChainIds()).to.deep.equal([31_340n, 31_341n]);
    expect(await validatorRegistry?.latestEpoch()).to.equal(1n);
    expect(await user.run(user.commands.echo)).to.contain("Echo on chain 31341 received");
    expect(await user.run("npx hardhat verify:state --network trial")).to.contain("none differs");
  });

  it("lets tasks send on its second chain from the node's accounts", async () => {
    const environment = join(user.paths.data, "environment.sh");
    const send = `npx hardhat qcp:send --network custom --chain 97 --to ${own.address}`;
    expect(await user.run(`. ${environment} && ${send}`)).to.contain("sequence 1");
  });

  it("refuses to start twice or to end while it runs, and names the process", async () => {
    const running = await findRunningTrial(user.paths);
    for (const command of [user.commands.run, `npm run trial -- end --to ${own.address}`]) {
      expect(await user.run(command, 1)).to.contain(`process ${running?.pid}`);
    }
  });

  it("leaves no process behind if only its runner is killed, and continues on a new chain", async () => {
    const running = await findRunningTrial(user.paths);
    const { validatorRegistry } = await user.contracts();
    const [operator = ""] = (await validatorRegistry?.activeOperators()) ?? [];
    const validator = await validatorRegistry?.operatorOf(operator);
    process.kill(running?.pid ?? NaN, "SIGKILL");
    const hasEnded = (asking: Promise<unknown>): Promise<boolean> =>
      asking.then(
        () => false,
        () => true,
      );
    await until("the second chain has ended", () => hasEnded(nodeRpc(running?.rpcUrl ?? "", "eth_chainId")));
    await until("the validator has ended", () => hasEnded(fetch(`${validator?.publicUrl}/health`)));
    await user.run(user.commands.echo, 1);

    const trial = await user.startTrial();
    expect(await user.run(user.commands.echo)).to.contain("Echo on chain 31342 received");
    await trial.interrupt();
  });

  it("returns at least 0.035 tBNB when it is ended with .data deleted, and keeps its key", async () => {
    rmSync(join(user.paths.root, ".data"), { recursive: true });
    const recipient = Wallet.createRandom().address;
    const { terminal, kills } = await runUntil(`npm run trial -- end --to ${recipient}`, "Deleted the trial's data");
    expect(kills).to.equal(1);
    expect(await user.provider.getBalance(recipient)).to.be.at.least(parseEther("0.035"));
    expect(terminal.output).to.contain("0.0004 tBNB stays in NodeStaking");
    expect(existsSync(user.paths.deployment)).to.equal(false);
    expect(existsSync(user.paths.keystore)).to.equal(true);
  });
});
