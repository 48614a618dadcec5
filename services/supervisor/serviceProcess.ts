import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import { backoffMs } from "../../sdk/backoff";

/**
 * Initial and maximum delay before a restart. The delay doubles each time the process exits within a minute of
 * starting.
 */
const RESTARTS = { firstMs: 1_000, maxMs: 30_000, isExact: true } as const;
const STABLE_MS = 60_000;
/**
 * Time that a process gets to shut down before it is killed. The supervisor's own shutdown timeout is one second
 * longer.
 */
const STOP_MS = 14_000;
const MAX_CHARACTERS = 500;

export interface ProcessDeps {
  readonly clock: Clock;
  readonly log: Log;
  /** Receives each line of the process's log, including the line break. */
  readonly write: (line: string) => void;
}

/**
 * A child process that is restarted whenever it exits. If the supervisor dies, the IPC channel closes, which makes the
 * child stop too.
 */
export class ServiceProcess {
  /** The process ID, or undefined while the process is not running. */
  pid: number | undefined;
  restarts = 0;
  /** Why the process last exited, including its own error message if it printed one. */
  lastEnd: string | undefined;
  private child: ChildProcess | undefined;
  private isFinishing = false;

  /** @param args Command-line arguments for Node.js. */
  constructor(
    private readonly name: string,
    private readonly args: readonly string[],
    private readonly deps: ProcessDeps,
  ) {}

  /** Keeps the process running until `signal` aborts, and resolves once it has exited. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, log } = this.deps;
    for (let retries = 0; !signal.aborted && !this.isFinishing; this.restarts++) {
      const began = clock.monotonic();
      this.lastEnd = await this.runOnce(signal);
      if (signal.aborted || this.isFinishing) return;
      if (clock.monotonic() - began >= STABLE_MS) retries = 0;
      const pauseMs = backoffMs(retries++, RESTARTS);
      log.error({ service: this.name, reason: this.lastEnd, restartInMs: pauseMs }, "service ended");
      await clock.sleep(pauseMs, signal).catch(() => undefined);
    }
  }

  /** Sends SIGTERM, and resolves once the process has exited. It gets as long as it needs, and is not restarted. */
  async finish(): Promise<void> {
    const { child } = this;
    this.isFinishing = true;
    if (child?.kill("SIGTERM")) await once(child, "close");
  }

  private async runOnce(signal: AbortSignal): Promise<string> {
    const { log, write } = this.deps;
    const child = spawn(process.execPath, this.args, { stdio: ["ignore", "pipe", "pipe", "ipc"] });
    this.child = child;
    this.pid = child.pid;
    let said = "";
    createInterface(child.stdout as NodeJS.ReadableStream).on("line", (line) => {
      write(`${line}\n`);
      if (line.startsWith('{"level":"fatal"')) said = /"message":"((?:[^"\\]|\\.)*)"/.exec(line)?.[1] ?? "";
    });
    createInterface(child.stderr as NodeJS.ReadableStream).on("line", (line) => {
      log.warn({ service: this.name, line }, "service wrote to stderr");
      said = `${said} ${line.trim()}`.trim().slice(0, MAX_CHARACTERS);
    });
    let killing: NodeJS.Timeout | undefined;
    const stop = (): void => {
      // Unlike SIGTERM, this signal does not let a service wait for its players.
      child.kill("SIGINT");
      killing = setTimeout(() => child.kill("SIGKILL"), STOP_MS);
    };
    signal.addEventListener("abort", stop, { once: true });
    const end = await once(child, "close").then(
      ([code, name]) => (code === null ? `was killed by ${name}` : `ended with code ${code}`),
      (error: Error) => `did not start: ${error.message}`,
    );
    signal.removeEventListener("abort", stop);
    clearTimeout(killing);
    this.child = undefined;
    this.pid = undefined;
    return said === "" ? end : `${end}: ${said}`;
  }
}
