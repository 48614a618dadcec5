import { spawn } from "node:child_process";
import { once } from "node:events";
import { createWriteStream, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { builtProgram, ensureBuilt } from "../tools/build/targets.cjs";
import { endWithParent } from "./endWithParent";

/** A process's folder and URL. */
export interface ProcessPlace {
  readonly name: string;
  readonly url: string;
  readonly directory: string;
  /** Module loaded before the program, in each thread; it finds the process's folder in PROCESS_DIRECTORY. */
  readonly preload?: string | undefined;
}

/** A relayer process. */
export interface RelayerProcess {
  readonly name: string;
  readonly url: string;
  /** Path of its configuration file. */
  readonly config: string;
  /** Starts it again after `stop` or `kill`; resolves when it answers. */
  start(): Promise<void>;
  /** Stops it gracefully, and kills it after ten seconds. */
  stop(): Promise<void>;
  /** Kills it at once, as a power loss would. */
  kill(): Promise<void>;
  /** Pauses or resumes it; without effect if it does not run. Windows does not support this. */
  signal(name: "SIGSTOP" | "SIGCONT"): void;
  isRunning(): boolean;
  /** Folder with its log. */
  readonly directory: string;
}

const COMMANDS = { relayer: ["run"], site: ["run", "--yes"] } as const;
const START_TIMEOUT_MS = 180_000;
const HEALTH_POLL_MS = 250;
const STOP_TIMEOUT_MS = 10_000;
const REPOSITORY = resolve(__dirname, "..");

/** Runs the built relayer or site; writes its configuration and log into the process's folder. */
export async function startRelayerProcess(
  yaml: string,
  operator: ProcessPlace,
  program: keyof typeof COMMANDS = "relayer",
  command: readonly string[] = COMMANDS[program],
): Promise<RelayerProcess> {
  const { name, url, directory } = operator;
  if (program === "site") await ensureBuilt("web");
  const config = join(directory, `${program}.yaml`);
  writeFileSync(config, yaml);
  let running: Running | undefined;
  const died = (): void => {
    running = undefined;
  };
  const end = async (signal: "SIGTERM" | "SIGKILL"): Promise<void> => {
    const ending = running;
    running = undefined;
    await ending?.end(signal);
  };
  const relayer: RelayerProcess = {
    name,
    url,
    config,
    start: async () => {
      running ??= await run(operator, [await builtProgram(program), ...command, "--config", config], died);
    },
    stop: () => end("SIGTERM"),
    kill: () => end("SIGKILL"),
    signal: (wanted) => running?.signal(wanted),
    directory,
    isRunning: () => running !== undefined,
  };
  await relayer.start();
  return relayer;
}

interface Running {
  end(signal: "SIGTERM" | "SIGKILL"): Promise<void>;
  signal(name: "SIGSTOP" | "SIGCONT"): void;
}

async function run(
  { name, url, directory, preload }: ProcessPlace,
  args: readonly string[],
  died: () => void,
): Promise<Running> {
  const logPath = join(directory, "relayer.log");
  // Threads load what this variable names, too. Setting it also hides that the parent runs inside Hardhat.
  const NODE_OPTIONS = preload === undefined ? "" : `--require tsx/cjs --require ${JSON.stringify(preload)}`;
  const child = spawn(process.execPath, args, {
    cwd: REPOSITORY,
    env: { ...process.env, NODE_OPTIONS, PROCESS_DIRECTORY: directory },
    stdio: ["ignore", "pipe", "pipe"],
  });
  const log = createWriteStream(logPath, { flags: "a" });
  child.stdout.pipe(log, { end: false });
  child.stderr.pipe(log, { end: false });
  endWithParent(child);
  const ended = (): boolean => child.exitCode !== null || child.signalCode !== null;

  const deadline = performance.now() + START_TIMEOUT_MS;
  for (;;) {
    if (ended()) throw new Error(`${name} did not start: ${readFileSync(logPath, "utf8").slice(-2_000)}`);
    if (performance.now() > deadline) {
      child.kill("SIGKILL");
      throw new Error(`${name} is not up after ${START_TIMEOUT_MS} ms: ${logPath}`);
    }
    const up = await fetch(`${url}/health`).then(
      ({ ok }) => ok,
      () => false,
    );
    if (up) break;
    await delay(HEALTH_POLL_MS);
  }
  const onDeath = (): void => {
    log.end();
    died();
  };
  child.once("exit", onDeath);

  return {
    signal: (wanted) => void child.kill(wanted),
    async end(signal) {
      child.removeListener("exit", onDeath);
      if (!ended()) {
        const exited = once(child, "exit");
        child.kill(signal);
        // A paused process handles no other signal.
        if (process.platform !== "win32") child.kill("SIGCONT");
        const kill = setTimeout(() => child.kill("SIGKILL"), STOP_TIMEOUT_MS);
        await exited;
        clearTimeout(kill);
      }
      log.end();
    },
  };
}
