import { execFileSync, spawn, type ChildProcess } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { HardhatNetworkUserConfig } from "hardhat/types";
import { StartError, awaitStart } from "../awaitStart";
import { childEnvironment } from "../childEnvironment";
import { endWithParent } from "../endWithParent";
import { findAnvil } from "./findAnvil";
import { printError } from "../../sdk/terminal";

/** A node process, which the caller must stop. Its accounts are those of the usual test mnemonic. */
export interface LocalNode {
  readonly url: string;
  readonly port: number;
  readonly chainId: number;
  readonly pid: number;
  /** Ends the process; resolves when it has exited. */
  stop(): Promise<void>;
  /** Makes a JSON-RPC call. Throws if the node responds with an error. */
  rpc<Result = unknown>(method: string, params?: readonly unknown[]): Promise<Result>;
}

export interface NodeOptions {
  readonly chainId: number;
  /**
   * The number of seconds between blocks, which can be fractional. By default, each transaction is mined immediately.
   */
  readonly blockTime?: number;
  readonly hardfork?: string;
}

export interface HardhatNodeOptions extends NodeOptions {
  /** Base fee of the first block, in wei. If it is 0, as on BSC, it stays 0 while blocks are less than half full. */
  readonly baseFee?: number;
  /** Additional settings for Hardhat's network, such as `blockGasLimit`. */
  readonly network?: HardhatNetworkUserConfig;
}

export interface GethOptions {
  /** The path of the geth binary. */
  readonly program: string;
  readonly chainId: number;
  /** True for the rules of the Amsterdam fork, and false for those of Osaka. */
  readonly isAmsterdam: boolean;
  /** The gas limit of blocks and of gas estimates. */
  readonly blockGas: number;
  /** The accounts that start with 10,000 native tokens each. */
  readonly funded: readonly string[];
}

export interface AnvilOptions extends NodeOptions {
  /** Blocks per epoch: `finalized` trails `latest` by two epochs. */
  readonly slotsInAnEpoch?: number;
  /**
   * The number of blocks before the latest one whose state must stay available. The default and the maximum are both
   * 1,800.
   */
  readonly retainedStates?: number;
  readonly args?: readonly string[];
}

const START_POLL_MS = 20;
/**
 * Anvil's own limit on persisted states. Each file holds the entire state at one block, which is 2 MB with all
 * contracts deployed.
 */
const MAX_STATE_FILES = 3_600;
/** Matches the errors of Node, and of anvil on Linux, macOS and Windows. */
const PORT_IN_USE = /address already in use|os error 10048/i;
/** Exit code of a Windows process that was ended with Ctrl-C. */
const WINDOWS_CTRL_C = 0xc000013a;
const REPOSITORY = resolve(__dirname, "../..");

/**
 * The range from which free ports are chosen. It lies below the ephemeral range, because an outgoing connection could
 * take an ephemeral port before the server listens on it.
 */
const PORTS = { first: 11_000, count: 21_000 } as const;
/**
 * The offset of the next port to try. It only increases, so that this process does not hand out the same port twice.
 */
let nextPort = randomInt(PORTS.count);

/** Returns a port that is free on both the IPv4 and the IPv6 address of `localhost`. It prefers the port `wanted`. */
export async function freePort(wanted = 0): Promise<number> {
  for (let tried = 0; tried < PORTS.count; tried++) {
    const port = (tried === 0 && wanted) || PORTS.first + (nextPort++ % PORTS.count);
    // Any other error at ::1 means that this machine has no IPv6.
    if ((await probe(port, "127.0.0.1")) === undefined && (await probe(port, "::1")) !== "EADDRINUSE") return port;
  }
  throw new Error(
    `cannot find a free port on localhost after trying ${PORTS.count} ports. Stop other local networks and try ` +
      "again",
  );
}

/** Briefly listens on a port. Returns the error code if that fails, or undefined if the port is free. */
async function probe(port: number, host: string): Promise<string | undefined> {
  const server = createServer().listen(port, host);
  return once(server, "listening").then(
    async () => void (await once(server.close(), "close")),
    ({ code }: NodeJS.ErrnoException) => code,
  );
}

