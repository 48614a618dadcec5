import type { Provider } from "ethers";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { DeploymentError } from "../deploy/deploymentError";
import type { ArtifactSource } from "../deploy/contracts";
import { isDevAccount } from "../deploy/parameters/accounts";
import { EnvironmentReader, type Environment } from "../deploy/parameters/environment";
import { feesOf } from "../deploy/transactions/gasPrice";
import type { Fees } from "../sdk/chain/fees";
import { parseGasPrice } from "../sdk/chain/gasPrice";
import { isLocalChain, nativeSymbolOf } from "../protocol/chains";
import { deploymentFilePath } from "../deploy/deploymentFile/deploymentFile";
import { RPC_SETTING, TRIAL_NETWORK, trialPaths } from "../deploy/trial/trialNetwork";
import { taskHistory } from "./taskHistory";
import type { LogHistory, LogSearch } from "../runtime/chain/logs/logHistory";
import { counted } from "../protocol/counted";
import { documentLink, hardhatCommand, programCommand } from "../runtime/hints";
import { accountsOf, hasProjectAccounts, keystoreAddress, namesAccount, type TaskSigner } from "./signers/accounts";
import { compileProduct, taskArtifacts } from "./artifacts";
import { NamedAccounts } from "./namedAccounts";
import { TaskError } from "./taskError";
import { explain } from "./explain";
import { lostEndpoint } from "../sdk/chain/rpcErrors";
import { limitConnectionReuse } from "../sdk/transport/connectionReuse";
import type { BuildArgs, LogArgs } from "./taskParams";
import { parseAccount, requireUrl } from "./parseValues";
import type * as OpenTrial from "./openTrial";
import { taskProvider } from "./taskProvider";
import { runOf } from "./taskRun";
import { askToSend } from "./prompts";
import { openSender } from "./openSender";
import { CommandRecord } from "../sdk/records/commandRecord";
import type { CommandSender } from "../sdk/records/commandSender";
import { RecordError } from "../sdk/records/recordError";
import { UsedContracts, type InvolvingCall } from "./usedContracts";
import { waitForOf, type WaitFor } from "./waitFor";
import { hostProject } from "../runtime/installation";
import { flushed, print } from "../sdk/terminal";
import { variableValue } from "../protocol/input/variable";
import { currentDryRun, type DryRun } from "./dryRun/dryRun";
import { PreviewSigner } from "./dryRun/previewSigner";
import { mentionUnfinished } from "./dryRun/unfinishedCommands";

/**
 * Handles a check that is incomplete because the RPC endpoint does not serve logs. Prints a warning if `--without-logs`
 * is set, and throws otherwise.
 */
export function acceptWithoutLogs({ network, say }: Session, { withoutLogs }: LogArgs, unseen: string): void {
  const reason = `the RPC endpoint of ${network} does not serve logs back to the deployment, so ${unseen} cannot be detected`;
  if (withoutLogs !== true) {
    throw new TaskError(
      `The check is incomplete: ${reason}. Use an endpoint that serves these logs, or add --without-logs to ` +
        "accept an incomplete check.",
    );
  }
  say(reason);
}

/** Describes the logs that a search could not read, and what to do about it. */
export function missingLogs({ network }: Session, { from, failure }: LogSearch): string {
  return (
    `the RPC endpoint of ${network} does not serve logs before block ${from} (${failure}). Configure an RPC URL ` +
    `that keeps older logs, such as an archive node's (see ${documentLink(".env.example")})`
  );
}

/**
 * The context of a running task: its network connection, sending account, deployment file, and terminal input and
 * output.
 */
