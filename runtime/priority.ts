import { existsSync, readdirSync } from "node:fs";
import { getPriority, setPriority } from "node:os";

/** With this niceness, a thread gets a third of the CPU time of a normal thread that competes with it. */
const LOW_NICENESS = 5;
/** With this niceness, a thread gets 28 times the CPU time of a normal thread that competes with it. */
const HIGH_NICENESS = -15;

/** Lowers the CPU priority of a process, unless it is that low already or the system forbids it. */
export function lowerPriority(pid = process.pid): void {
  changeNiceness(pid, (niceness) => Math.max(LOW_NICENESS, niceness));
}

/**
 * Raises the CPU priority of a process, unless it is that high already or the system forbids it. Linux allows it for
 * root, and for a process whose `RLIMIT_NICE` is at least 35.
 */
export function raisePriority(pid = process.pid): void {
  changeNiceness(pid, (niceness) => Math.min(HIGH_NICENESS, niceness));
}

function changeNiceness(pid: number, change: (niceness: number) => number): void {
  // On Linux, each thread has its own priority, which new threads inherit.
  const threads = `/proc/${pid}/task`;
  const ids = existsSync(threads) ? readdirSync(threads).map(Number) : [pid];
  for (const id of ids) {
    try {
      setPriority(id, change(getPriority(id)));
    } catch {
      // The thread has ended, or the system denies the call. The process then runs at its present priority.
    }
  }
}
