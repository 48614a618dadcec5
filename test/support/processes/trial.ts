import { readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { expect } from "chai";
import { JsonRpcProvider, Transaction, parseEther, toQuantity } from "ethers";
import { connectContracts, type DeployedContracts } from "../../../deploy/deploymentFile/deployedContracts";
import { trialPaths, type TrialPaths } from "../../../deploy/trial/trialNetwork";
import { startBscNode, type BscNode } from "../../../devnet/bsc/bscNode";
import { NodeClient } from "../../../devnet/bsc/nodeClient";
import { commandsUnder } from "../commandsUnder";
import { listenForRpc, type RpcCall, type RpcServer } from "../endpoints/loopback";
import { temporaryFolder } from "../temporaryFolder";
import { Terminal } from "./terminal";

export const REPOSITORY = resolve(__dirname, "../../..");
const PRELOAD = join(__dirname, "trialUser.cjs");
const BLOCK_SECONDS = 0.45;

/** The commands of the trial's tutorial. */
export interface TrialCommands {
  readonly deploy: string;
  readonly run: string;
  readonly echo: string;
}

async function readCommands(): Promise<TrialCommands> {
  const commands = await commandsUnder("docs/tutorials/testnet-trial.md", "Deploy and send a message");
  expect(commands).to.have.lengthOf(3);
  const [deploy = "", run = "", echo = ""] = commands;
  return { deploy, run, echo };
}

/** A rehearsal chain, and a user who runs a trial on it from a folder of their own. */
export class TrialUser {
  readonly paths: TrialPaths = trialPaths({ TRIAL_ROOT: temporaryFolder("trial-") });
  /** Every transaction that the user's commands have broadcast, by its hash. */
  readonly sent = new Map<string, Transaction>();
  /** Reads the chain without being counted or filtered. */
  readonly provider: JsonRpcProvider;
  /** Is added to the environment of every command. */
  readonly environment: Record<string, string> = {};
  /** Runs after the chain has accepted a transaction, and before its sender learns that. */
  onBroadcast: (transaction: Transaction) => Promise<void> = async () => undefined;
  /** The value of `performance.now()` when the trial key was funded. */
  fundedAt = NaN;
  private readonly terminals: Terminal[] = [];
  private readonly servers: RpcServer[] = [];

  private constructor(
    readonly chain: BscNode,
    readonly commands: TrialCommands,
  ) {
    const options = { staticNetwork: true, cacheTimeout: -1 };
    this.provider = new JsonRpcProvider(chain.endpoint.url, chain.node.chainId, options);
  }

  static async start(chainId = 97): Promise<TrialUser> {
    const user = new TrialUser(await startBscNode({ blockTime: BLOCK_SECONDS, chainId }), await readCommands());
    user.environment.BSC_TESTNET_RPC = await user.addEndpoint();
    return user;
  }

  /** Starts an RPC endpoint of the chain and returns its URL. It rejects a call for which `inspect` throws. */
  async addEndpoint(inspect: (call: RpcCall) => void = () => undefined): Promise<string> {
    const upstream = new NodeClient(this.chain.endpoint.url);
    const server = await listenForRpc(async (call) => {
      inspect(call);
      const { method, params } = call;
      const reply = JSON.parse(await upstream.post(JSON.stringify({ jsonrpc: "2.0", id: 1, method, params })));
      if (reply.error !== undefined) throw reply.error;
      if (method === "eth_sendRawTransaction") {
        const transaction = Transaction.from(params[0] as string);
        this.sent.set(reply.result, transaction);
        await this.onBroadcast(transaction);
      }
      return reply.result;
    });
    this.servers.push({ ...server, stop: () => server.stop().finally(() => upstream.close()) });
    return server.url;
  }

  /** Starts a command in the checkout. Its first question is answered with yes. */
  open(command: string): Terminal {
    const environment = {
      TRIAL_ROOT: this.paths.root,
      NODE_OPTIONS: `--require ${JSON.stringify(PRELOAD)}`,
      ...this.environment,
    };
    const terminal = new Terminal(REPOSITORY, command, environment, "y\n");
    this.terminals.push(terminal);
    return terminal;
  }

  /** Runs a command, checks its exit code, and returns its output. */
  async run(command: string, expectedCode = 0): Promise<string> {
    const terminal = this.open(command);
    const [code] = await terminal.ended;
    expect(code, terminal.output).to.equal(expectedCode);
    return terminal.output;
  }

  async setBalance(account: string, amount: string): Promise<void> {
    await this.chain.node.rpc("anvil_setBalance", [account, toQuantity(parseEther(amount))]);
  }

  /** Runs the tutorial's first command, and sends the 0.05 tBNB that it asks for. Returns its output. */
  async deploy(): Promise<string> {
    const terminal = this.open(this.commands.deploy);
    await terminal.says("Waiting for the funds");
    const [, address = ""] = /Send 0\.05 tBNB to (0x\w{40})/.exec(terminal.output) ?? [];
    await this.setBalance(address, "0.05");
    this.fundedAt = performance.now();
    const [code] = await terminal.ended;
    expect(code, terminal.output).to.equal(0);
    return terminal.output;
  }

  /** Starts the tutorial's second command, and waits until the trial is ready. */
  async startTrial(options = ""): Promise<Terminal> {
    const terminal = this.open(options === "" ? this.commands.run : `npm run trial -- ${options}`);
    await terminal.says("Ready.");
    return terminal;
  }

  /** Moves the clocks of the chain and of later commands forward, and mines enough blocks for a new BSC epoch. */
  async passDays(days: number): Promise<void> {
    await this.chain.node.rpc("evm_increaseTime", [days * 86_400]);
    await this.chain.node.rpc("anvil_mine", [toQuantity(1_200), "0x0"]);
    this.environment.CLOCK_SHIFT_MS = `${days * 86_400_000}`;
    // The relayers do not inherit NODE_OPTIONS.
    this.environment.CONTAINER_NODE = `node --require ${PRELOAD}`;
  }

  async contracts(): Promise<DeployedContracts> {
    return connectContracts(JSON.parse(await readFile(this.paths.deployment, "utf8")), this.provider);
  }

  async stop(): Promise<void> {
    await Promise.all(this.terminals.map((terminal) => terminal.interrupt()));
    this.provider.destroy();
    await Promise.all(this.servers.map((server) => server.stop()));
    await this.chain.stop();
  }
}