export async function nodeRpc<Result = unknown>(
  url: string,
  method: string,
  params: readonly unknown[] = [],
): Promise<Result> {
  const response = await fetch(url, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }),
  });
  const reply = (await response.json()) as { result?: Result; error?: { message: string } };
  if (reply.error !== undefined) throw new Error(`${method}: ${reply.error.message}`);
  return reply.result as Result;
}

async function untilReady(url: string, child: ChildProcess, output: () => string): Promise<void> {
  const missing = async (): Promise<string | undefined> => {
    if (child.exitCode !== null || child.signalCode !== null) {
      throw new StartError(`the local chain node exited during startup. Its output was: ${output()}`);
    }
    const chainId = await nodeRpc(url, "eth_chainId").catch(() => undefined);
    return chainId === undefined ? `it does not respond. Its output was: ${output()}` : undefined;
  };
  await awaitStart("a local chain node", missing, { pollMs: START_POLL_MS }).catch((error: unknown) => {
    child.kill("SIGKILL");
    throw error;
  });
}

async function start(
  command: string,
  args: readonly string[],
  port: number,
  chainId: number,
  environment: Readonly<Record<string, string>>,
  cleanUp?: () => void,
): Promise<LocalNode> {
  const child = spawn(command, args, {
    cwd: REPOSITORY,
    env: childEnvironment(environment),
    stdio: ["ignore", "ignore", "pipe"],
  });
  let errors = "";
  child.stderr?.on("data", (data: Buffer) => {
    errors = (errors + data.toString()).slice(-4_000);
  });
  child.on("error", (error) => {
    errors += error.message;
  });
  endWithParent(child, cleanUp);

  const url = `http://127.0.0.1:${port}`;
  await untilReady(url, child, () => errors);
  // Report an unexpected exit, because callers would otherwise only see closed connections.
  child.once("close", (code, signal) => {
    if (!child.killed && signal !== "SIGINT" && code !== WINDOWS_CTRL_C) {
      printError(`the node at ${url} ended with ${signal ?? `code ${code}`}: ${errors}`);
    }
  });
  return {
    url,
    port,
    chainId,
    pid: child.pid as number,
    rpc: (method, params) => nodeRpc(url, method, params),
    async stop() {
      if (child.exitCode !== null || child.signalCode !== null) return;
      const exited = once(child, "exit");
      child.kill("SIGKILL");
      await exited;
    },
  };
}

/** Starts a node on a free port, and tries another port if a different process takes that one first. */
async function onFreePort(startOn: (port: number) => Promise<LocalNode>, attempts = 3): Promise<LocalNode> {
  return startOn(await freePort()).catch((error: Error) =>
    attempts > 1 && PORT_IN_USE.test(error.message) ? onFreePort(startOn, attempts - 1) : Promise.reject(error),
  );
}

/**
 * Starts Foundry's anvil. Use it only for what Hardhat's node cannot do, such as blob transactions and `anvil_reorg`,
 * because anvil is an optional dependency. Throws with installation instructions if it is missing.
 */
export async function startAnvil(options: AnvilOptions): Promise<LocalNode> {
  const program = findAnvil();
  return onFreePort((port) => startAnvilOn(port, program, options));
}

function startAnvilOn(port: number, program: string, options: AnvilOptions): Promise<LocalNode> {
  const args = ["--silent", "--port", `${port}`, "--chain-id", `${options.chainId}`];
  args.push("--hardfork", options.hardfork ?? "prague");
  if (options.blockTime !== undefined) args.push("--block-time", `${options.blockTime}`);
  if (options.slotsInAnEpoch !== undefined) args.push("--slots-in-an-epoch", `${options.slotsInAnEpoch}`);
  // By default, anvil writes old states to the user's home folder, and leaves them there if it is killed.
  const states = mkdtempSync(join(tmpdir(), "anvil-"));
  const cleanUp = (): void => rmSync(states, { recursive: true, force: true, maxRetries: 3 });
  // Retain twice as many states as requested, because a client's view of the latest block may lag.
  const files = Math.min(2 * (options.retainedStates ?? Infinity), MAX_STATE_FILES);
  args.push("--cache-path", states, "--max-persisted-states", `${files}`, ...(options.args ?? []));
  return start(program, args, port, options.chainId, {}, cleanUp);
}

