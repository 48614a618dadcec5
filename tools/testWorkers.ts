import { availableParallelism, totalmem } from "node:os";

/** V8 flags for processes that run many tests, which load large libraries and produce much short-lived garbage. */
export const TEST_V8_FLAGS = [
  // Trade memory for fewer garbage collections.
  "--min-semi-space-size=64",
  "--max-semi-space-size=64",
  "--initial-old-space-size=512",
  "--no-memory-reducer",
  // By default, the heap could grow to four times the size of its live objects.
  "--heap-growing-percent=50",
  // Keep compiled functions between test files.
  "--no-flush-bytecode",
  // `hardhat/traceRelease.ts` starts collections itself.
  "--expose-gc",
] as const;

/** Settings of the memory allocator of Hardhat's chain, for processes that run many tests. */
export const TEST_ENVIRONMENT = {
  // By default, freed memory returns to the operating system after 10 ms, and must be zeroed again for the next call.
  MIMALLOC_PURGE_DELAY: "100",
  // Large blocks would stay ten times as long.
  MIMALLOC_ARENA_PURGE_MULT: "1",
  // Requests run on changing threads. Without a limit, each of them would keep the memory of its largest request.
  MIMALLOC_TARGET_SEGMENTS_PER_THREAD: "2",
} as const;

/** The time after which a test of `npm test` counts as hanging. The slowest of them needs a few CPU seconds. */
export const TIMEOUT_MS = 100_000;
/** The same limit for end-to-end tests, tests at their full size, and tests of instrumented contracts. */
export const LONG_TIMEOUT_MS = 600_000;

/** The memory to reserve for a worker: 2 GB for itself, and 1 GB for the chains and databases that it starts. */
const BYTES_PER_WORKER = 3 * 2 ** 30;

/** Returns the memory of this machine, or the limit of this container if that is lower. */
function memoryLimit(): number {
  return Math.min(totalmem(), process.constrainedMemory() || Infinity);
}

/**
 * Returns the number of test files to run at a time. There is one more worker than cores, because one of them is often
 * waiting for another process, but only as many as fit into the memory. Mocha needs two to use workers at all.
 */
export function workerCount(cores = availableParallelism(), memoryBytes = memoryLimit()): number {
  const fitting = Math.floor(memoryBytes / BYTES_PER_WORKER);
  return Math.max(2, Math.min(cores + 1, fitting));
}
