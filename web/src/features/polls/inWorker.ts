import type { RingWork } from "./ringWork";

/**
 * Runs one computation in a dedicated Web Worker. The worker is terminated afterwards, which also discards its copy of
 * the secret.
 */
function inWorker<Result>(...job: readonly [name: keyof RingWork, ...args: unknown[]]): Promise<Result> {
  const worker = new Worker(new URL("./ring.worker.ts", import.meta.url), { type: "module" });
  return new Promise<Result>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<Result>) => resolve(data);
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.postMessage(job);
  }).finally(() => worker.terminate());
}

export const IN_WORKER: RingWork = {
  key: (...args) => inWorker("key", ...args),
  ballot: (...args) => inWorker("ballot", ...args),
};