/**
 * Starts geth in development mode, in which it mines each transaction immediately.
 */
export function startGeth({ program, chainId, isAmsterdam, blockGas, funded }: GethOptions): Promise<LocalNode> {
  const geth = (...args: string[]): string => execFileSync(program, args, { encoding: "utf8", stdio: "pipe" });
  const genesis = JSON.parse(geth("--dev", "dumpgenesis")) as {
    config: object;
    gasLimit: string;
    timestamp: string;
    alloc: Record<string, object>;
  };
  genesis.gasLimit = `${blockGas}`;
  genesis.timestamp = `${Math.floor(Date.now() / 1_000)}`;
  for (const account of funded) genesis.alloc[account] = { balance: `${10n ** 22n}` };
  // The default genesis activates Bogota, the fork after Amsterdam, which implies some of Amsterdam's gas costs.
  genesis.config = { ...genesis.config, chainId, bogotaTime: undefined, amsterdamTime: isAmsterdam ? 0 : undefined };
  return onFreePort((port) => {
    const folder = mkdtempSync(join(tmpdir(), "geth-"));
    const cleanUp = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
    writeFileSync(join(folder, "genesis.json"), JSON.stringify(genesis));
    geth("init", "--datadir", folder, join(folder, "genesis.json"));
    const args = ["--dev", "--datadir", folder, "--ipcdisable", "--verbosity", "2", "--cache", "128"];
    args.push("--http", "--http.addr", "127.0.0.1", "--http.port", `${port}`, "--rpc.txfeecap", "0");
    args.push("--miner.gaslimit", `${blockGas}`, "--rpc.gascap", `${blockGas}`);
    return start(program, args, port, chainId, {}, cleanUp);
  });
}

/**
 * Pauses anvil's interval mining while an action runs. A block that is mined during `anvil_reorg` would lose its state.
 * @param blockTime The block time to restore afterwards, in whole seconds.
 */
export async function betweenBlocks<Result>(
  node: LocalNode,
  blockTime: number,
  action: () => Promise<Result>,
): Promise<Result> {
  await node.rpc("evm_setIntervalMining", [0]);
  // Mining one more block ensures that a block in progress is finished.
  await node.rpc("evm_mine");
  try {
    return await action();
  } finally {
    await node.rpc("evm_setIntervalMining", [blockTime]);
  }
}

/** More blocks than a starting program looks back for a storage proof, even if the final block trails the latest. */
const BURYING_BLOCKS = 8;

/**
 * Mines blocks until no program that starts afterwards asks for a proof of the present block. Methods such as
 * `hardhat_setBalance` change that block's state but not its state root, which makes its proofs invalid.
 */
export async function buryStateChanges(node: LocalNode): Promise<void> {
  for (let mined = 0; mined < BURYING_BLOCKS; mined++) await node.rpc("evm_mine");
}

/** Starts Hardhat's node, which runs on every supported platform. Its `finalized` block is always the latest one. */
export function startHardhatNode(options: HardhatNodeOptions): Promise<LocalNode> {
  const folder = join(REPOSITORY, "devnet/nodes");
  return onFreePort((port) =>
    start(process.execPath, [join(folder, "hardhatNode.cjs"), `${port}`], port, options.chainId, {
      HARDHAT_NODE_OPTIONS: JSON.stringify(options),
      // By default, the EVM's allocator returns freed memory after 10 ms, and has to clear it again for the next call.
      MIMALLOC_PURGE_DELAY: "2000",
      // These override the settings of a parent process that runs Hardhat itself.
      HARDHAT_NETWORK: "hardhat",
      HARDHAT_CONFIG: join(folder, "hardhatNode.config.cjs"),
    }),
  );
}
