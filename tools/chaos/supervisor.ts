import { setTimeout as delay } from "node:timers/promises";
import type { RelayerProcess } from "../../devnet/relayerProcess";

const POLL_MS = 500;
/** Delay before a process is restarted, similar to the delay that a service manager applies. */
const RESTART_MS = 2_000;

/** Restarts processes that have exited, and records every unexpected exit. */
export class Supervisor {
  /** Names of the processes that exited unexpectedly. */
  readonly deaths: string[] = [];
  /** Names of the processes that are currently being killed or started. */
  private readonly busy = new Set<string>();

  constructor(readonly processes: readonly RelayerProcess[]) {}

  /**
   * Runs an action with exclusive access to a process. Returns false without running it if the process is unknown or
   * busy with another action.
   */
  alone(name: string, action: (process: RelayerProcess) => Promise<void>): Promise<boolean> {
    return this.together([name], ([process]) => action(process as RelayerProcess));
  }

  /** Does the same as `alone` for several processes. It takes either all of them or none. */
  async together(
    names: readonly string[],
    action: (processes: readonly RelayerProcess[]) => Promise<void>,
  ): Promise<boolean> {
    const free = this.processes.filter(({ name }) => names.includes(name) && !this.busy.has(name));
    if (free.length < names.length) return false;
    for (const name of names) this.busy.add(name);
    try {
      await action(free);
    } finally {
      for (const name of names) this.busy.delete(name);
    }
    return true;
  }

  /** Kills a process. If it has already exited, that is recorded, because `watch` does not check busy processes. */
  async kill(process: RelayerProcess): Promise<void> {
    if (process.isRunning()) await process.kill();
    else this.deaths.push(process.name);
  }

  /**
   * Starts a process and prints any startup error. If the process exits immediately, `watch` records that like any other
   * exit.
   */
  async start(process: RelayerProcess): Promise<void> {
    await process.start().catch((error: Error) => console.error(error.message));
  }

  async watch(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      for (const process of this.processes) {
        if (!process.isRunning() && !this.busy.has(process.name)) {
          void this.revive(process, signal).catch(() => undefined);
        }
      }
      await delay(POLL_MS, undefined, { signal }).catch(() => undefined);
    }
  }

  /**
   * Waits until all processes are running.
   * @throws If that takes longer than `withinMs`.
   */
  async allRun(withinMs: number): Promise<void> {
    const deadline = performance.now() + withinMs;
    for (;;) {
      const missing = this.processes.filter(({ name, isRunning }) => !isRunning() || this.busy.has(name));
      if (missing.length === 0) return;
      if (performance.now() > deadline) {
        throw new Error(
          `these processes are still not running after ${withinMs} ms: ` + missing.map(({ name }) => name).join(", "),
        );
      }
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
