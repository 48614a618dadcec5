import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { join, resolve } from "node:path";
import { endWithParent } from "../../../devnet/endWithParent";
import { until } from "../../../devnet/site/passTime";

const EXIT_WITH_PARENT = resolve(__dirname, "../../../devnet/exitWithParent.cjs");
const START_TIMEOUT_MS = 300_000;

export interface ProcessOptions {
  readonly name: string;
  /** The working folder, which also receives the log. */
  readonly directory: string;
  readonly args: readonly string[];
  /** The environment, of which only `PATH` is inherited. */
  readonly env?: NodeJS.ProcessEnv;
  readonly isReady: () => Promise<boolean>;
}

/** A Node.js process whose requests and resources are counted. */
export interface MeasuredProcess {
  readonly name: string;
  readonly pid: number;
  /** Throws if the process has ended, because its figures would then be too low. */
  requireRunning(): void;
  stop(): Promise<void>;
}

/** Starts a process, and waits until it is ready. */
export async function startProcess({ name, directory, args, env, isReady }: ProcessOptions): Promise<MeasuredProcess> {
  const logPath = join(directory, "relayer.log");
  const log = openSync(logPath, "a");
  const child = spawn(process.execPath, ["--require", EXIT_WITH_PARENT, ...args], {
    cwd: directory,
    env: { PATH: process.env.PATH, ...env },
    stdio: ["ignore", log, log],
  });
  closeSync(log);
  endWithParent(child);
  const exited = once(child, "exit");
  const requireRunning = (): void => {
    if (child.exitCode !== null || child.signalCode !== null) throw new Error(`${name} has ended. See ${logPath}`);
  };
  const hasStarted = (): Promise<boolean> => {
    requireRunning();
    return isReady();
  };
  await until(`the start of ${name}`, hasStarted, START_TIMEOUT_MS);
  return {
    name,
    pid: child.pid as number,
    requireRunning,
    async stop() {
      child.kill("SIGKILL");
      await exited;
    },
  };
}
