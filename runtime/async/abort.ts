/**
 * Returns a controller that aborts with `signal` until `unlink` is called. Use it for one request within a long life.
 * A signal from `AbortSignal.any` stays in memory for as long as it has a listener, unless it has aborted.
 */
export function linkAbort(signal: AbortSignal): { readonly controller: AbortController; readonly unlink: () => void } {
  const controller = new AbortController();
  const abort = (): void => controller.abort(signal.reason);
  if (signal.aborted) abort();
  signal.addEventListener("abort", abort, { once: true });
  return { controller, unlink: () => signal.removeEventListener("abort", abort) };
}

/** Reason of a signal that was aborted by a timeout. */
export class TimedOut extends Error {
  constructor(milliseconds: number) {
    super(`timed out after ${milliseconds} ms without a response`);
    this.name = "TimedOut";
  }
}

/**
 * Runs `step` with a timeout.
 * @throws `TimedOut` if the step fails after the timeout has aborted its signal.
 */
export async function within<Result>(
  milliseconds: number,
  signal: AbortSignal,
  step: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const { controller, unlink } = linkAbort(signal);
  const timeout = setTimeout(() => controller.abort(new TimedOut(milliseconds)), milliseconds);
  try {
    return await step(controller.signal);
  } catch (error) {
    throw controller.signal.aborted ? controller.signal.reason : error;
  } finally {
    clearTimeout(timeout);
    unlink();
  }
}

/** Resolves like `result`, or rejects with the signal's reason as soon as it aborts. */
export async function orAborted<Result>(result: Promise<Result>, signal: AbortSignal): Promise<Result> {
  // Handles a later rejection: after an abort there is no other listener, and an unhandled rejection ends the process.
  result.catch(() => undefined);
  signal.throwIfAborted();
  const aborted = Promise.withResolvers<never>();
  const abort = (): void => aborted.reject(signal.reason);
  signal.addEventListener("abort", abort, { once: true });
  try {
    return await Promise.race([result, aborted.promise]);
  } finally {
    signal.removeEventListener("abort", abort);
  }
}