export interface Session {
  readonly hre: HardhatRuntimeEnvironment;
  readonly network: string;
  readonly chainId: bigint;
  readonly live: boolean;
  /** Read the chain only through this provider, so that a resumed run takes the same path as the interrupted one. */
  readonly provider: Provider;
  /** Searches the logs of `provider`, and caches complete scans. */
  readonly history: LogHistory;
  /** Makes a raw JSON-RPC request through `provider`. */
  request(method: string, params: unknown[]): Promise<unknown>;
  readonly artifacts: ArtifactSource;
  readonly deploymentPath: string;
  /**
   * Returns the sending account. Throws if it has no key, or has a publicly known key on a live network.
   * In a dry run, the account cannot sign, and `--from` needs no key.
   */
  signer(): Promise<TaskSigner>;
  /**
   * Like `signer`, but returns undefined if no key is available. A task that only prints a call for someone else needs
   * no key.
   */
  signerAtHand(): Promise<TaskSigner | undefined>;
  /** The address given by `--from`. Undefined if `--from` is omitted or is an account index. */
  readonly from: string | undefined;
  /** Resolves the value of the CLI parameter `key`, which is an address or a registered name, to an address. */
  account(key: string, value: string): Promise<string>;
  /** Like `account`, but returns the sender's address if the parameter is omitted. */
  accountOrSender(key: string, value: string | undefined): Promise<string>;
  /** The record of the command's steps. Call its `discard` before an error that running the task again cannot fix. */
  readonly record: CommandRecord;
  /** Returns the sender of the account's transactions, and opens the record for that account. A dry run has none. */
  sender(): Promise<CommandSender>;
  /** See {@link CommandRecord.remember}. */
  remember<Value>(key: string, read: () => Value | Promise<Value>): Promise<Value>;
  /** Returns the gas fees to offer on a live network. Undefined on a local network, where the signer chooses them. */
  readonly fees: (() => Promise<Fees>) | undefined;
  /** True if `GAS_PRICE` sets the price, which is then also the ceiling for a replacement. */
  readonly isPriceFixed: boolean;
  /** Returns the timestamp of the pending block, in Unix seconds. Falls back to the latest block. */
  time(): Promise<bigint>;
  say(line: string): void;
  /** Wrap every wait that can take more than a few seconds in this function, except a prompt. */
  readonly waitFor: WaitFor;
  /**
   * Resolves when all output has been flushed. Hardhat exits without waiting for a slow reader of stdout, which would
   * truncate the output.
   */
  said(): Promise<void>;
  /**
   * Throws if a contract that the task has used, or that `call` involves, belongs to another release. Call it before a
   * result leaves the task without `confirm`.
   */
  requireServed(call?: InvolvingCall): Promise<void>;
  /**
   * Prints an action and, on a live network without `--yes`, prompts for confirmation. Throws if `requireServed` does, if
   * the user declines, or if a name that was resolved earlier now points to another address. It does nothing while the
   * steps of an earlier run are replayed. In a dry run, it neither prints nor prompts.
   */
  confirm(what: string, call?: InvolvingCall): Promise<void>;
}

/** Loads the trial's code, which no other network needs. */
const loadTrial = (): typeof OpenTrial => require("./openTrial") as typeof OpenTrial;

