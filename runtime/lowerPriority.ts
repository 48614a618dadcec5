import { existsSync, readdirSync } from "node:fs";
import { getPriority, setPriority } from "node:os";

/** With this niceness, a thread gets a third of the CPU time of a normal thread that competes with it. */
const NICENESS = 5;

/** Lowers the CPU priority of a process, unless it is that low already or the system forbids it. */
export function lowerPriority(pid = process.pid): void {
  // On Linux, each thread has its own priority, which new threads inherit.
  const threads = `/proc/${pid}/task`;
  const ids = existsSync(threads) ? readdirSync(threads).map(Number) : [pid];
  for (const id of ids) {
    try {
      setPriority(id, Math.max(NICENESS, getPriority(id)));
    } catch {
      // The thread has ended, or a sandbox denies the call. The process then runs at its present priority.
    }
  }
}
