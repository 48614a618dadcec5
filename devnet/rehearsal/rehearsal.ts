import { mkdirSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { Command } from "commander";
import { JsonRpcProvider, Wallet, parseEther, toQuantity } from "ethers";
import { networkSettings } from "../../deploy/networkFile";
import { REHEARSAL_SETTING, markAsRehearsal } from "../../deploy/rehearsal";
import { parseAddress } from "../../protocol/input/address";
import { parseDuration } from "../../protocol/input/duration";
import { anyPortFlag, flagValue } from "../../runtime/flagValue";
import { programUsage } from "../../runtime/hints";
import { untilAborted } from "../../runtime/lifecycle";
import { startBscNode } from "../bsc/bscNode";
import { writeEnvironment } from "../environmentFile";
import { exitOnAbort, runAndExit } from "../runAndExit";
import { placeSafeContracts } from "../safeContracts";
import { parseRehearsalChainId } from "./rehearsalChainId";
import { rehearseSafe } from "./rehearsalSafe";
import { createSafe } from "./safe";
import { print, printError } from "../../sdk/terminal";
import { WITHOUT_DOTENV } from "../../tasks/dotenv/ignoreDotenv";

const TESTNET = 97;
/** BSC's block time: 0.45 s. */
const BLOCK_SECONDS = 0.45;
const INITIAL_BALANCE = parseEther("1000");
const OPERATORS = 5;

interface ChainOptions {
  readonly port: number;
  readonly chainId: string;
}

function addAccount(account: string, earlier: readonly string[] = []): readonly string[] {
  return [...earlier, flagValue(parseAddress)(account)];
}

const parseDays = flagValue((text) => Number(parseDuration(text, "days")));

/**
 * Runs a local chain on which to rehearse a live deployment. It has the chain ID, gas rules and block time of BSC's
 * testnet, two Safes, and funded accounts.
 */
async function runChain(accounts: readonly string[], options: ChainOptions, signal: AbortSignal): Promise<void> {
  const { port } = options;
  const chainId = parseRehearsalChainId(options.chainId);
  const onReady = exitOnAbort(signal);
  const started = startBscNode({ blockTime: BLOCK_SECONDS, port, chainId });
  const { endpoint, node, stop } = await started.catch((error: NodeJS.ErrnoException) => {
    throw error.code === "EADDRINUSE" ? new Error(`port ${port} is in use. Set another with --port.`) : error;
  });
  const deployer = Wallet.createRandom();
  const guardian = Wallet.createRandom();
  await node.rpc("anvil_autoImpersonateAccount", [true]);
  for (const account of [deployer.address, guardian.address, ...accounts]) {
    await node.rpc("anvil_setBalance", [account, toQuantity(INITIAL_BALANCE)]);
  }
  await placeSafeContracts((method, params) => node.rpc(method, params));
  await markAsRehearsal((method, params) => node.rpc(method, params));
  const provider = new JsonRpcProvider(node.url, chainId, { staticNetwork: true });
  const safe = await createSafe(await provider.getSigner(0));
  const council = await createSafe(await provider.getSigner(0), "council");
  provider.destroy();

  const isTestnet = chainId === TESTNET;
  const [network, prefix] = isTestnet ? ["bscTestnet", "BSC_TESTNET"] : ["custom", "CUSTOM"];
  const directory = resolve(".data", isTestnet ? "rehearsal" : `rehearsal-${chainId}`);
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory, { recursive: true });
  const environment = writeEnvironment(directory, {
    ...WITHOUT_DOTENV,
    [`${prefix}_RPC`]: endpoint.url,
    [`${prefix}_DEPLOYMENT`]: join(directory, `${network}.json`),
    // A rehearsed trial must not replace the files of one on the public testnet.
    ...(isTestnet ? { TRIAL_ROOT: directory } : { CUSTOM_CHAIN_ID: `${chainId}` }),
    [REHEARSAL_SETTING]: node.url,
    DEPLOYER_KEY: deployer.privateKey,
    GUARDIAN_KEY: guardian.privateKey,
    ...missingSettings(network, guardian.address),
    MULTISIG: safe,
    SECURITY_COUNCIL: council,
  });
  print(`public RPC URL of chain ${chainId}: ${endpoint.url}`);
  print(`admin RPC URL, which can impersonate accounts (eth_sendTransaction) and advance time: ${node.url}`);
  print(`created a Safe: ${safe}`);
  print(`created a Safe for the security council: ${council}`);
  print(`funded ${accounts.length + 2} accounts with 1000 native tokens each`);
  print(`load the environment in another terminal: . ${environment}`);
  onReady();
  print("Ctrl-C ends it");
  await untilAborted(signal);
  // Other programs may use these ports once the chain has ended.
  rmSync(environment, { force: true });
  await stop();
}

/** Generates values for the required deployment settings that the network file leaves empty. */
function missingSettings(network: string, guardian: string): Readonly<Record<string, string>> {
  const { settings } = networkSettings(network, {});
  const account = (): string => Wallet.createRandom().address;
  const values = {
    GUARDIAN: guardian,
    GENESIS_OPERATORS: Array.from({ length: OPERATORS }, account).join(","),
    CONTRIBUTORS: account(),
    ADVISORS: account(),
    INVESTORS: account(),
    COS_START: `${Math.floor(Date.now() / 1_000)}`,
  };
  return Object.fromEntries(Object.entries(values).filter(([key]) => (settings[key] ?? "") === ""));
}

/** Prints only the message of an error, because most errors are mistakes in the arguments. */
function report(error: Error): void {
  printError(error.message);
  process.exitCode = 1;
}

const program = new Command(programUsage("rehearsal"))
  .description("Run a local chain that behaves like BSC's testnet, with two Safes and funded accounts, until Ctrl-C")
  .enablePositionalOptions()
  .argument("[accounts...]", "more accounts to fund", addAccount)
  .option("--port <number>", "port of the public RPC URL, or 0 for any free port", anyPortFlag, 0)
  .option("--chain-id <id>", "ID of the chain", `${TESTNET}`)
  .action((accounts: readonly string[], options: ChainOptions) =>
    runAndExit((signal) => runChain(accounts, options, signal).catch(report)),
  );
const safe: Command = program
  .command("safe [file]")
  .usage("[options] <file>")
  .description("execute a Safe Transaction Builder file on the rehearsal chain, and delete it")
  .option("--days <number>", "first move the chain's clock forward", parseDays, 0)
  .action((file: string | undefined, { days }: { readonly days: number }) => {
    if (file === undefined) safe.error("Name the file that a task wrote for the Safe, such as batch.json.");
    return rehearseSafe(file, days).catch(report);
  });
program.parse();
