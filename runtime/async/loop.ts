import { backoffMs } from "../../sdk/backoff";
import { isRetriable } from "../errors";
import type { Clock } from "../ports";

const BACKOFF_MS = 100;
const EARLY_MS = 5;

export interface RetryOptions {
  readonly clock: Clock;
  /** First backoff after a failure; doubles with each further one. Default: 100 ms. */
  readonly backoffMs?: number;
  readonly maxBackoffMs: number;
  readonly onError: (error: unknown, retryInMs: number) => void;
}

/**
 * Repeats `step` until `signal` aborts. A failed step is reported and retried after a backoff. An error ends the loop
 * only if `options.isFatal` returns true for it.
 */
export async function repeat(
  step: (signal: AbortSignal) => Promise<void>,
  options: RetryOptions & { readonly isFatal?: (error: unknown) => boolean },
  signal: AbortSignal,
): Promise<void> {
  let failures = 0;
  while (!signal.aborted) {
    try {
      await step(signal);
      failures = 0;
    } catch (error) {
      if (signal.aborted) return;
      if (options.isFatal?.(error) === true) throw error;
      const retryInMs = retryMs(failures, options);
      failures += 1;
      options.onError(error, retryInMs);
      await options.clock.sleep(retryInMs, signal).catch(() => undefined);
    }
  }
}

/**
 * Calls `ask` until it succeeds. Retriable errors are retried with backoff until `signal` aborts, and any other error
 * is rethrown.
 */
export async function insist<Result>(
  ask: () => Promise<Result>,
  options: RetryOptions,
  signal: AbortSignal,
): Promise<Result> {
  for (let failures = 0; ; failures++) {
    try {
      return await ask();
    } catch (error) {
      if (signal.aborted || !isRetriable(error)) throw error;
      const retryInMs = retryMs(failures, options);
      options.onError(error, retryInMs);
      await options.clock.sleep(retryInMs, signal).catch(() => undefined);
    }
  }
}

/**
 * Waits until the monotonic time is next a multiple of `intervalMs`, or until `signal` aborts. Loops that wait like this
 * wake a quiet process together, and waking up costs more CPU time than most of their steps.
 */
export async function untilTick(clock: Clock, intervalMs: number, signal: AbortSignal): Promise<void> {
  const leftMs = Math.ceil(intervalMs - (clock.monotonic() % intervalMs));
  // A timer may fire slightly early, which must not lead to a second step in the same tick.
  await clock.sleep(leftMs <= EARLY_MS ? intervalMs : leftMs, signal).catch(() => undefined);
}

const retryMs = (failures: number, options: RetryOptions): number =>
  backoffMs(failures, { firstMs: options.backoffMs ?? BACKOFF_MS, maxMs: options.maxBackoffMs });
