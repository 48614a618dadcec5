const { renameSync, rmSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { setInterval } = require("node:timers");
const { setFlagsFromString } = require("node:v8");
const { runInNewContext } = require("node:vm");
const { threadId } = require("node:worker_threads");

// Every thread of a measured process loads this module first. Without regular collections, resident memory mostly shows
// how long V8 has postponed the next one, which can hide a leak or look like one. After each collection, the thread
// writes the number of bytes that it still holds to `thread-<ID>.heap` in the process's folder.
//
// This file is JavaScript, because the memory of a TypeScript loader would make any growth look smaller.

const EVERY_MS = 4_000;

/** @param {number} thread */
const reportOf = (thread) => join(/** @type {string} */ (process.env.PROCESS_DIRECTORY), `thread-${thread}.heap`);

setFlagsFromString("--expose-gc");
const collect = runInNewContext("gc");

function collectAndReport() {
  collect();
  // `external` includes buffers and WebAssembly memory.
  const { heapUsed, external } = process.memoryUsage();
  const report = reportOf(threadId);
  writeFileSync(`${report}.tmp`, `${heapUsed + external}`);
  renameSync(`${report}.tmp`, report);
}

setInterval(collectAndReport, EVERY_MS).unref();
process.on("worker", (worker) => {
  const report = reportOf(worker.threadId);
  worker.once("exit", () => rmSync(report, { force: true }));
});
