import { createInterface } from "node:readline/promises";
import { parseUnits, type Provider } from "ethers";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { DeploymentError } from "../deploy/deploymentError";
import type { ArtifactSource } from "../deploy/contracts";
import { EnvironmentReader, type Environment } from "../deploy/parameters/environment";
import { feesOf, type Fees } from "../deploy/transactions/gasPrice";
import { isLocalChain } from "../deploy/parameters";
import { deploymentFilePath } from "../deploy/deploymentFile/deploymentFile";
import { printable } from "../sdk/printable";
import { accountsOf, namesAccount, type TaskSigner } from "./signers/accounts";
import { taskArtifacts } from "./artifacts";
import { NamedAccounts } from "./namedAccounts";
import { TaskError } from "./taskError";
import { explain } from "./explain";
import { NoWalletResponseError, lostEndpoint } from "./signers/noResponse";
import type { BuildArgs, LogArgs } from "./taskParams";
import { parseAccount } from "./parseValues";

/** Refuses an answer that misses what only logs tell, unless that was accepted. */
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

/** One task's connection: who sends, to which deployment, and how it talks. */
export interface Session {
  readonly hre: HardhatRuntimeEnvironment;
  readonly network: string;
  readonly chainId: bigint;
  readonly live: boolean;
  readonly provider: Provider;
  readonly artifacts: ArtifactSource;
  readonly deploymentPath: string;
  /** The account that sends; refuses where the network has none. */
  signer(): Promise<TaskSigner>;
  /** The same; undefined where no key of it is at hand: what is only printed needs none. */
  signerAtHand(): Promise<TaskSigner | undefined>;
  /** The account that `--from` names by its address or name. */
  readonly from: string | undefined;
  /** Resolves the parameter `key`, an address or a name. */
  account(key: string, value: string): Promise<string>;
  /** The same for an optional parameter, whose default is the account that sends. */
  accountOrSender(key: string, value: string | undefined): Promise<string>;
  /** The nonce of what `account` sends next; refuses where the first one of a run is not that of `--nonce`. */
  nonce(account: TaskSigner): Promise<number>;
  /** Gas price that a transaction offers on a live network; elsewhere undefined, and the signer decides. */
  readonly fees: (() => Promise<Fees>) | undefined;
  /** Unix seconds of the block that comes next. */
  time(): Promise<bigint>;
  say(line: string): void;
  /** Resolves once all of that is out: Hardhat ends the process without waiting for a slow reader. */
  said(): Promise<void>;
  /** On a live network asks, unless `--yes`; refuses without a yes, and if a resolved name has changed hands. */
  confirm(what: string): Promise<void>;
}

export async function openSession(hre: HardhatRuntimeEnvironment, args: BuildArgs): Promise<Session> {
  const { chainId } = await reaching(hre, () => hre.ethers.provider.getNetwork());
  const live = !isLocalChain(chainId);
  const say = (line: string): void => {
    if (args.quiet !== true) console.log(printable(line));
  };
  // Chosen once: a keystore's password is asked for once.
  let accounts: Promise<readonly TaskSigner[]> | undefined;
  const signers = (): Promise<readonly TaskSigner[]> => (accounts ??= accountsOf(hre, live, chainId, process.env));
  const deploymentPath = args.deployment ?? deploymentPathOf(hre.network.name);
  const named = new NamedAccounts(hre.ethers.provider, deploymentPath, say);
  const from = args.from === undefined || /^\d+$/.test(args.from) ? undefined : await named.resolve("from", args.from);
  const signer = async (): Promise<TaskSigner> => chooseSigner(hre, await signers(), from ?? args.from);
  let expected = args.nonce;
  return {
    hre,
    network: hre.network.name,
    chainId,
    live,
    provider: hre.ethers.provider,
    artifacts: taskArtifacts(hre, args.noCompile === true),
    deploymentPath,
    account: (key, value) => named.resolve(key, value),
    accountOrSender: async (key, value) => (value === undefined ? (await signer()).address : named.resolve(key, value)),
    signer,
    async signerAtHand() {
      if (live && !namesAccount(process.env)) return undefined;
      if (from === undefined) return chooseSigner(hre, await signers(), args.from);
      return (await signers()).find(({ address }) => address === from);
    },
    from,
    async nonce(account) {
      const next = await account.getNonce("pending");
      if (expected !== undefined && next !== expected) throw new TaskError(otherNonce(account.address, expected, next));
      expected = undefined;
      return next;
    },
    fees: live ? () => feesOf(hre.ethers.provider, chainId, chosenGasPrice(process.env)) : undefined,
    async time() {
      // Not by ethers: it rejects a pending block, which has no number.
      const read = async (tag: string): Promise<{ readonly timestamp: string } | null> =>
        (await hre.network.provider.send("eth_getBlockByNumber", [tag, false])) as { timestamp: string } | null;
      const block = (await read("pending")) ?? (await read("latest"));
      return BigInt(block?.timestamp ?? 0);
    },
    say,
    said: () => new Promise((done) => process.stdout.write("", () => done())),
    async confirm(what) {
      say(what);
      if (live && args.yes !== true) await askToSend(hre, chainId);
      await named.requireUnchanged();
    },
  };
}

