import { expect } from "chai";
import { ZeroAddress, parseEther, toQuantity, toUtf8Bytes } from "ethers";
import { artifacts } from "hardhat";
import { readdirSync, symlinkSync } from "node:fs";
import { join, resolve } from "node:path";
import { stringify } from "yaml";
import { deploy, deployChain, handOver, openLane, type Deployment } from "../../../deploy/deployment";
import { fileDeploymentStore } from "../../../deploy/deploymentFile/deploymentFile";
import { networkSettings } from "../../../deploy/networkFile";
import { genesisOf, publishEpoch, registerOperator } from "../../../deploy/operators";
import { liveParameters, localParameters } from "../../../deploy/parameters";
import { LANE_FEES, LANE_LIMITS, LOCAL_LANE_LIMITS } from "../../../deploy/parameters/lanes";
import { startBscNode, type BscNode } from "../../../devnet/bsc/bscNode";
import { startRemote, type ChainNode } from "../../../devnet/localChains";
import { makeOperators, type LocalOperator } from "../../../devnet/localOperators";
import { LocalProvider } from "../../../devnet/nodes/localProvider";
import { freePort, nodeRpc } from "../../../devnet/nodes/nodes";
import { startRelayerProcess, type RelayerProcess } from "../../../devnet/relayerProcess";
import { interoperableAddress } from "../../../protocol/crosschain/message";
import { keystoreAddress } from "../../../runtime/config/keystore";
import { mined } from "../../../sdk/chain/mined";
import { commandsUnder } from "../../support/commandsUnder";
import { namedWallet } from "../../support/namedWallet";
import { Terminal } from "../../support/processes/terminal";
import { temporaryFolder } from "../../support/temporaryFolder";
import { LONG_WAIT, until } from "../../support/until";

const REPOSITORY = resolve(__dirname, "../../..");
/** Files that a user makes in a clone. */
const OWN = /^(\.data|data|keys|relayer\.yaml)$/;
const GAS_LIMIT = 200_000n;
/** The value of `Status.Succeeded` in the gateway. */
const SUCCEEDED = 2n;
const RECIPIENT = `0x${"ec".repeat(20)}`;

