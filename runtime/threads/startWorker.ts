import { Worker, type WorkerOptions } from "node:worker_threads";

/**
 * Starts a worker thread.
 *
 * @param script Absolute path from `require.resolve("./name")`. In the built programs, that is a JavaScript file listed
 * in `tools/build/bundle.ts`. Only unit tests and tools run the TypeScript source, which needs the `tsx` loader.
 */
export function startWorker(script: string, options: Omit<WorkerOptions, "execArgv"> = {}): Worker {
  const execArgv = script.endsWith(".ts") ? ["--require", require.resolve("tsx/cjs")] : [];
  return new Worker(script, { ...options, execArgv });
}
