import { setTimeout as delay } from "node:timers/promises";
import type { RelayerProcess } from "../../devnet/relayerProcess";

const POLL_MS = 500;
/** Delay before a restart, as in service managers. */
const RESTART_MS = 2_000;

/** Restarts processes that end, and records unexpected ends. */
export class Supervisor {
  /** Names of the processes that ended unexpectedly. */
  readonly deaths: string[] = [];
  /** Processes being killed or started. */
  private readonly busy = new Set<string>();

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
      this.deaths.push(process.name);
      await delay(RESTART_MS, undefined, { signal });
      await this.start(process);
    });
  }
}
