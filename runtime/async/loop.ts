import { isRetriable } from "../errors";
import type { Clock } from "../ports";

const BACKOFF_MS = 100;

export interface RetryOptions {
  readonly clock: Clock;
  /** First backoff after a failure; doubles with each further one. Default: 100 ms. */
  readonly backoffMs?: number;
  readonly maxBackoffMs: number;
  readonly onError: (error: unknown, retryInMs: number) => void;
}

/**
 * Repeats `step` until `signal` aborts. A failed step is reported and retried after a backoff, so a loop never ends by
 * an error, except by one that `isFatal`.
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
      const retryInMs = backoffMs(failures, options);
      failures += 1;
      options.onError(error, retryInMs);
      await options.clock.sleep(retryInMs, signal).catch(() => undefined);
    }
  }
}

/** Calls `ask` until it succeeds. Retries retriable errors until `signal` aborts; rejects with any other one. */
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
      const retryInMs = backoffMs(failures, options);
      options.onError(error, retryInMs);
      await options.clock.sleep(retryInMs, signal).catch(() => undefined);
    }
  }
}

function backoffMs(failures: number, { backoffMs: first = BACKOFF_MS, maxBackoffMs }: RetryOptions): number {
  return Math.min(first * 2 ** Math.min(failures, 20), maxBackoffMs);
}
