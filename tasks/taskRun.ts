import { setTimeout as delay } from "node:timers/promises";
import type { Provider, TransactionRequest } from "ethers";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { isRejectedCall, lostEndpoint, nodeErrorOf } from "../sdk/chain/rpcErrors";
import { TaskError } from "./taskError";

/** What one run of a task has used and paid for so far. */
export interface TaskRun {
  /** The transactions that have succeeded, oldest first. */
  readonly mined: { readonly what: string; readonly hash: string }[];
  /** The nonce of each sender's last transaction that was included in a block, even if it reverted. */
  readonly lastNonces: Map<string, number>;
  /** The lowercase addresses of the contracts that the run has called or relies on. */
  readonly used: Set<string>;
  /** Describes a contract of another release that the run has used, if there is one. The session sets it. */
  explainFailure?: () => Promise<string | undefined>;
  /** How to continue after an error. Set it once running the same command again would pay a second time. */
  resume?: string;
}

/** Hardhat gives each run of a task its own runtime environment object. */
const runs = new WeakMap<HardhatRuntimeEnvironment, TaskRun>();

const newRun = (): TaskRun => ({ mined: [], lastNonces: new Map(), used: new Set() });

/** Returns the run that uses this environment. Outside a task, it returns an empty run that nothing else sees. */
export const runOf = (hre: HardhatRuntimeEnvironment): TaskRun => runs.get(hre) ?? newRun();

/**
 * Runs a task's action. If it fails after a transaction has succeeded, the error lists those transactions, because a
 * failed command otherwise looks as if it had paid nothing.
 */
export async function trackRun<Result>(hre: HardhatRuntimeEnvironment, action: () => Promise<Result>): Promise<Result> {
  const run = newRun();
  runs.set(hre, run);
  try {
    return await action();
  } catch (cause) {
    const error = await withRelease(run, cause);
    if (run.mined.length === 0) throw error;
    const lines = [
      nodeErrorOf(error).message,
      "These transactions succeeded before this error:",
      ...run.mined.map(({ what, hash }) => `  ${what}: ${hash}`),
      run.resume ?? "If they did what you wanted, do not run this command again, because it could pay a second time.",
    ];
    throw new TaskError(lines.join("\n"), error);
  } finally {
    runs.delete(hre);
  }
}

/** Adds to an error that a contract belongs to another release, whose responses this one may fail to decode. */
async function withRelease({ explainFailure }: TaskRun, error: unknown): Promise<unknown> {
  const cause = error instanceof TaskError ? error.cause : error;
  if (cause === undefined || lostEndpoint(cause) !== undefined) return error;
  const mismatch = await explainFailure?.();
  const { message } = nodeErrorOf(error);
  if (mismatch === undefined || message.includes(mismatch)) return error;
  return new TaskError(`${mismatch}\nThis may have caused the following error.\n${message}`, error);
}

const READS: ReadonlySet<string | symbol> = new Set<keyof Provider>([
  "call",
  "getBalance",
  "getBlock",
  "getBlockNumber",
  "getCode",
  "getFeeData",
  "getTransactionCount",
]);
/** The pauses between the attempts of a read, in milliseconds. */
const PAUSES_MS = [50, 200, 750, 2_000];

/**
 * Returns the network's provider, which records the contracts that the run calls. Once a transaction of the run has
 * succeeded, it repeats a failed read for a few seconds, so that a passing RPC error does not fail a task that has
 * already paid.
 */
export function persistentProvider(hre: HardhatRuntimeEnvironment): Provider {
  return new Proxy(hre.ethers.provider, {
    get(provider, key): unknown {
      const member = Reflect.get(provider, key);
      if (typeof member !== "function") return member;
      const method = member.bind(provider);
      if (!READS.has(key)) return method;
      return (...args: unknown[]): unknown => {
        const { used, mined } = runOf(hre);
        const to = key === "call" ? (args[0] as TransactionRequest).to : undefined;
        if (typeof to === "string") used.add(to.toLowerCase());
        return mined.length === 0 ? method(...args) : repeating(() => method(...args));
      };
    },
  });
}

async function repeating(read: () => Promise<unknown>): Promise<unknown> {
  for (const pauseMs of PAUSES_MS) {
    try {
      return await read();
    } catch (error) {
      if (isRejectedCall(error)) throw error;
      await delay(pauseMs);
    }
  }
  return read();
}
