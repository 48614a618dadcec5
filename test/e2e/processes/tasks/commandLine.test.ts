import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import { Wallet, id, toQuantity, parseEther } from "ethers";
import type { DeploymentFile } from "../../../../deploy/deploymentFile/deploymentFile";
import { startAnvil, type LocalNode } from "../../../../devnet/nodes/nodes";
import { hardhat } from "../../../support/processes/commandLine";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { writeDeploymentFile } from "../../../tasks/support";

const account = (name: string): string => new Wallet(id(name)).address;

describe("deploy task: command line", () => {
  let node: LocalNode;
  afterEach(() => node.stop());

  it("deploys to a local node, skips finished steps in a second run, and passes verify:state", async () => {
    node = await startAnvil({ chainId: 31_337 });
    const environment = { LOCALHOST_RPC: node.url };
    const common = ["--network", "localhost", "--deployment", await writeDeploymentFile()];

    const unavailable = await hardhat(["qcp:status", ...common], { LOCALHOST_RPC: "http://127.0.0.1:1" });
    expect(unavailable.code, unavailable.output).to.equal(1);
    expect(unavailable.output).to.contain("npx hardhat node");

    const first = await hardhat(["deploy", "--no-compile", ...common], environment);
    expect(first.code, first.output).to.equal(0);
    expect(first.output).to.match(/Gateway\s+0x[0-9a-fA-F]{40}/);
    const [, announced, paid] = /at most \d+ gas: ([\d.]+) BNB[^]* ([\d.]+) BNB paid/.exec(first.output) ?? [];
    expect(Number(paid)).to.be.above(0).and.at.most(Number(announced));

    const second = await hardhat(["deploy", "--no-compile", ...common], environment);
    expect(second.code, second.output).to.equal(0);
    expect(second.output).to.contain("create Gateway: already done").and.not.contain(" gas, ");

    const state = await hardhat(["verify:state", "--no-compile", ...common], environment);
    expect(state.code, state.output).to.equal(0);
    expect(state.output).to.contain("none differs");

    const folder = temporaryFolder("airdrop-");
    const list = join(folder, "list.csv");
    const tree = join(folder, "tree.json");
    await writeFile(list, `${account("somebody")},1\n`);
    const built = await hardhat(["airdrop:build", "--csv", list, "--out", tree], environment);
    expect(built.code, built.output).to.equal(0);
    // From here on only blocks pass the time: the round ends within the multisig's delay, however long a command takes.
    await node.rpc("anvil_setBlockTimestampInterval", [1]);
    const { timestamp } = await node.rpc<{ timestamp: string }>("eth_getBlockByNumber", ["latest", false]);
    const round = ["--tree", tree, "--from", "1", "--start", "0", "--end", `${Number(timestamp) + 50}`];
    const early = await hardhat(["airdrop:open", ...common, ...round], environment);
    expect(early.code, early.output).to.equal(1);
    expect(early.output).to.contain("when its delay ends: Invalid window");
    // Nor is the vault's approval scheduled, which the opening needs.
    const pending = await hardhat(["role:pending", ...common], environment);
    expect(pending.output).to.contain("nothing is scheduled");
  });

  it("prints exactly one object with --json, also if the task cannot start", async () => {
    node = await startAnvil({ chainId: 31_337 });
    const environment = { LOCALHOST_RPC: node.url };
    const common = ["--network", "localhost", "--deployment", await writeDeploymentFile(), "--json"];

    const deployed = await hardhat(["deploy", ...common], environment);
    const { transactions } = await node.rpc<{ transactions: string[] }>("eth_getBlockByNumber", ["latest", false]);
    expect(JSON.parse(deployed.stdout)).to.include({ chainId: 31_337, transaction: transactions.at(-1) });

    const incomplete = await hardhat(["qsc:show", ...common], environment);
    expect(incomplete.code).to.equal(1);
    expect(JSON.parse(incomplete.stdout)).to.have.nested.property("error.message").that.includes("--token");
  });

  it("refuses to deploy to a live network without confirmation, and deploys with --yes", async () => {
    node = await startAnvil({ chainId: 5_611, blockTime: 0.1 });
    const deployer = new Wallet(id("a deployer of one's own"));
    await node.rpc("anvil_setBalance", [deployer.address, toQuantity(parseEther("10"))]);
    const { timestamp } = await node.rpc<{ timestamp: string }>("eth_getBlockByNumber", ["latest", false]);
    const environment = {
      CUSTOM_RPC: node.url,
      CUSTOM_CHAIN_ID: "5611",
      DEPLOYER_KEY: deployer.privateKey,
      MULTISIG: account("multisig"),
      ALLOW_EOA_MULTISIG: "true",
      GUARDIAN: account("guardian"),
      SECURITY_COUNCIL: account("council"),
      GENESIS_EPOCH: "1",
      GENESIS_VALID_UNTIL: `${Number(timestamp) + 500_000}`,
      GENESIS_SIGNERS: ["a", "b", "c", "d"].map(account).join(","),
      LANES: `97:${account("gateway")}`,
    };
    const file = await writeDeploymentFile();
    const args = ["deploy", "--no-compile", "--network", "custom", "--deployment", file];

    const unasked = await hardhat(args, environment);
    expect(unasked.code).to.equal(1);
    expect(unasked.output.split("To continue, add --yes")).to.have.lengthOf(2);
    expect(unasked.output).not.to.match(/^ +at /m);

    const done = await hardhat([...args, "--yes"], environment);
    expect(done.code, done.output).to.equal(0);
    const deploymentFile = JSON.parse(await readFile(file, "utf8")) as DeploymentFile;
    expect(deploymentFile.handedOver).to.equal(true);
    expect(deploymentFile.lanes.map(({ chainId }) => chainId)).to.deep.equal(["97"]);
    const nothing = await hardhat(args, environment);
    expect(nothing.code, nothing.output).to.equal(0);
  });
});
