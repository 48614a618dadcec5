import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { AbiCoder } from "ethers";
import { ethers, network } from "hardhat";
import type { DeploymentFile } from "../../../../deploy/deploymentFile/deploymentFile";
import { startExplorerStub, type ExplorerStub } from "../../../support/endpoints/explorerStub";
import { listenForRpc, type Listening } from "../../../support/endpoints/loopback";
import { hardhat } from "../../../support/processes/commandLine";
import { deployHome } from "../../../support/scenes/deployment";
import { temporaryFolder } from "../../../support/temporaryFolder";

const API_KEY = "a key";
const HOLDER = `0x${"11".repeat(20)}`;

describe("npx hardhat verify", () => {
  const deploymentPath = join(temporaryFolder("verify-"), "bscTestnet.json");
  let deploymentFile: DeploymentFile;
  let chain: Listening;
  let explorer: ExplorerStub;

  before(async () => {
    ({ deploymentFile } = await deployHome());
    writeFileSync(deploymentPath, JSON.stringify({ ...deploymentFile, chainId: "97" }));
    // Hardhat's chain stands in for BSC's testnet.
    chain = await listenForRpc(async ({ method, params }) =>
      method === "eth_chainId" ? "0x61" : network.provider.send(method, [...params]),
    );
    explorer = await startExplorerStub({ apiKey: API_KEY, chainId: "97" });
  });

  after(() => Promise.all([chain.stop(), explorer.stop()]));

  const verify = (args: readonly string[], apiKey = API_KEY) =>
    hardhat(["verify", "--network", "bscTestnet", ...args], {
      BSC_TESTNET_RPC: chain.url,
      BSC_TESTNET_DEPLOYMENT: deploymentPath,
      ETHERSCAN_API_KEY: apiKey,
      ETHERSCAN_API_URL: explorer.url,
    });

  it("submits a deployed contract to the block explorer with the constructor arguments from the deployment file", async () => {
    const { address, args } = deploymentFile.contracts.COSStaking!;
    const { code, output } = await verify([address.toLowerCase()]);
    expect(code, output).to.equal(0);
    const { interface: abi } = await ethers.getContractAt("COSStaking", address);
    const submitted = explorer.sources.get(address);
    expect(submitted).to.include({
      apikey: API_KEY,
      contractname: "contracts/staking/COSStaking.sol:COSStaking",
      constructorArguments: abi.encodeDeploy([...args]).slice(2),
    });
    expect(submitted?.compilerversion).to.match(/^v\d+\.\d+\.\d+\+commit\.[0-9a-f]{8}$/);
  });

  it("identifies a contract outside the deployment file by its bytecode, and requires its constructor arguments", async () => {
    const address = await (await ethers.deployContract("OddTokenMock", [HOLDER, 5])).getAddress();
    const incomplete = await verify([address]);
    expect(incomplete.code, incomplete.output).to.equal(1);
    expect(incomplete.output).to.contain("takes 2 arguments");

    const { code, output } = await verify([address, HOLDER, "5"]);
    expect(code, output).to.equal(0);
    expect(explorer.sources.get(address)).to.include({
      contractname: "contracts/mocks/OddTokenMock.sol:OddTokenMock",
      constructorArguments: AbiCoder.defaultAbiCoder().encode(["address", "uint256"], [HOLDER, 5]).slice(2),
    });
  });

  it("fails with an error that names ETHERSCAN_API_KEY if the key is missing", async () => {
    const { code, output } = await verify([deploymentFile.contracts.COSToken!.address], "");
    expect(code, output).to.equal(1);
    expect(output).to.contain("ETHERSCAN_API_KEY");
  });
});
