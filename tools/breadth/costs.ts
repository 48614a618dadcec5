import { spawnSync } from "node:child_process";
import { resolve } from "node:path";
import type { Cost } from "./row";

export const ROOT = resolve(__dirname, "../..");
export const HARDHAT = "node_modules/hardhat/internal/cli/bootstrap.js";

const SAMPLE_MS = 2;
/**
 * Makes a process write its CPU time and its status to its file descriptor 3 when it exits. The peak memory in its
 * resource usage would be at least that of its parent.
 */
const REPORT = `data:text/javascript,${encodeURIComponent(`
  import { readFileSync, writeSync } from "node:fs";
  import { isMainThread } from "node:worker_threads";
  const report = () => writeSync(3, JSON.stringify([process.cpuUsage(), readFileSync("/proc/self/status", "utf8")]));
  if (isMainThread) process.on("exit", report);`)}`;

const millisecondsOf = ({ user, system }: NodeJS.CpuUsage): number => (user + system) / 1_000;

/**
 * Measures work in this process, which also runs the fixture. Only the main thread's CPU time counts, because the
 * other threads would add the compilation and the garbage of earlier rows.
 */
export async function costOf(work: () => Promise<unknown>): Promise<Required<Omit<Cost, "requests" | "ratio">>> {
  const began = millisecondsOf(process.threadCpuUsage());
  const residentBefore = process.memoryUsage.rss();
  let last = began;
  let longest = 0;
  let peak = 0;
  const sample = (): void => {
    const now = millisecondsOf(process.threadCpuUsage());
    longest = Math.max(longest, now - last);
    last = now;
    peak = Math.max(peak, process.memoryUsage.rss() - residentBefore);
  };
  const timer = setInterval(sample, SAMPLE_MS);
  try {
    await work();
  } finally {
    clearInterval(timer);
  }
  sample();
  return { cpuMs: Math.round(last - began), peakMegabytes: Math.round(peak / 1e6), longestStepMs: Math.round(longest) };
}

/** Like {@link costOf}, for a client, which may block its own thread. */
export async function clientCostOf(
  counter: { readonly requests: number },
  work: () => Promise<unknown>,
): Promise<Cost> {
  const before = counter.requests;
  const { cpuMs, peakMegabytes } = await costOf(work);
  return { requests: counter.requests - before, cpuMs, peakMegabytes };
}

/** Runs Node.js in the repository's root, and returns its output. Throws unless it exits with `status`. */
export function runProgram(args: readonly string[], status = 0): { readonly cost: Cost; readonly output: string } {
  const ended = spawnSync(process.execPath, ["--max-old-space-size=1024", "--import", REPORT, ...args], {
    cwd: ROOT,
    encoding: "utf8",
    stdio: ["ignore", "pipe", "pipe", "pipe"],
  });
  const output = ended.stdout + ended.stderr;
  if (ended.status !== status) throw new Error(`It exited with ${ended.status ?? ended.signal}: ${output}`);
  const [usage, memory] = JSON.parse(ended.output[3] ?? "") as [NodeJS.CpuUsage, string];
  const peakBytes = 1_024 * Number(/VmHWM:\s*(\d+)/.exec(memory)?.[1]);
  return { cost: { cpuMs: Math.round(millisecondsOf(usage)), peakMegabytes: Math.round(peakBytes / 1e6) }, output };
}

export const ratioOf = (value: number, reference: number): number => Number((value / reference).toFixed(3));
