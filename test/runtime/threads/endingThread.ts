import { isMainThread } from "node:worker_threads";
import { serveJobs } from "../../../runtime/threads/jobProgram";

/** A worker thread's program that can be made to fail, and to end. */
const jobs = {
  double: (number: number): number => 2 * number,
  fail: (): never => {
    throw new RangeError("as it was asked to");
  },
  end: (): void => process.exit(1),
  /** Ends the thread the first time, and counts how often it was called. */
  endOnce: (calls: Int32Array<SharedArrayBuffer>): void => {
    if (Atomics.add(calls, 0, 1) === 0) process.exit(1);
  },
};

export type EndingJobs = typeof jobs;

if (!isMainThread) serveJobs(jobs);