export async function openSession(hre: HardhatRuntimeEnvironment, args: BuildArgs): Promise<Session> {
  const trial = hre.network.name === TRIAL_NETWORK ? loadTrial() : undefined;
  const connecting = reaching(hre, () => trial?.connectTrial(hre) ?? hre.ethers.provider.getNetwork());
  const { chainId } = await waitForOf(args)(`the RPC endpoint of ${hre.network.name}`, connecting);
  const live = !isLocalChain(chainId);
  const gasPrice = live ? chosenGasPrice(process.env) : undefined;
  const say = (line: string): void => {
    if (args.quiet !== true) print(line);
  };
  const dryRun = currentDryRun();
  if (dryRun !== undefined) dryRun.symbol = nativeSymbolOf(chainId);
  const withKeys = (): Promise<readonly TaskSigner[]> => {
    const usesTrialKey = trial !== undefined && !namesAccount(process.env);
    return usesTrialKey ? trial.trialSigners(hre) : accountsOf(hre, live, chainId, process.env);
  };
  const withoutKeys = async (preview: DryRun): Promise<readonly TaskSigner[]> => {
    const stated = live ? await keystoreAddress(process.env) : undefined;
    const addresses = stated === undefined ? (await withKeys()).map(({ address }) => address) : [stated];
    return addresses.map((address) => new PreviewSigner(address, provider, preview));
  };
  // The accounts are cached, so that the user is prompted for a keystore's password only once.
  let accounts: Promise<readonly TaskSigner[]> | undefined;
  const signers = (): Promise<readonly TaskSigner[]> => {
    accounts ??= dryRun === undefined ? withKeys() : withoutKeys(dryRun);
    return accounts;
  };
  const deploymentPath = args.deployment ?? deploymentPathOf(hre.network.name);
  const run = runOf(hre);
  // The record of a dry run stays in memory.
  run.record ??= new CommandRecord(dryRun === undefined ? run.command : undefined, chainId);
  const { record } = run;
  const provider = taskProvider(hre, run, record, live);
  const history = taskHistory(hre, provider);
  const waitFor = waitForOf(args, () => history.progress);
  const named = new NamedAccounts(provider, deploymentPath, say);
  const from = args.from === undefined || /^\d+$/.test(args.from) ? undefined : await named.resolve("from", args.from);
  const signer = async (): Promise<TaskSigner> => {
    const chosen =
      dryRun !== undefined && from !== undefined
        ? new PreviewSigner(from, provider, dryRun)
        : chooseSigner(hre, await signers(), from ?? args.from);
    if (live && isDevAccount(chosen.address)) {
      throw new TaskError(
        `${chosen.address} is a development account whose private key is public, so anyone could take its funds and ` +
          `roles on ${hre.network.name}. Use a key of your own, as described in ` +
          `${documentLink("docs/guides/deploy/signing.md")}.`,
      );
    }
    return chosen;
  };
  const used = new UsedContracts({ hre, chainId, provider, deploymentPath }, run.used);
  run.explainFailure = () => used.explainFailure();
  const session: Session = {
    hre,
    network: hre.network.name,
    chainId,
    live,
    provider,
    history,
    request: (method, params) => provider.send(method, params),
    artifacts: taskArtifacts(hre, args.noCompile === true, args),
    deploymentPath,
    account: (key, value) => named.resolve(key, value),
    accountOrSender: async (key, value) => (value === undefined ? (await signer()).address : named.resolve(key, value)),
    signer,
    async signerAtHand() {
      const hasAccount = namesAccount(process.env) || hasProjectAccounts(hre);
      if (live && trial === undefined && !hasAccount) return undefined;
      const hasKey = from === undefined || (await signers()).some(({ address }) => address === from);
      return hasKey ? signer() : undefined;
    },
    from,
    record,
    async sender() {
      if (dryRun !== undefined) throw new TypeError("A dry run has no sender");
      run.sender ??= openSender(this, args);
      return run.sender;
    },
    remember: (key, read) => record.remember(key, async () => read()),
    isPriceFixed: gasPrice !== undefined,
    fees: live ? () => feesOf(provider, chainId, gasPrice) : undefined,
    async time() {
      // Use raw JSON-RPC, because ethers rejects a pending block that has no number.
      const read = async (tag: string): Promise<{ readonly timestamp: string } | null> =>
        (await provider.send("eth_getBlockByNumber", [tag, false])) as { timestamp: string } | null;
      const block = (await read("pending")) ?? (await read("latest"));
      return BigInt(block?.timestamp ?? 0);
    },
    say,
    waitFor,
    said: flushed,
    requireServed: (call) => used.requireServed(call),
    async confirm(what, call) {
      if (call === undefined) run.confirmed = what;
      if (record.isReplaying) return;
      await used.requireServed(call);
      if (dryRun !== undefined) return;
      say(what);
      if (live && args.yes !== true) await askToSend(hre, chainId);
      await named.requireUnchanged();
    },
  };
  const resuming = (await new CommandRecord(run.command, chainId).mayExist()) && (await session.signerAtHand());
  if (!resuming) return session;
  await withExplainedErrors<unknown>(session, () =>
    dryRun === undefined ? session.sender() : mentionUnfinished(dryRun, session, run.command, resuming.address),
  );
  return session;
}

/**
 * Opens a session that uses the local build's artifacts, and compiles first unless `--no-compile` is set. Tasks that
 * deploy contracts or compare bytecode use this, because they must not rely on prebuilt (packed) artifacts.
 */
export async function openBuildSession(hre: HardhatRuntimeEnvironment, args: BuildArgs): Promise<Session> {
  await compileProduct(hre, args);
  return openSession(hre, { ...args, noCompile: true });
}

/**
 * Returns the gas price in wei from the `GAS_PRICE` environment variable, which is in gwei. Returns undefined if it is
 * not set.
 */
function chosenGasPrice(environment: Environment): bigint | undefined {
  const read = new EnvironmentReader(environment, (key, message) => {
    throw new TaskError(`${key}: ${message}`);
  });
  return read.parsed("GAS_PRICE", parseGasPrice);
}

