import { readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { JsonRpcProvider, Network, Wallet, id, parseEther, parseUnits, toQuantity } from "ethers";
import type { DeploymentFile } from "../../../../deploy/deploymentFile/deploymentFile";
import { writeKeystore } from "../../../../runtime/config/keystore";
import { BSC_TESTNET_RULES, BscEndpoint } from "../../../../devnet/bsc/endpoint";
import { startBscNode, type BscNode } from "../../../../devnet/bsc/bscNode";
import { hardhat } from "../../../support/processes/commandLine";
import { startExplorerStub, type ExplorerStub } from "../../../support/endpoints/explorerStub";
import { writeDeploymentFile } from "../../../tasks/support";

const CHAIN_ID = 97;
const MIN_GAS_PRICE = parseUnits("0.1", "gwei");
const MAX_TRANSACTION_GAS = 16_777_216n;
const account = (name: string): string => new Wallet(id(name)).address;

describe("deploy task: on a chain with BSC's rules", () => {
  let chain: BscNode;
  let strict: BscEndpoint;
  let explorer: ExplorerStub;
  let provider: JsonRpcProvider;
  afterEach(async () => {
    provider.destroy();
    await strict.stop();
    await Promise.all([chain.stop(), explorer.stop()]);
  });

  it("deploys with a keystore, resumes after being killed, repeats no step, and passes verify:state, roles and verify:all [DEPLOY-5]", async () => {
    chain = await startBscNode({ blockTime: 0.1 });
    const { node, endpoint } = chain;
    // As endpoints that ask for more than the validators do, twice as much once they were asked for one price, and serve no logs.
    let responses = 0;
    const rules = {
      ...BSC_TESTNET_RULES,
      get minPrice() {
        return (responses++ < 2 ? 10n : 20n) * MIN_GAS_PRICE;
      },
      servesLogs: false,
    };
    strict = await BscEndpoint.before(node.url, rules);
    explorer = await startExplorerStub({ apiKey: "a key", chainId: `${CHAIN_ID}` });
    const options = { staticNetwork: true, batchMaxCount: 1, cacheTimeout: -1 } as const;
    provider = new JsonRpcProvider(endpoint.url, Network.from(CHAIN_ID), options);
    const deployer = new Wallet(id("a deployer with a keystore"));
    const file = await writeDeploymentFile();
    const keystore = join(dirname(file), "deployer.json");
    const password = join(dirname(file), "password");
    await writeKeystore(keystore, deployer.privateKey, "secret", { light: true });
    await writeFile(password, "secret\n", { mode: 0o600 });
    const { timestamp } = await node.rpc<{ timestamp: string }>("eth_getBlockByNumber", ["latest", false]);
    const environment = {
      BSC_TESTNET_RPC: endpoint.url,
      GAS_PRICE: "",
      KEYSTORE: keystore,
      KEYSTORE_PASSWORD_FILE: password,
      // As a copy of .env.example sets them.
      DEPLOYER_KEY: "",
      CUSTOM_RPC: "",
      MULTISIG: account("multisig"),
      ALLOW_EOA_MULTISIG: "true",
      GUARDIAN: account("guardian"),
      SECURITY_COUNCIL: account("council"),
      // A business chain, for the sake of time: it has three contracts.
      HOME_CHAIN: "false",
      APPS: "none",
      GENESIS_EPOCH: "1",
      GENESIS_VALID_UNTIL: `${Number(timestamp) + 500_000}`,
      GENESIS_SIGNERS: ["a", "b", "c", "d"].map(account).join(","),
      LANES: `56:${account("gateway")}`,
      ETHERSCAN_API_KEY: "a key",
      ETHERSCAN_API_URL: explorer.url,
    };
    const task = (
      name: string,
      killAt?: string,
      change: Readonly<Record<string, string>> = {},
      more: readonly string[] = [],
    ): ReturnType<typeof hardhat> => {
      const args = [name, "--no-compile", "--network", "bscTestnet", "--deployment", file];
      const own: Readonly<Record<string, readonly string[]>> = { deploy: ["--yes"], "verify:all": ["--rate", "100"] };
      return hardhat([...args, ...(own[name] ?? []), ...more], { ...environment, ...change }, killAt);
    };

    const underfunded = await task("deploy");
    expect(underfunded.code, underfunded.output).to.equal(1);
    expect(underfunded.output).to.contain(`${deployer.address} holds 0.0 tBNB`);
    expect(await provider.getTransactionCount(deployer.address)).to.equal(0);

    await node.rpc("anvil_setBalance", [deployer.address, toQuantity(parseEther("10"))]);
    const moreExpensive = await task("deploy", undefined, { BSC_TESTNET_RPC: strict.url });
    expect(moreExpensive.code, moreExpensive.output).to.equal(1);
    expect(moreExpensive.output).to.contain(
      "GAS_PRICE: the RPC endpoint now suggests 2.0 gwei, more than the 1.0 gwei",
    );
    expect(await provider.getTransactionCount(deployer.address)).to.equal(0);

    const underpriced = await task("deploy", undefined, { BSC_TESTNET_RPC: strict.url, GAS_PRICE: "0.1" });
    expect(underpriced.code, underpriced.output).to.equal(1);
    for (const part of ["create AccessManager", "transaction gas price below minimum", "Set GAS_PRICE"]) {
      expect(underpriced.output).to.contain(part);
    }
    expect(underpriced.output).to.contain("does not serve eth_getLogs");
    expect(underfunded.output).to.not.contain("does not serve");
    expect(strict.rejected).to.have.lengthOf(1);
    expect(await provider.getTransactionCount(deployer.address)).to.equal(0);

    // This run first replaces the transaction that the endpoint has rejected.
    const killed = await task("deploy", "[2/");
    expect(killed.code, killed.output).to.equal(null);
    const done = await task("deploy");
    expect(done.code, done.output).to.equal(0);
    expect(done.output)
      .to.match(/, [12] exist/)
      .and.not.match(/create AccessManager: waiting/);
    expect(done.output).to.contain("holds no role");

    const deploymentFile = JSON.parse(await readFile(file, "utf8")) as DeploymentFile;
    expect(deploymentFile.handedOver).to.equal(true);
    let spent = 0n;
    const count = await provider.getTransactionCount(deployer.address);
    for (let block = await provider.getBlockNumber(), seen = 0; seen < count; block--) {
      for (const sent of (await provider.getBlock(block, true))?.prefetchedTransactions ?? []) {
        if (sent.from !== deployer.address) continue;
        const receipt = await provider.getTransactionReceipt(sent.hash);
        expect(receipt?.status).to.equal(1);
        expect(receipt?.gasPrice ?? 0n).to.be.at.least(MIN_GAS_PRICE);
        expect(sent.gasLimit).to.be.at.most(MAX_TRANSACTION_GAS);
        spent += receipt?.gasUsed ?? 0n;
        seen++;
      }
    }
    expect(endpoint.rejected).to.deep.equal([]);
    const [, announced] = /at most (\d+) gas/.exec(killed.output) ?? [];
    expect(BigInt(announced ?? 0)).to.be.at.least(spent);
    const contracts = Object.values(deploymentFile.contracts);
    for (const contract of contracts) {
      expect(contract.compiler).to.match(/^0\.8\.30\+commit\.[0-9a-f]{8}$/);
      expect(contract.commit ?? "0".repeat(40)).to.match(/^[0-9a-f]{40}(-dirty)?$/);
    }

    const [again, state, roles, sources] = await Promise.all([
      task("deploy"),
      task("verify:state"),
      task("roles"),
      task("verify:all"),
    ]);
    expect(again.code, again.output).to.equal(0);
    expect(await provider.getTransactionCount(deployer.address)).to.equal(count);
    expect(state.code, state.output).to.equal(0);
    expect(roles.code, roles.output).to.equal(0);
    expect(roles.output).to.match(/ok +LANE_ADMIN +Gateway\.addLane +0x\w{40} multisig +86400 s/);
    expect(sources.code, sources.output).to.equal(0);
    expect(sources.output).to.contain(`${contracts.length} contracts are verified`);
    expect([...explorer.sources.keys()]).to.have.members(contracts.map(({ address }) => address));

    const message = ["--deployment", file, "--yes", "--chain", "56", "--to", account("recipient")];
    const sent = await hardhat(["qcp:send", "--network", "bscTestnet", ...message], environment);
    expect(sent.code, sent.output).to.equal(0);
    expect(sent.output).to.match(/its gas costs at most 0\.0000\d+ tBNB/);

    const strictly = { BSC_TESTNET_RPC: strict.url };
    const fees = ["--deployment", file, "--contract", "Gateway", "--function", "setFees", "--args", "56,[1,2,3]"];
    const withoutKey = { ...environment, ...strictly, KEYSTORE: "" };
    const next = await hardhat(["role:call", "--network", "bscTestnet", ...fees], withoutKey);
    expect(next.code, next.output).to.equal(0);
    expect(next.output).to.contain(`the multisig ${account("multisig")} (LANE_ADMIN, delay 86400 s) can schedule now`);
    const status = await hardhat(["layer2:status", "--network", "bscTestnet", "--deployment", file], withoutKey);
    // It gets as far without a key.
    expect(status.output).to.contain("layer 2 is on the home chain");
    const [unseen, incomplete, accepted] = await Promise.all([
      task("verify:state", undefined, strictly),
      task("roles", undefined, strictly),
      task("roles", undefined, strictly, ["--without-logs"]),
    ]);
    expect([unseen.code, incomplete.code, accepted.code]).to.deep.equal([1, 1, 0]);
    for (const { output } of [unseen, incomplete]) expect(output).to.contain("incomplete: ");
  });
});