describe("The commands in docs/guides/operate/run-deliverer.md, beside validators that only sign", () => {
  const folder = temporaryFolder("deliverer-");
  const homeFile = join(folder, "bscTestnet.json");
  const remoteFile = join(folder, "remote chain.json");
  const validators: RelayerProcess[] = [];
  let chain: BscNode;
  let provider: LocalProvider;
  let remote: ChainNode;
  let home: Deployment;
  let deliverer: Terminal | undefined;

  const wallet = (name: string) => namedWallet(`deliverer's guide ${name}`).connect(provider);

  function terminal(script: string): Terminal {
    const { url } = chain.endpoint;
    const names = `NETWORK=bscTestnet RPC=${url} REMOTE="${remoteFile}" REMOTE_RPC=${remote.node.url}`;
    return new Terminal(folder, `export BSC_TESTNET_RPC=${url}; ${names}\n${script}`);
  }

  async function run(script: string | undefined): Promise<string> {
    const user = terminal(script ?? "false");
    expect((await user.ended)[0], user.output).to.equal(0);
    return user.output;
  }

  /** Deploys both chains with a lane between them, and registers the operators. */
  async function deployNetwork(operators: readonly LocalOperator[]): Promise<void> {
    const signer = wallet("deployer");
    const owners = operators.map(({ name }) => wallet(name));
    for (const { address } of [signer, ...owners]) {
      await chain.node.rpc("anvil_setBalance", [address, toQuantity(parseEther("1"))]);
    }
    const accounts = ["MULTISIG", "GUARDIAN", "SECURITY_COUNCIL", "CONTRIBUTORS", "ADVISORS", "INVESTORS"];
    const { settings } = networkSettings("bscTestnet", {
      ...Object.fromEntries(accounts.map((key) => [key, wallet(key).address])),
      GENESIS_OPERATORS: owners.map(({ address }) => address).join(),
      ALLOW_EOA_MULTISIG: "true",
      COS_START: `${Math.floor(Date.now() / 1_000)}`,
      APPS: "none",
    });
    const parameters = { ...liveParameters("bscTestnet", 97n, settings), confirmations: 1, pollMs: 20 };
    const options = { signer, parameters, deploymentStore: fileDeploymentStore(homeFile) };
    home = await deployChain(options);
    for (const { name, attester, url } of operators) {
      await registerOperator(home, { operator: wallet(name), attester, publicUrl: url });
    }
    const genesis = await genesisOf(await publishEpoch(home.validatorRegistry!, signer), remote.provider);

    const chainId = BigInt(remote.node.chainId);
    const { multisig, guardian } = parameters;
    const lanes = [{ chainId: 97n, gateway: await home.gateway.getAddress(), limits: LOCAL_LANE_LIMITS }];
    const { gateway } = await deploy({
      signer: remote.account(0),
      parameters: localParameters({ chainId, multisig, guardian, genesis, lanes }),
      deploymentStore: fileDeploymentStore(remoteFile),
    });
    await openLane(options, { chainId, gateway: await gateway.getAddress(), limits: LANE_LIMITS, fees: LANE_FEES });
    await handOver(options);
    const { deployedBytecode } = await artifacts.readArtifact("RecipientMock");
    await remote.node.rpc("hardhat_setCode", [RECIPIENT, deployedBytecode]);
  }

  /** Starts a validator that has no sender key, so it cannot deliver anything. */
  async function startValidator(operator: LocalOperator): Promise<void> {
    const genesis = await nodeRpc<{ hash: string }>(chain.endpoint.url, "eth_getBlockByNumber", ["0x0", false]);
    const votes = { trustedBlock: genesis.hash };
    const config = {
      operator: operator.name,
      roles: { attestor: true, certifier: false },
      chains: [
        { name: "bsc", deployment: homeFile, rpcUrls: [chain.endpoint.url], votes, pollMs: 1_000 },
        { name: "remote", deployment: remoteFile, rpcUrls: [remote.node.url], pollMs: 1_000 },
      ],
      signer: { keystore: "signer.json", passwordFile: "password" },
      api: { port: operator.port, publicUrl: operator.url },
      peers: { fromRegistry: true },
    };
    validators.push(await startRelayerProcess(stringify(config), operator));
  }

  before(async () => {
    for (const name of readdirSync(REPOSITORY)) {
      if (!OWN.test(name)) symlinkSync(join(REPOSITORY, name), join(folder, name));
    }
    chain = await startBscNode({ blockTime: 0.45 });
    provider = new LocalProvider(chain.node);
    remote = await startRemote({ blockTime: 1 });
    const operators = await makeOperators(temporaryFolder("validators-"), 4, 0);
    await deployNetwork(operators);
    for (const operator of operators) await startValidator(operator);
  });
  after(async () => {
    await deliverer?.interrupt();
    await Promise.all(validators.map((validator) => validator.stop()));
    provider?.destroy();
    remote?.provider.destroy();
    await Promise.all([chain?.stop(), remote?.node.stop()]);
  });

  it("start a deliverer that passes doctor, delivers and acknowledges a message alone, and withdraws its fee", async () => {
    const guide = await commandsUnder("docs/guides/operate/run-deliverer.md", "Set up and start the deliverer");
    const [init, start, doctor, status] = guide;
    const port = await freePort();
    const steps = await run(`${init} --deployment ${homeFile} --port ${port}`);
    const [fundHome, fundRemote, withdraw] = steps.match(/\S.*npx hardhat .*|npx hardhat .*/g) ?? [];
    await run(`DEPLOYER_KEY=${wallet("deployer").privateKey} ${fundHome} --yes`);
    await run(fundRemote);
    expect(await run(doctor)).to.contain("4 of 4 responded, 3 needed");

    const { chainId } = remote.node;
    const gateway = home.gateway.connect(wallet("deployer"));
    const payload = toUtf8Bytes("hello");
    const message = [interoperableAddress(BigInt(chainId), RECIPIENT), payload, [] as string[]] as const;
    const value = await gateway.quote(chainId, payload.length, GAS_LIMIT);
    const sendId = await gateway.sendMessage.staticCall(...message, { value });
    await mined(gateway.sendMessage(...message, { value }));

    const running = terminal(start ?? "");
    deliverer = running;
    const waiting = { ...LONG_WAIT, details: () => running.output };
    await until("the message is acknowledged", async () => (await gateway.statusOf(sendId)) === SUCCEEDED, waiting);
    await until("the deliverer is ready", async () => (await fetch(`http://127.0.0.1:${port}/ready`)).ok, waiting);
    expect(await run(status)).to.contain("sent 1, executed 1, acknowledged 1");
    await running.interrupt();

    const sender = await keystoreAddress(join(folder, "keys/sender.json"));
    expect(await gateway.owed(sender, ZeroAddress)).to.equal(value);
    const balance = await provider.getBalance(sender);
    await run(`${withdraw} --yes`);
    expect(await gateway.owed(sender, ZeroAddress)).to.equal(0n);
    expect(await provider.getBalance(sender)).to.be.greaterThan(balance);
  });
});