/**
 * Returns the path of a network's deployment file. An environment variable can override the default, for a local chain
 * that another program started and whose file is stored elsewhere.
 */
export function deploymentPathOf(network: string): string {
  const elsewhere: Readonly<Record<string, string | undefined>> = {
    localhost: process.env.LOCALHOST_DEPLOYMENT,
    bscTestnet: process.env.BSC_TESTNET_DEPLOYMENT,
    custom: process.env.CUSTOM_DEPLOYMENT,
    [TRIAL_NETWORK]: trialPaths(process.env).deployment,
  };
  return variableValue(elsewhere[network]) ?? deploymentFilePath(network);
}

function chooseSigner(
  hre: HardhatRuntimeEnvironment,
  signers: readonly TaskSigner[],
  from: string | undefined,
): TaskSigner {
  const first = signers[0];
  if (first === undefined) {
    throw new TaskError(
      `The network ${hre.network.name} has no account to send from. Configure one as described in ` +
        `${documentLink(".env.example")}.`,
    );
  }
  if (from === undefined) return first;
  if (/^\d+$/.test(from)) {
    const found = signers[Number(from)];
    if (found === undefined) {
      throw new TaskError(
        `--from ${from}: there is no account with this index. The network has ${counted(signers.length, "account")}, ` +
          "numbered from 0.",
      );
    }
    return found;
  }
  const wanted = parseAccount("from", from);
  const found = signers.find((signer) => signer.address === wanted);
  if (found === undefined) {
    throw new TaskError(`--from ${wanted}: no key is configured for this account on this network.`);
  }
  return found;
}

/** The environment variable that holds each network's RPC URL. */
const RPC_SETTINGS: Readonly<Record<string, string>> = {
  bsc: "BSC_RPC",
  bscTestnet: RPC_SETTING,
  custom: "CUSTOM_RPC",
  [TRIAL_NETWORK]: RPC_SETTING,
};

/** Returns what to do if a network's RPC endpoint is unreachable. */
function remedyFor({ network: { name: network }, userConfig }: HardhatRuntimeEnvironment): string {
  if (hostProject() !== undefined && userConfig.networks?.[network] !== undefined) {
    return `Check your connection, and networks.${network}.url in your Hardhat configuration.`;
  }
  if (network === "localhost") {
    const steps =
      `\`${programCommand("start")}\` in this folder, wait until it is ready for players, and then run ` +
      "`. .data/local/environment.sh` in this terminal.";
    const node = hardhatCommand("node");
    return node === undefined ? `Run ${steps}` : `Run ${steps} For an empty chain instead, run \`${node}\`.`;
  }
  return (
    `Check your connection, or set ${RPC_SETTINGS[network] ?? "the network's url"} to another RPC URL. ` +
    `${documentLink("docs/guides/deploy/rpc-providers.md")} lists providers.`
  );
}

/** Runs a task's first RPC request, and converts a connection failure into an error that explains how to fix it. */
async function reaching<Result>(hre: HardhatRuntimeEnvironment, action: () => Promise<Result>): Promise<Result> {
  const { name, config } = hre.network;
  if ("url" in config) requireUrl(`The RPC URL of ${name}`, config.url);
  limitConnectionReuse();
  try {
    return await action();
  } catch (error) {
    const lost = lostEndpoint(error);
    if (lost === undefined) throw error;
    throw new TaskError(`Cannot reach the RPC endpoint of ${name} (${lost}). ${remedyFor(hre)}`, error);
  }
}

/**
 * Runs `action`, and converts contract reverts, deployment errors and connection failures into a `TaskError` with a
 * readable message.
 */
export async function withExplainedErrors<Result>(session: Session, action: () => Promise<Result>): Promise<Result> {
  try {
    return await action();
  } catch (error) {
    if (error instanceof TaskError) throw error;
    if (error instanceof DeploymentError || error instanceof RecordError) throw new TaskError(error.message, error);
    const lost = lostEndpoint(error);
    if (lost !== undefined) {
      const advice = "Run this command again when the endpoint is available.";
      throw new TaskError(`Lost the connection to the RPC endpoint of ${session.network} (${lost}). ${advice}`, error);
    }
    const explanation = await explain(error, session.artifacts);
    if (explanation === undefined) throw error;
    throw new TaskError(explanation, error);
  }
}
