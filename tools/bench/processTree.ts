import { readFileSync, readdirSync } from "node:fs";
import { availableParallelism, cpus } from "node:os";

/** Unit of CPU times in Linux's /proc. */
const TICKS_PER_SECOND = 100;
/** Above this share of a machine's cores, a delay is mostly time spent waiting for a core. */
const SATURATED_SHARE = 0.8;

/** Resources used by a process and all its descendants. */
export interface Usage {
  readonly processes: number;
  /** User and system time so far, including that of descendants that have exited. */
  readonly cpuSeconds: number;
  /** Proportional set size (PSS), which counts memory that several processes share only once. */
  readonly memoryMegabytes: number;
  /** Bytes sent to storage so far. Pipes and sockets do not count. */
  readonly writtenBytes: number;
}

/** Reads a file of a process. Returns an empty string if the process has exited in the meantime. */
function readProcFile(pid: number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, "utf8");
  } catch {
    return "";
  }
}

/** Returns the fields of `/proc/<pid>/stat` that follow the program's name, which may contain spaces. */
const statOf = (pid: number): number[] => readProcFile(pid, "stat").split(") ").at(-1)?.split(" ").map(Number) ?? [];

const fieldOf = (pid: number, file: string, name: string): number =>
  Number(new RegExp(`^${name}:\\s+(\\d+)`, "m").exec(readProcFile(pid, file))?.[1] ?? 0);

/** Returns the resident memory of one process in megabytes, or 0 if it has exited. Works on Linux only. */
export const residentMegabytes = (pid: number): number => fieldOf(pid, "status", "VmRSS") / 1_024;

/** Returns the CPU time of one process with all its threads, in milliseconds. Works on Linux only. */
export function cpuMillisOf(pid: number): number {
  const [user = 0, system = 0] = statOf(pid).slice(11, 13);
  return (1_000 * (user + system)) / TICKS_PER_SECOND;
}

/** Returns the time that all cores of this machine together have not been idle, in milliseconds. */
export function busyMillis(): number {
  return cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0);
}

/** Returns true if a machine was too busy for a latency that was measured on it to be published. */
export const isSaturated = (busyCores: number, cores = availableParallelism()): boolean =>
  busyCores > SATURATED_SHARE * cores;

/** Measures a process and its descendants. Works on Linux only. */
export function usageOf(root: number): Usage {
  const all = readdirSync("/proc").filter((name) => /^\d+$/.test(name));
  const parents = all.map((name) => ({ pid: Number(name), parent: statOf(Number(name))[1] }));
  const tree = [root];
  for (const member of tree) tree.push(...parents.filter(({ parent }) => parent === member).map(({ pid }) => pid));
  const sum = (measure: (pid: number) => number): number => tree.reduce((total, pid) => total + measure(pid), 0);
  // These four fields are utime, stime, cutime and cstime.
  const ticksOf = (pid: number): number =>
    statOf(pid)
      .slice(11, 15)
      .reduce((total, ticks) => total + ticks, 0);
  return {
    processes: tree.length,
    cpuSeconds: sum(ticksOf) / TICKS_PER_SECOND,
    memoryMegabytes: sum((pid) => fieldOf(pid, "smaps_rollup", "Pss")) / 1_024,
    writtenBytes: sum((pid) => fieldOf(pid, "io", "write_bytes")),
  };
}
