import { setMaxListeners } from "node:events";

/** Returns a controller that aborts with `signal` until `unlink` is called. */
export function linkAbort(signal: AbortSignal): { readonly controller: AbortController; readonly unlink: () => void } {
  const controller = new AbortController();
  const abort = (): void => controller.abort(signal.reason);
  if (signal.aborted) abort();
  // Many callers share one signal and each removes its listener, so a high listener count is not a leak.
  setMaxListeners(0, signal, controller.signal);
  signal.addEventListener("abort", abort, { once: true });
  return { controller, unlink: () => signal.removeEventListener("abort", abort) };
}

const joined = new WeakMap<AbortSignal, WeakMap<AbortSignal, AbortSignal>>();

/**
 * Returns a signal that aborts as soon as either signal does, with the same reason. A pair always gives the same
 * signal, so a loop may call this in every round. Once one of the two has aborted, the other retains nothing. For a
 * signal that may be dropped without aborting, such as that of a request, use `linkAbort` instead.
 *
 * `AbortSignal.any` is not a substitute, because in Node.js 20 each call adds an entry to its sources that is never
 * removed.
 */
export function eitherSignal(first: AbortSignal, second: AbortSignal): AbortSignal {
  if (first.aborted || first === second) return first;
  if (second.aborted) return second;
  const pairs = joined.get(first) ?? new WeakMap<AbortSignal, AbortSignal>();
  const known = pairs.get(second);
  if (known !== undefined) return known;
  const controller = new AbortController();
  const abort = (): void => {
    first.removeEventListener("abort", abort);
    second.removeEventListener("abort", abort);
    controller.abort(first.aborted ? first.reason : second.reason);
  };
  setMaxListeners(0, first, second, controller.signal);
  first.addEventListener("abort", abort);
  second.addEventListener("abort", abort);
  joined.set(first, pairs.set(second, controller.signal));
  return controller.signal;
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
 *
 * Combining `AbortSignal.any` with `AbortSignal.timeout` is not a substitute, because the timeout signal may be garbage
 * collected before it fires.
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
  setMaxListeners(0, signal);
  let abort: () => void = () => undefined;
  const aborted = new Promise<never>((_, reject) => {
    abort = () => reject(signal.reason);
    signal.addEventListener("abort", abort, { once: true });
  });
  try {
    return await Promise.race([result, aborted]);
  } finally {
    signal.removeEventListener("abort", abort);
  }
}