async function askToSend(hre: HardhatRuntimeEnvironment, chainId: bigint): Promise<void> {
  if (!process.stdin.isTTY)
    throw new TaskError(
      `${hre.network.name} is a live network, and there is no terminal to ask for confirmation. To continue, ` +
        "add --yes.",
    );
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  const response = await terminal.question(`Send this to ${hre.network.name} (chain ${chainId})? [y/N] `);
  terminal.close();
  if (!/^y(es)?$/i.test(response.trim())) throw new TaskError("You did not confirm, so nothing was sent.");
}

/**
 * A session over the build, which is brought up to date first unless told not to: for tasks that create contracts or compare
 * code, which trust no packed one.
 */
export async function openBuildSession(hre: HardhatRuntimeEnvironment, args: BuildArgs): Promise<Session> {
  if (args.noCompile !== true) await hre.run("compile", { quiet: true });
  return openSession(hre, { ...args, noCompile: true });
}

function otherNonce(account: string, expected: number, next: number): string {
  return next > expected
    ? `--nonce ${expected}: ${account} has already used this nonce, so the earlier transaction stands and ` +
        "nothing was sent now. If that transaction was only a preliminary step, such as an approval, run this " +
        "command again without --nonce."
    : `--nonce ${expected}: the next nonce of ${account} is ${next}, so nothing was sent. Check --nonce and --from.`;
}

/** `GAS_PRICE`, in gwei. */
function chosenGasPrice(environment: Environment): bigint | undefined {
  const read = new EnvironmentReader(environment);
  const value = read.optional("GAS_PRICE");
  if (value === undefined) return undefined;
  if (!/^\d+(\.\d{1,9})?$/.test(value)) {
    throw new TaskError(`GAS_PRICE: "${value}" is not a number of gwei, such as 0.1`);
  }
  return parseUnits(value, "gwei");
}

/** File of a network's record: a chain of this machine that another program has started has it elsewhere. */
export function deploymentPathOf(network: string): string {
  const elsewhere: Readonly<Record<string, string | undefined>> = {
    localhost: process.env.LOCALHOST_DEPLOYMENT,
    bscTestnet: process.env.BSC_TESTNET_DEPLOYMENT,
    custom: process.env.CUSTOM_DEPLOYMENT,
  };
  const file = elsewhere[network] ?? "";
  return file === "" ? deploymentFilePath(network) : file;
}

function chooseSigner(
  hre: HardhatRuntimeEnvironment,
  signers: readonly TaskSigner[],
  from: string | undefined,
): TaskSigner {
  const first = signers[0];
  if (first === undefined)
    throw new TaskError(
      `The network ${hre.network.name} has no account to send from. Configure one as described in .env.example.`,
    );
  if (from === undefined) return first;
  if (/^\d+$/.test(from)) {
    const found = signers[Number(from)];
    if (found === undefined)
      throw new TaskError(
        `--from ${from}: there is no account with this index. The network has ${signers.length} accounts, ` +
          "numbered from 0.",
      );
    return found;
  }
  const wanted = parseAccount("from", from);
  const found = signers.find((signer) => signer.address === wanted);
  if (found === undefined)
    throw new TaskError(`--from ${wanted}: no key is configured for this account on this network.`);
  return found;
}

/** Runs the first call of a task. */
async function reaching<Result>(hre: HardhatRuntimeEnvironment, action: () => Promise<Result>): Promise<Result> {
  try {
    return await action();
  } catch (error) {
    const lost = lostEndpoint(error);
    if (lost === undefined) throw error;
    const remedy =
      hre.network.name === "localhost"
        ? "Start a node with `npx hardhat node`. Alternatively, run `npm start`, and then `. " +
          ".data/local/environment.sh` in this terminal."
        : "Check the RPC URL, or configure another one (see .env.example).";
    throw new TaskError(`Cannot reach the RPC endpoint of ${hre.network.name} (${lost}). ${remedy}`, error);
  }
}

/** Runs `action`; an error of our contracts, or of the deployment, ends the task in words. */
export async function withExplainedErrors<Result>(session: Session, action: () => Promise<Result>): Promise<Result> {
  try {
    return await action();
  } catch (error) {
    if (error instanceof TaskError) throw error;
    if (error instanceof DeploymentError) throw new TaskError(error.message, error);
    if (error instanceof NoWalletResponseError) {
      throw new TaskError(
        `The wallet did not respond (${error.message}), but the transaction may still be sent. Check the ` +
          "account's transactions before you run this command again.",
        error,
      );
    }
    const lost = lostEndpoint(error);
    if (lost !== undefined) {
      throw new TaskError(
        `Lost the connection to the RPC endpoint of ${session.network} (${lost}). Run this command again when ` +
          "the endpoint is available.",
        error,
      );
    }
    const explanation = await explain(error, session.artifacts);
    if (explanation === undefined) throw error;
    throw new TaskError(explanation, error);
  }
}
