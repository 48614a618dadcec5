import { expect } from "chai";
import { JsonRpcProvider, Wallet, id, parseEther, toQuantity } from "ethers";
import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { buildArtifacts } from "../../../deploy/contracts";
import { registerOperator } from "../../../deploy/operators";
import { connectContracts, type DeployedContracts } from "../../../deploy/deploymentFile/deployedContracts";
import { fileDeploymentStore } from "../../../deploy/deploymentFile/deploymentFile";
import { startBscNode, type BscNode } from "../../../devnet/bsc/bscNode";
import { freePort } from "../../../devnet/nodes/nodes";
import { writeKeystore } from "../../../runtime/config/keystore";
import { mined } from "../../../sdk/chain/mined";
import { commandsUnder } from "../../support/commandsUnder";
import { Terminal } from "../../support/processes/terminal";
import { temporaryFolder } from "../../support/temporaryFolder";
import { LONG_WAIT, until } from "../../support/until";

const REPOSITORY = resolve(__dirname, "../../..");
/** Files that a user makes in a clone. */
const OWN = /^(\.data|data|keys|relayer\.yaml)$/;
const RENEW_AFTER_SECONDS = 3 * 86_400;

describe("The commands in docs/guides/operate/run-validator.md, on a local BSC-like chain", () => {
  const folder = temporaryFolder("operator-");
  const deploymentPath = join(folder, "bscTestnet.json");
  const wallet = (name: string): Wallet => new Wallet(id(`operator's guide ${name}`), provider);
  let chain: BscNode;
  let provider: JsonRpcProvider;
  let port: number;
  let relayer: Terminal | undefined;
  let contracts: DeployedContracts;

  const terminal = (script: string): Terminal => {
    const { url } = chain.endpoint;
    const names = `NETWORK=bscTestnet RPC=${url} PUBLIC_URL=http://127.0.0.1:${port}`;
    return new Terminal(
      folder,
      `export BSC_TESTNET_RPC=${url} BSC_TESTNET_DEPLOYMENT=${deploymentPath}; ${names}\n${script}`,
    );
  };
  async function run(script: string, expected = 0): Promise<string> {
    const user = terminal(script);
    expect((await user.ended)[0], user.output).to.equal(expected);
    return user.output;
  }
  const fund = (account: string, coins: string) =>
    chain.node.rpc("anvil_setBalance", [account, toQuantity(parseEther(coins))]);

  const log = (): string => relayer?.output ?? "";

  function keystore(name: string): Promise<string> {
    writeFileSync(join(folder, `keys/${name}.password`), "secret", { mode: 0o600 });
    return writeKeystore(join(folder, `keys/${name}.json`), id(name), "secret", { light: true });
  }

  /** Runs `init`, and sends exactly the coins that it names. */
  async function init(command: string | undefined): Promise<void> {
    const steps = await run(`${command} --deployment ${deploymentPath} --port ${port}`);
    for (const [, coins = "", account = ""] of steps.matchAll(/([\d.]+) to the \w+ (0x\w{40})/g)) {
      await fund(account, coins);
    }
  }

  before(async () => {
    for (const name of readdirSync(REPOSITORY)) {
      if (!OWN.test(name)) symlinkSync(join(REPOSITORY, name), join(folder, name));
    }
    [chain, port] = await Promise.all([startBscNode({ blockTime: 0.45 }), freePort()]);
    provider = new JsonRpcProvider(chain.node.url, 97, { staticNetwork: true, cacheTimeout: -1, pollingInterval: 100 });
    await deploy();
  });
  afterEach(() => relayer?.interrupt());
  after(async () => {
    provider?.destroy();
    await chain?.stop();
  });

  /** Deploys with the testnet's values, and registers three genesis operators that never run. The fourth is the reader. */
  async function deploy(): Promise<void> {
    const deployer = wallet("deployer");
    const others = ["two", "three", "four"].map(wallet);
    mkdirSync(join(folder, "keys"));
    const owner = await keystore("owner");
    for (const { address } of [deployer, ...others]) await fund(address, "1");
    const accounts = ["MULTISIG", "GUARDIAN", "SECURITY_COUNCIL", "CONTRIBUTORS", "ADVISORS", "INVESTORS"];
    const values = [
      ...accounts.map((key) => `${key}=${wallet(key).address}`),
      `GENESIS_OPERATORS=${[owner, ...others.map(({ address }) => address)].join()}`,
      `ALLOW_EOA_MULTISIG=true COS_START=${Math.floor(Date.now() / 1_000)} DEPLOYER_KEY=${deployer.privateKey}`,
    ];
    await run(`${values.join(" ")} npx hardhat deploy --network bscTestnet --no-compile --yes`);
    contracts = await connectContracts((await fileDeploymentStore(deploymentPath).load())!, provider, buildArtifacts());
    const publicUrl = "http://127.0.0.1:9";
    await Promise.all(
      others.map((operator) =>
        registerOperator(contracts, { operator, attester: wallet(operator.address), publicUrl }),
      ),
    );
  }

  it("start a relayer that publishes epochs, closes reward periods, checks the rollup and reports offline peers", async () => {
    const registry = contracts.validatorRegistry!.connect(wallet("deployer"));
    const liveness = contracts.liveness!;
    const [, command, register, start, doctor, status] = await commandsUnder(
      "docs/guides/operate/run-validator.md",
      "Register and start the relayer",
    );
    await init(command);
    await run(`${register} --yes --skip-speed-check`);
    await mined(registry.publishEpoch());

    relayer = terminal(start ?? "");
    await relayer.says('"certifier":true');
    expect(relayer.output).to.contain('"challenger":true');
    await until("the relayer is ready", async () => (await fetch(`http://127.0.0.1:${port}/ready`)).ok, {
      ...LONG_WAIT,
      details: log,
    });
    const [findings, state] = await Promise.all([run(`${doctor} --skip-speed-check`, 1), run(status ?? "", 1)]);
    expect(findings.match(/(?<=^✗ )\w+/gm), findings).to.deep.equal(["quorum", "peers"]);
    expect(state.match(/^! .{10}/gm), state).to.deep.equal(["! the quorum"]);

    const period = await liveness.openPeriod();
    await chain.node.rpc("evm_increaseTime", [RENEW_AFTER_SECONDS]);
    await until(
      "epoch 2 is published and the reward period is closed",
      async () => (await registry.latestEpoch()) === 2n && (await liveness.openPeriod()) > period,
      { ...LONG_WAIT, details: log },
    );
  });
});
