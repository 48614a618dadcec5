import { existsSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { workerData } from "node:worker_threads";

// Loaded by each thread of a relayer. In layer 2's thread it obeys files in the process's folder.

/** Names of the files: the first two are orders, and the thread writes the third. */
export const FAULT = { block: "block-thread", crash: "crash-thread", blocked: "thread-is-blocked" } as const;
const POLL_MS = 50;

function obey(directory: string): void {
  const has = (name: string): boolean => existsSync(join(directory, name));
  if (has(FAULT.block)) {
    writeFileSync(join(directory, FAULT.blocked), "");
    while (has(FAULT.block)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, POLL_MS);
  }
  if (!has(FAULT.crash)) return;
  rmSync(join(directory, FAULT.crash));
  throw new Error("crashed by a test");
}

const { PROCESS_DIRECTORY } = process.env;
const isLayer2Thread = (workerData as { readonly rollup?: unknown } | null)?.rollup !== undefined;
if (isLayer2Thread && PROCESS_DIRECTORY !== undefined) setInterval(() => obey(PROCESS_DIRECTORY), POLL_MS);
