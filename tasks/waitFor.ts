import { setTimeout as delay } from "node:timers/promises";
import { announceWait } from "../sdk/announceWait";
import { printError } from "../sdk/terminal";
import type { CommonArgs } from "./taskParams";

const POLL_MS = 500;

/**
 * Returns the result of `work`, and says on standard error what the task is waiting for if that takes more than a few
 * seconds. `what` completes the sentence "Waiting for".
 */
export type WaitFor = <Result>(what: string, work: Promise<Result>) => Promise<Result>;

/**
 * Returns the {@link WaitFor} of a task, which prints nothing if `--quiet` is set.
 * @param progress Returns the share of its blocks that a running search of the logs has read.
 */
export function waitForOf({ quiet }: Pick<CommonArgs, "quiet">, progress?: () => number | undefined): WaitFor {
  const say = (line: string): void => {
    const share = progress?.();
    printError(share === undefined ? line : `${line} ${Math.floor(100 * share)}% of the blocks have been searched.`);
  };
  return (what, work) => (quiet === true ? work : announceWait(what, work, say));
}

/** Calls `read` until its result is not false, and returns that result. Returns false after `seconds`. */
export async function poll<Value>(read: () => Promise<Value | false>, seconds: number): Promise<Value | false> {
  const end = performance.now() + 1_000 * seconds;
  for (;;) {
    const value = await read();
    if (value !== false || performance.now() >= end) return value;
    await delay(POLL_MS);
  }
}
