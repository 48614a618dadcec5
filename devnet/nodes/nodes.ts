import { spawn, spawnSync, type ChildProcess } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { endWithParent } from "../endWithParent";

/** A node process, which the caller must stop. Its accounts are those of the usual test mnemonic. */
export interface LocalNode {
  readonly url: string;
  readonly port: number;
  readonly chainId: number;
  readonly pid: number;
  /** Ends the process; resolves when it has exited. */
  stop(): Promise<void>;
  /** Makes a JSON-RPC call; throws on an error answer. */
  rpc<Result = unknown>(method: string, params?: readonly unknown[]): Promise<Result>;
}

export interface NodeOptions {
  readonly chainId: number;
  /** Seconds between blocks, may be a fraction; by default each transaction is mined at once. */
  readonly blockTime?: number;
  readonly hardfork?: string;
}

export interface AnvilOptions extends NodeOptions {
  /** Blocks per epoch: `finalized` trails `latest` by two epochs. */
  readonly slotsInAnEpoch?: number;
  /** Blocks behind the head whose state is needed. Default, and at most: 1,800. */
  readonly keptStates?: number;
  readonly args?: readonly string[];
}

const START_TIMEOUT_MS = 120_000;
/** Anvil's own limit. Each file has the whole state of a block: 2 MB, with all contracts. */
const MOST_STATE_FILES = 3_600;
const REPOSITORY = resolve(__dirname, "../..");

/** Ports below those that a system gives to outgoing connections, any of which could take one before its server listens. */
const PORTS = { first: 11_000, count: 21_000 } as const;
/** Counts on, so that this process gives no port twice. */
let nextPort = randomInt(PORTS.count);

/** Returns a port that is free at both addresses of `localhost`: the wanted one if possible. */
export async function freePort(wanted = 0): Promise<number> {
  for (let tried = 0; tried < PORTS.count; tried++) {
    const port = (tried === 0 && wanted) || PORTS.first + (nextPort++ % PORTS.count);
    // Any other error at ::1 means that this machine has no IPv6.
    if ((await probe(port, "127.0.0.1")) === undefined && (await probe(port, "::1")) !== "EADDRINUSE") return port;
  }
  throw new Error("no port of localhost is free");
}

/** Listens for a moment, and returns the code of a failure. */
async function probe(port: number, host: string): Promise<string | undefined> {
  const server = createServer().listen(port, host);
  return once(server, "listening").then(
    async () => void (await once(server.close(), "close")),
    ({ code }: NodeJS.ErrnoException) => code,
  );
}

/** Returns the path of the packaged anvil, else of one on the PATH. */
export function anvilPath(): string {
  const packaged = join(REPOSITORY, "node_modules/@foundry-rs/anvil-linux-amd64/bin/anvil");
  return existsSync(packaged) ? packaged : "anvil";
}

export function anvilInstalled(): boolean {
  return spawnSync(anvilPath(), ["--version"]).status === 0;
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
  const answer = (await response.json()) as { result?: Result; error?: { message: string } };
  if (answer.error !== undefined) throw new Error(`${method}: ${answer.error.message}`);
  return answer.result as Result;
}

async function untilReady(url: string, child: ChildProcess, output: () => string): Promise<void> {
  const deadline = performance.now() + START_TIMEOUT_MS;
  while (performance.now() < deadline) {
    if (child.exitCode !== null || child.signalCode !== null) throw new Error(`the node ended: ${output()}`);
    try {
      await nodeRpc(url, "eth_chainId");
      return;
    } catch {
      await delay(20);
    }
  }
  child.kill("SIGKILL");
  throw new Error(`the node did not answer within ${START_TIMEOUT_MS} ms: ${output()}`);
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
    env: { ...process.env, ...environment },
    stdio: ["ignore", "ignore", "pipe"],
  });
  let errors = "";
  child.stderr?.on("data", (data: Buffer) => (errors = (errors + data.toString()).slice(-4_000)));
  child.on("error", (error) => (errors += error.message));
  endWithParent(child, cleanUp);

  const url = `http://127.0.0.1:${port}`;
  await untilReady(url, child, () => errors);
  // Otherwise its callers see only closed connections.
  child.once("close", (code, signal) => {
    if (!child.killed && signal !== "SIGINT") {
      process.stderr.write(`the node at ${url} ended with ${signal ?? `code ${code}`}: ${errors}\n`);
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

/** @param attempts Another process may take the free port before anvil listens. */
export async function startAnvil(options: AnvilOptions, attempts = 3): Promise<LocalNode> {
  const port = await freePort();
  const args = ["--silent", "--port", `${port}`, "--chain-id", `${options.chainId}`];
  args.push("--hardfork", options.hardfork ?? "prague");
  if (options.blockTime !== undefined) args.push("--block-time", `${options.blockTime}`);
  if (options.slotsInAnEpoch !== undefined) args.push("--slots-in-an-epoch", `${options.slotsInAnEpoch}`);
  // By default old states go to the user's home folder, where a killed anvil leaves them.
  const states = mkdtempSync(join(tmpdir(), "anvil-"));
  const cleanUp = (): void => rmSync(states, { recursive: true, force: true, maxRetries: 3 });
  // Twice as many, because a reader's head may lag.
  const files = Math.min(2 * (options.keptStates ?? Infinity), MOST_STATE_FILES);
  args.push("--cache-path", states, "--max-persisted-states", `${files}`, ...(options.args ?? []));
  return start(anvilPath(), args, port, options.chainId, {}, cleanUp).catch((error: Error) =>
    attempts > 1 && /address already in use/i.test(error.message)
      ? startAnvil(options, attempts - 1)
      : Promise.reject(error),
  );
}

/**
 * Runs an action while anvil mines no block: a block mined during `anvil_reorg` would lose its state.
 * @param blockTime Whole seconds between the blocks afterwards.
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

/**
 * Starts `hardhat node`, in about two seconds. Its `finalized` equals `latest`. Its log stays on, unread: without it the
 * node aborts at an `evm_mine` of an empty block, if the last one was empty too and a timed block had a transaction.
 */
export async function startHardhatNode(options: NodeOptions & { readonly baseFee?: number }): Promise<LocalNode> {
  const port = await freePort();
  const cli = join(dirname(require.resolve("hardhat/package.json")), "internal/cli/cli.js");
  const config = join(REPOSITORY, "devnet/nodes/hardhatNode.config.cjs");
  return start(
    process.execPath,
    [cli, "--config", config, "node", "--hostname", "127.0.0.1", "--port", `${port}`],
    port,
    options.chainId,
    {
      NODE_CHAIN_ID: `${options.chainId}`,
      NODE_HARDFORK: options.hardfork ?? "prague",
      NODE_BLOCK_MS: options.blockTime === undefined ? "" : `${Math.round(options.blockTime * 1000)}`,
      NODE_BASE_FEE: `${options.baseFee ?? ""}`,
      HARDHAT_DISABLE_TELEMETRY_PROMPT: "true",
      // Overrides the parent's network.
      HARDHAT_NETWORK: "hardhat",
      HARDHAT_CONFIG: config,
    },
  );
}
