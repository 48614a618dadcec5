import { spawn } from "node:child_process";
import { once } from "node:events";
import { createWriteStream, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { builtProgram, webAppForLocalhost } from "../tools/build/targets.cjs";
import { StartError, awaitStart } from "./awaitStart";
import { childEnvironment } from "./childEnvironment";
import { endWithParent } from "./endWithParent";

/** A process's folder and URL. */
export interface ProcessPlace {
  readonly name: string;
  readonly url: string;
  readonly directory: string;
  /** A module that each thread loads before the program. It can read the process's folder from `PROCESS_DIRECTORY`. */
  readonly preload?: string | undefined;
  /** Additional environment variables. */
  readonly env?: NodeJS.ProcessEnv;
  /** The folder of another release's built checkout, from which the process runs until it is restarted. */
  readonly firstRelease?: string | undefined;
}

/** A relayer process. */
export interface RelayerProcess {
  readonly name: string;
  readonly url: string;
  /** Path of its configuration file. */
  readonly config: string;
  /** Restarts the process after `stop` or `kill`. Resolves once its health check succeeds. */
  start(): Promise<void>;
  /** Stops the process gracefully, and kills it if it has not exited after ten seconds. */
  stop(): Promise<void>;
  /** Kills the process immediately, as a power failure would. */
  kill(): Promise<void>;
  /** Sends the process a signal. This has no effect if it is not running, and is not supported on Windows. */
  signal(name: NodeJS.Signals): void;
  isRunning(): boolean;
  /** The folder that contains the process's log. */
  readonly directory: string;
}

const COMMANDS = { relayer: ["run"], site: ["run", "--yes"] } as const;
const STOP_TIMEOUT_MS = 10_000;
const REPOSITORY = resolve(__dirname, "..");
/**
 * A command that runs Node.js in the container image, with this machine's network and the repository's `.data` folder.
 * If it is set, the programs in the image run instead of the local build. `.github/workflows/image.yml` uses this.
 */
const CONTAINER_NODE = process.env.CONTAINER_NODE?.trim().split(/\s+/);

async function commandOf(program: keyof typeof COMMANDS, release: string | undefined): Promise<readonly string[]> {
  const bundle = `dist/bin/${program}.js`;
  if (CONTAINER_NODE !== undefined) return [...CONTAINER_NODE, bundle];
  const script = release === undefined ? await builtProgram(program) : join(release, bundle);
  return [process.execPath, "--require", join(__dirname, "exitWithParent.cjs"), script];
}

/**
 * Starts the built relayer or site as a child process. Its configuration and log are written to the process's folder.
 */
export async function startRelayerProcess(
  yaml: string,
  operator: ProcessPlace,
  program: keyof typeof COMMANDS = "relayer",
  command: readonly string[] = COMMANDS[program],
): Promise<RelayerProcess> {
  const { name, url, directory } = operator;
  if (program === "site") await webAppForLocalhost();
  const config = join(directory, `${program}.yaml`);
  // An RPC URL may contain an API key.
  writeFileSync(config, yaml, { mode: 0o600 });
  let running: Running | undefined;
  const died = (): void => {
    running = undefined;
  };
  const end = async (signal: NodeJS.Signals): Promise<void> => {
    const ending = running;
    running = undefined;
    await ending?.end(signal);
  };
  const startFrom = async (release?: string): Promise<void> => {
    running ??= await run(operator, [...(await commandOf(program, release)), ...command, "--config", config], died);
  };
  const relayer: RelayerProcess = {
    name,
    url,
    config,
    start: () => startFrom(),
    // After SIGTERM, a site would wait for its real-time matches.
    stop: () => end(program === "site" ? "SIGINT" : "SIGTERM"),
    // A container's client cannot forward SIGKILL, so the program would keep running.
    kill: () => end(CONTAINER_NODE === undefined ? "SIGKILL" : "SIGTERM"),
    signal: (wanted) => running?.signal(wanted),
    directory,
    isRunning: () => running !== undefined,
  };
  await startFrom(operator.firstRelease);
  return relayer;
}

interface Running {
  end(signal: NodeJS.Signals): Promise<void>;
  signal(name: NodeJS.Signals): void;
}

async function run(
  { name, url, directory, preload, env }: ProcessPlace,
  [executable = "", ...args]: readonly string[],
  died: () => void,
): Promise<Running> {
  const logPath = join(directory, "relayer.log");
  // Worker threads also load the modules in `NODE_OPTIONS`. Overriding it drops any options inherited from Hardhat.
  const loader = preload?.endsWith(".ts") === true ? "--require tsx/cjs " : "";
  const NODE_OPTIONS = preload === undefined ? "" : `${loader}--require ${JSON.stringify(preload)}`;
  const child = spawn(executable, args, {
    cwd: REPOSITORY,
    env: childEnvironment({ ...env, NODE_OPTIONS, PROCESS_DIRECTORY: directory }),
    stdio: ["ignore", "pipe", "pipe"],
  });
  const log = createWriteStream(logPath, { flags: "a" });
  child.stdout.pipe(log, { end: false });
  child.stderr.pipe(log, { end: false });
  endWithParent(child);
  const ended = (): boolean => child.exitCode !== null || child.signalCode !== null;

  const missing = async (): Promise<string | undefined> => {
    if (ended()) throw new StartError(`${name} did not start: ${readFileSync(logPath, "utf8").slice(-2_000)}`);
    const health = await fetch(`${url}/health`).catch(() => undefined);
    return health?.ok === true ? undefined : `it does not respond. See its log in ${logPath}`;
  };
  await awaitStart(name, missing).catch((error: unknown) => {
    child.kill("SIGKILL");
    throw error;
  });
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
        // Resume the process, because it cannot handle the signal while it is paused.
        if (process.platform !== "win32") child.kill("SIGCONT");
        const kill = setTimeout(() => child.kill("SIGKILL"), STOP_TIMEOUT_MS);
        await exited;
        clearTimeout(kill);
      }
      log.end();
    },
  };
}
