import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";

/** Pause before a restart. It doubles while the process ends again within a minute. */
const RESTART_MS = { first: 1_000, max: 30_000 } as const;
const STABLE_MS = 60_000;
/** Time for a shutdown; the supervisor's own has a second more. */
const STOP_MS = 14_000;
const MAX_CHARACTERS = 500;

export interface ProcessDeps {
  readonly clock: Clock;
  readonly log: Log;
  /** Takes each line of the process's log, with its end. */
  readonly write: (line: string) => void;
}

/** A child process that is started again whenever it ends. Its channel closes with this process, and that stops it. */
export class ServiceProcess {
  /** Undefined while it does not run. */
  pid: number | undefined;
  restarts = 0;
  /** Cause of its last end, in its own words. */
  lastEnd: string | undefined;

  /** @param args Arguments of Node. */
  constructor(
    private readonly name: string,
    private readonly args: readonly string[],
    private readonly deps: ProcessDeps,
  ) {}

  /** Keeps it running until `signal` aborts; resolves when it has ended. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, log } = this.deps;
    for (let pauseMs = 0; !signal.aborted; this.restarts++) {
      const began = clock.monotonic();
      this.lastEnd = await this.runOnce(signal);
      if (signal.aborted) return;
      const wasStable = clock.monotonic() - began >= STABLE_MS;
      pauseMs = Math.min(Math.max(wasStable ? 0 : 2 * pauseMs, RESTART_MS.first), RESTART_MS.max);
      log.error({ service: this.name, reason: this.lastEnd, restartInMs: pauseMs }, "service ended");
      await clock.sleep(pauseMs, signal).catch(() => undefined);
    }
  }

  private async runOnce(signal: AbortSignal): Promise<string> {
    const { log, write } = this.deps;
    const child = spawn(process.execPath, this.args, { stdio: ["ignore", "pipe", "pipe", "ipc"] });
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
      child.kill("SIGTERM");
      killing = setTimeout(() => child.kill("SIGKILL"), STOP_MS);
    };
    signal.addEventListener("abort", stop, { once: true });
    const end = await once(child, "close").then(
      ([code, name]) => (code === null ? `was killed by ${name}` : `ended with code ${code}`),
      (error: Error) => `did not start: ${error.message}`,
    );
    signal.removeEventListener("abort", stop);
    clearTimeout(killing);
    this.pid = undefined;
    return said === "" ? end : `${end}: ${said}`;
  }
}
