import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { RelayerProcess } from "../../devnet/relayerProcess";

/** An unexpected end of a process. */
export interface Death {
  readonly name: string;
  /** Code of its last error; undefined if it logged none. */
  readonly code: string | undefined;
}

const POLL_MS = 500;
/** Delay before a restart, as in service managers. */
const RESTART_MS = 2_000;

/** Restarts processes that end, and records unexpected ends. */
export class Supervisor {
  readonly deaths: Death[] = [];
  /** Processes being killed or started. */
  private readonly busy = new Set<string>();
  private readonly fatals = new Map<string, number>();

  constructor(readonly processes: readonly RelayerProcess[]) {}

  /** Runs an action on a process unless it is busy; returns false if it is. */
  async alone(name: string, action: (process: RelayerProcess) => Promise<void>): Promise<boolean> {
    const process = this.processes.find((one) => one.name === name);
    if (process === undefined || this.busy.has(name)) return false;
    this.busy.add(name);
    try {
      await action(process);
    } finally {
      this.busy.delete(name);
    }
    return true;
  }

  /** Starts a process; if it ends at once, that is recorded like any other end. */
  async start(process: RelayerProcess): Promise<void> {
    await process.start().catch(() => undefined);
  }

  async watch(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      for (const process of this.processes) {
        if (!process.isRunning() && !this.busy.has(process.name))
          void this.revive(process, signal).catch(() => undefined);
      }
      await delay(POLL_MS, undefined, { signal }).catch(() => undefined);
    }
  }

  /** Waits until all processes run; throws after `withinMs`. */
  async allRun(withinMs: number): Promise<void> {
    const deadline = performance.now() + withinMs;
    for (;;) {
      const missing = this.processes.filter(({ name, isRunning }) => !isRunning() || this.busy.has(name));
      if (missing.length === 0) return;
      if (performance.now() > deadline) throw new Error(`not running: ${missing.map(({ name }) => name).join(", ")}`);
      await delay(POLL_MS);
    }
  }

  private async revive(process: RelayerProcess, signal: AbortSignal): Promise<void> {
    await this.alone(process.name, async () => {
      const fatals = fatalsOf(process);
      const before = this.fatals.get(process.name) ?? 0;
      this.fatals.set(process.name, fatals.length);
      this.deaths.push({ name: process.name, code: fatals.length > before ? fatals.at(-1) : undefined });
      await delay(RESTART_MS, undefined, { signal });
      await this.start(process);
    });
  }
}

/** Returns the codes of a process's fatal errors, from its log. */
function fatalsOf({ directory }: RelayerProcess): readonly string[] {
  const log = join(directory, "relayer.log");
  if (!existsSync(log)) return [];
  const fatal = readFileSync(log, "utf8")
    .split("\n")
    .filter((line) => line.includes('"level":"fatal"'));
  return fatal.map(
    (line) => (JSON.parse(line) as { error?: { code?: string; type?: string } }).error?.code ?? "UNEXPECTED",
  );
}
