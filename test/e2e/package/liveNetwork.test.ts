import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { parseEther, toQuantity } from "ethers";
import type { DeploymentFile } from "../../../deploy/deploymentFile/deploymentFile";
import { readEnvironment } from "../../../devnet/environmentFile";
import { freePort, nodeRpc } from "../../../devnet/nodes/nodes";
import { commandsUnder } from "../../support/commandsUnder";
import { startExplorerStub } from "../../support/endpoints/explorerStub";
import { gitUrl } from "../../support/processes/installedPackage";
import { UserProject } from "../../support/processes/userProject";

/** Rewrites a checkout's command for the package, as docs/introduction/package.md says. */
const inPackage = (command: string): string =>
  command.replace("npx hardhat", "npx cos-gamenet").replace(/npm run (\w+)( --(?= ))?/, "npx cos-gamenet $1");

describe("The npm package, installed from a Git URL, on a rehearsal chain", () => {
  let project: UserProject;
  let rehearsal: Readonly<Record<string, string>>;

  before(async () => {
    project = await UserProject.install(await gitUrl());
    const port = await freePort();
    await project.open(`npx cos-gamenet rehearsal --port ${port}`).says("Ctrl-C ends it");
    rehearsal = readEnvironment(join(project.folder, ".data/rehearsal")) ?? {};
    expect(rehearsal.BSC_TESTNET_RPC).to.equal(`http://127.0.0.1:${port}`);
    project.environment.BSC_TESTNET_RPC = rehearsal.BSC_TESTNET_RPC;
  });
  afterEach(() => project.expectPackageUnchanged());
  after(() => project.stop());

  it("runs the tutorial's trial with a site, and keeps its key in the working directory, out of Git's sight", async () => {
    const [deploy = "", , echo = ""] = (
      await commandsUnder("docs/tutorials/testnet-trial.md", "Deploy and send a message")
    ).map(inPackage);
    const deploying = project.open(`${deploy.replace(/ +#.*/, "")} --yes`);
    await deploying.says("Waiting for the funds");
    const [, address] = /Send 0\.05 tBNB to (0x\w{40})/.exec(deploying.output) ?? [];
    await nodeRpc(rehearsal.REHEARSAL_NODE ?? "", "anvil_setBalance", [address, toQuantity(parseEther("0.05"))]);
    await deploying.says("Next: npx cos-gamenet trial");
    await deploying.ended;

    const trial = project.open("npx cos-gamenet trial --site");
    await trial.says("Ready.");
    expect(await project.run(echo)).to.contain('Echo on chain 31340 received "hello".');
    await project.run("npx cos-gamenet relayer doctor --config .data/trial/validator-1/relayer.yaml");

    const [, origin = ""] = /Open (\S+) to play/.exec(trial.output) ?? [];
    expect(await (await fetch(origin)).text()).to.contain("/assets/");
    expect(await (await fetch(`${origin}/licences.txt`)).text()).to.contain("preact");
    expect(await project.run("npx cos-gamenet site status --config .data/trial/site/site.yaml || true")).to.match(
      /✓.*sequencer/,
    );

    await trial.interrupt();
    expect(deploying.output + trial.output).not.to.match(/npx hardhat|npm run/);
    expect(existsSync(join(project.folder, "keys/trial.password"))).to.equal(true);
    expect(await project.run("git init --quiet 2>/dev/null && git status --porcelain keys .data")).to.equal("");
  });

  it("runs the rehearsal tutorial, and publishes a contract's source with the commit that was installed", async () => {
    const commands = await commandsUnder("docs/tutorials/rehearse-deployment.md", "Rehearse the deployment");
    // The first two install the dependencies and start the chain.
    const output = await project.run(commands.slice(2).map(inPackage).join("\n"));
    expect(output).to.contain("none differs");
    expect(output.match(/^executed batch\.json/gm)).to.have.lengthOf(2);

    const { contracts } = JSON.parse(readFileSync(rehearsal.BSC_TESTNET_DEPLOYMENT ?? "", "utf8")) as DeploymentFile;
    const { address = "", commit } = contracts.COSStaking ?? {};
    const lock = readFileSync(join(project.folder, "package-lock.json"), "utf8");
    expect(lock).to.contain(`#${commit}"`);

    const explorer = await startExplorerStub({ apiKey: "key", chainId: "97" });
    Object.assign(project.environment, rehearsal, { ETHERSCAN_API_KEY: "key", ETHERSCAN_API_URL: explorer.url });
    await project.run(`npx cos-gamenet verify --network bscTestnet ${address}`).finally(() => explorer.stop());
    expect(explorer.sources.get(address)).to.include({ contractname: "contracts/staking/COSStaking.sol:COSStaking" });
  });
});
