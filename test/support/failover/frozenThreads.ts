import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { isMainThread } from "node:worker_threads";

// A relayer process loads this module in every thread. A worker thread then hangs for as long as the process's folder
// has a file with the name of the thread's script and the suffix `.frozen`, such as `signatureThread.js.frozen`.

const CHECK_MS = 100;

function hangWhileFrozen(): void {
  const marker = join(process.env.PROCESS_DIRECTORY ?? "", `${basename(process.argv[1] ?? "")}.frozen`);
  while (existsSync(marker)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, CHECK_MS);
}

if (!isMainThread) setInterval(hangWhileFrozen, CHECK_MS).unref();
