import { existsSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { Wallet, parseEther, toQuantity } from "ethers";
import { startHardhatNode, type LocalNode } from "../../../devnet/nodes/nodes";
import { tarball } from "../../support/processes/installedPackage";
import { UserProject } from "../../support/processes/userProject";

const PLUGIN = 'require("cos-gamenet/hardhat");';
const OWN_DEPLOY = 'task("deploy").addParam("tag").setAction(async ({ tag }) => console.log("own deploy", tag));';
const SETTINGS = `module.exports = {
  solidity: { version: "0.8.24", settings: { viaIR: true } },
  networks: { localhost: { url: "http://127.0.0.1:9" }, bsc: { url: "http://127.0.0.1:10", chainId: 56 } },
  paths: { sources: "src" },
  mocha: { timeout: 5 },
};`;
const PRINT_SETTINGS = `const { config, ethers } = require("hardhat");
const { trial, bscTestnet, ...networks } = config.networks;
delete networks.hardhat.initialDate;
console.dir({ ...config, networks, ethers }, { depth: null });`;

describe("The Hardhat plugin, cos-gamenet/hardhat", () => {
  let project: UserProject;
  let node: LocalNode;

  const configure = (...lines: readonly string[]): void => project.write("hardhat.config.js", lines.join("\n"));

  before(async () => {
    project = await UserProject.install(await tarball());
    node = await startHardhatNode({ chainId: 31_337 });
    project.environment.LOCALHOST_RPC = node.url;
    // The plugin must leave .env alone without being told to.
    project.environment.IGNORE_DOTENV = "";
  });
  afterEach(() => project.expectPackageUnchanged());
  after(() => node.stop());

  it("leaves the project's compiler, networks, paths and environment as they are", async () => {
    project.write("settings.js", PRINT_SETTINGS);
    configure(SETTINGS);
    const without = await project.run("node settings.js");
    configure(PLUGIN, SETTINGS);
    project.write(".env", "GAS_PRICE=5000000000\n");
    const script = "CUSTOM_RPC=something-of-the-project node settings.js";
    expect(await project.run(script)).to.equal(without);
  });

  for (const [order, lines] of Object.entries({ before: [OWN_DEPLOY, PLUGIN], after: [PLUGIN, OWN_DEPLOY] })) {
    it(`keeps a task that is defined ${order} it loads, and names its own gamenet:deploy, also in hints`, async () => {
      configure(...lines, 'scope("swap");', "module.exports = { networks: {} };");
      expect(await project.run("npx hardhat deploy --tag one")).to.equal("own deploy one\n");
      const help = await project.run("npx hardhat --help");
      expect(help.match(/gamenet:\S+/g)).to.deep.equal(["gamenet:deploy", "gamenet:swap"]);
      const error = await project.run("npx hardhat qcp:status --network localhost", 1);
      expect(error).to.contain("npx hardhat gamenet:deploy --network localhost");
    });
  }

  it("deploys without a compiler, keeps the deployment file in the project, and runs tasks from a script", async () => {
    configure(PLUGIN, "module.exports = { networks: {} };");
    mkdirSync(join(project.folder, "scripts"));
    await project.run("cd scripts && npx hardhat deploy --network localhost");
    expect(existsSync(join(project.folder, "deploy/deployments/localhost.json"))).to.equal(true);
    expect(await project.run("npx hardhat verify:state --network localhost")).to.contain("none differs");

    project.write(
      "scripts/roles.js",
      'hre.run("verify:state", { quiet: true }).then((found) => console.log(found.length));',
    );
    expect(Number(await project.run("npx hardhat run --no-compile --network localhost scripts/roles.js"))).to.be.above(
      100,
    );
  });

  it("keeps its files out of a deploy folder that has the project's own scripts", async () => {
    rmSync(join(project.folder, "deploy"), { recursive: true, force: true });
    mkdirSync(join(project.folder, "deploy"));
    project.write("deploy/token.js", "");
    configure(PLUGIN, "module.exports = { networks: {} };");
    await project.run("DEPLOYMENT_SALT=second npx hardhat deploy --network localhost");
    expect(readdirSync(join(project.folder, "deploy"))).to.deep.equal(["token.js"]);
    expect(existsSync(join(project.folder, "gamenet/deployments/localhost.json"))).to.equal(true);
    expect(await project.run("IGNORE_DOTENV=true npx cos-gamenet roles --network localhost")).to.contain("multisig");
  });

  describe("on a live network that the project defines", () => {
    const own = Wallet.createRandom();
    const named = Wallet.createRandom();
    let live: LocalNode;

    before(async () => {
      live = await startHardhatNode({ chainId: 97 });
      for (const { address } of [own, named]) {
        await live.rpc("hardhat_setBalance", [address, toQuantity(parseEther("9"))]);
      }
      const mine = { url: live.url, chainId: 97, accounts: [own.privateKey] };
      configure(PLUGIN, `module.exports = ${JSON.stringify({ networks: { mine } })};`);
    });
    after(() => live.stop());

    it("accepts a key without its prefix on a network that the plugin adds, and never prints a key", async () => {
      const digits = named.privateKey.slice(2);
      project.write("funds.json", JSON.stringify({ [Wallet.createRandom().address]: "1" }));
      const fund = `BSC_TESTNET_RPC=${live.url} npx hardhat fund --network bscTestnet --list funds.json --yes`;
      expect(await project.run(`DEPLOYER_KEY='${digits} ' ${fund}`)).to.contain(`as ${named.address}`);
      project.write("funds.json", JSON.stringify({ [Wallet.createRandom().address]: "1" }));
      const refusal = await project.run(`DEPLOYER_KEY=${digits}0 ${fund}`, 1);
      expect(refusal).to.contain("DEPLOYER_KEY: not a private key").and.not.contain(digits);
    });

    it("sends from the network's account, unless DEPLOYER_KEY names another", async () => {
      const fund = async (variables: string): Promise<string> => {
        project.write("funds.json", JSON.stringify({ [Wallet.createRandom().address]: "1" }));
        return project.run(`${variables} npx hardhat fund --network mine --list funds.json --yes`);
      };
      expect(await fund("")).to.contain(`as ${own.address} on mine`);
      expect(await fund(`DEPLOYER_KEY=${named.privateKey}`)).to.contain(`as ${named.address} on mine`);
    });
  });
});
