import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { parseEther } from "ethers";
import { ethers } from "hardhat";
import { consentOf } from "../../deploy/operators";
import { encodeDelivery } from "../../protocol/crosschain/delivery";
import type { SignedOrder } from "../../protocol/game/marketOrder";
import type { DefinedItem } from "../../tasks/asset/define";
import type { RegisteredGame } from "../../tasks/game/register";
import { accountOf } from "../support/localAccounts";
import { namedWallet } from "../support/namedWallet";
import { signerAs } from "../support/scenes/accountScene";
import { startCounterpartChain } from "../support/scenes/counterparts";
import { REMOTE_CHAIN, REMOTE_GATEWAY, attesters } from "../support/scenes/deployment";
import { afresh, errorMessageOf, run, running, type TasksFixture } from "../tasks/support";
import { readFiles } from "./harness/files";
import { Program, interceptGlobals, type Surroundings } from "./harness/program";
import { runtimeOf } from "./harness/runtimeOf";
import { AS_MULTISIG, DAY, OTHER, SENDER } from "./scenarios/home";
import { remoteOf } from "./scenarios/messages";

const chain = `${REMOTE_CHAIN}`;

const records = (): string[] => Object.keys(readFiles(process.env.XDG_STATE_HOME ?? ""));

/** The sweep leaves everything as it is between two runs. These tests change what the second run finds. */
describe("A task whose surroundings change before it has finished", () => {
  let fixture: TasksFixture;
  beforeEach(async () => {
    fixture = await afresh(running);
  });

  async function runAs(program: Program, task: string, args: object): Promise<Error | undefined> {
    using _intercepted = interceptGlobals();
    return await program.run(() => runtimeOf(program).run(task, { deployment: fixture.file, quiet: true, ...args }));
  }

  /** Kills a task as soon as its first transaction is mined. */
  async function interrupt(task: string, args: object): Promise<void> {
    const program: Program = new Program({
      request: ({ kind }, { act }) => act().finally(() => kind === "broadcast" && program.kill()),
      pause: () => Promise.resolve(),
    });
    await runAs(program, task, args);
    expect(records()).to.have.length(1);
  }

  function registerGame(from: string): Promise<RegisteredGame> {
    const rules = fixture.deployment.deploymentFile.contracts.TicTacToe?.address;
    return run(fixture.file, "game:register", { rules, callGas: "200000", from });
  }

  it("game:register takes the next free ID if another game was registered after it had deployed the rules", async () => {
    const args = { contract: "TicTacToe", callGas: "200000", noCompile: true };
    await interrupt("game:register", args);
    const { gameId } = await registerGame(OTHER);
    expect(await run(fixture.file, "game:register", args)).to.include({ gameId: gameId + 1n });
  });

  for (const bid of [false, true]) {
    it(`market:list signs ${bid ? "a bid" : "an ask"} that has not expired if it is resumed weeks later`, async () => {
      const { file } = fixture;
      const { gameId } = await registerGame(SENDER);
      const { itemId } = await run<DefinedItem>(file, "asset:define", { game: `${gameId}`, kind: "item", cap: "9" });
      await run(file, "asset:mint", { item: `${itemId}` });
      const args = { id: `${itemId}`, price: "1", bid };
      await interrupt("market:list", args);
      await time.increase(20 * DAY);
      const { order } = await run<SignedOrder>(file, "market:list", args);
      expect(order.expiry).to.be.greaterThan(await time.latest());
    });
  }

  it("fund sends nothing to an account that someone else has funded in the meantime", async () => {
    const first = namedWallet("first key").address;
    const second = namedWallet("second key").address;
    const list = join(dirname(fixture.file), "funds.json");
    writeFileSync(list, JSON.stringify({ [first]: "1000", [second]: "1000" }));
    await interrupt("fund", { list });
    await setBalance(second, 1_000n);
    await run(fixture.file, "fund", { list });
    expect(await ethers.provider.getBalance(second)).to.equal(1_000n);
  });

  it("qsc:lockbox saves the lockbox that it has created even if the other chain is no longer reachable", async () => {
    const other = await startCounterpartChain(31_337n);
    const args = { token: "COS", chain, counterpart: await other.create(), target: other.node.url, noCompile: true };
    await interrupt("qsc:lockbox", args).finally(() => other.stop());
    expect(await run(fixture.file, "qsc:lockbox", args)).to.include({ symbol: "COS" });
  });

  it("qsc:exchange leaves no record if the transfer fails on the other chain, so that it can be sent again", async () => {
    const { file, deployment } = fixture;
    await run(file, "qsc:certify", { issuer: SENDER, ...AS_MULTISIG });
    await run(file, "qsc:create", { name: "Game", symbol: "GAME", holders: `${SENDER}:1` });
    await run(file, "qsc:link", { token: "GAME", chain, counterpart: REMOTE_GATEWAY });
    const remote = await remoteOf(deployment);
    const failingTarget: Surroundings = {
      request: (_request, { act }) => act(),
      async pause() {
        remote.deliverBatch(1n, 1n);
        await deployment.gateway.deliver(encodeDelivery(remote.delivery(attesters(), { resultsFrom: 0 })));
      },
    };
    const args = { token: "GAME", chain, to: OTHER, amount: "1", unchecked: true, wait: "60" };
    expect((await runAs(new Program(failingTarget), "qsc:exchange", args))?.message).to.contain("qcp:reclaim");
    expect(records()).to.deep.equal([]);
  });

  it("validator:withdraw leaves no record if another command has withdrawn the rest in the meantime", async () => {
    const { file, deployment } = fixture;
    const { cos, ecosystemVault } = deployment.token!;
    await cos.connect(await signerAs(ecosystemVault)).transfer(SENDER, parseEther("200"));
    const validator = accountOf(3).address;
    await run(file, "validator:delegate", { validator, amount: "200" });
    await run(file, "validator:undelegate", { validator, amount: "100" });
    const { id } = await run<{ id: bigint }>(file, "validator:undelegate", { validator });
    await time.increase(16 * DAY);
    await interrupt("validator:withdraw", { validator });
    await run(file, "validator:withdraw", { validator, id: `${id}` });
    await errorMessageOf(run(file, "validator:withdraw", { validator }));
    expect(records()).to.deep.equal([]);
  });

  it("validator:register leaves no record if the registry rejects its terms after it has staked a core node", async () => {
    const { file, deployment } = fixture;
    const nodes = deployment.nodeStaking!;
    while (!(await nodes.coreOpen())) await run(file, "node:pledge", { kind: "cellular" });
    const last = await nodes.lastPosition();
    const key = namedWallet("new signing key");
    const consent = await consentOf(deployment.validatorRegistry!, SENDER, key);
    const args = { publicUrl: "https://relayer.example", signer: key.address, consent, commission: "21" };
    await errorMessageOf(run(file, "validator:register", args));
    expect(await nodes.lastPosition()).to.equal(last + 1n);
    expect(records()).to.deep.equal([]);
  });
});
