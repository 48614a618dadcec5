// These are read once, so that a test that mocks the timers does not affect a wait.
const { setTimeout, clearTimeout } = globalThis;

const DEFAULT_TIMEOUT_MS = 60_000;
/** A pause is this fraction of the time waited so far, so that short waits end promptly and long ones use little CPU. */
const PAUSE_FRACTION = 0.05;
const MAX_PAUSE_MS = 250;

/** The options for an end-to-end wait that depends on other processes or on blocks that are mined in real time. */
export const LONG_WAIT = { timeout: 240_000 } as const;

interface UntilOptions {
  /** The time limit in milliseconds. The default is one minute. */
  readonly timeout?: number;
  /** The shortest pause between two checks in milliseconds. Set it if a check is expensive, such as an HTTP request. */
  readonly minPause?: number;
  /** Returns text to add to the timeout's message, such as a process's output. */
  readonly details?: () => string;
}

type Truthy<Value> = Exclude<Value, false | 0 | 0n | "" | null | undefined>;

/**
 * Polls `check` and returns its first truthy value. An error that `check` throws ends the wait.
 * @param condition A clause that completes "Timed out waiting until …", such as "the batch is posted".
 * @throws If the time limit is reached, even while a call of `check` is pending.
 */
export async function until<Value>(
  condition: string,
  check: () => Value,
  { timeout = DEFAULT_TIMEOUT_MS, minPause = 0, details }: UntilOptions = {},
): Promise<Truthy<Awaited<Value>>> {
  const start = performance.now();
  let isExpired = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const expiry = new Promise<void>((resolve) => {
    timer = setTimeout(() => {
      isExpired = true;
      resolve();
    }, timeout);
  });
  try {
    while (true) {
      const value = await Promise.race([check(), expiry]);
      if (value) return value as Truthy<Awaited<Value>>;
      if (isExpired) break;
      const pauseMs = Math.min(PAUSE_FRACTION * (performance.now() - start), MAX_PAUSE_MS);
      await new Promise((resolve) => setTimeout(resolve, Math.max(Math.ceil(pauseMs), minPause)));
    }
  } finally {
    clearTimeout(timer);
  }
  const message = `Timed out waiting until ${condition}.`;
  throw new Error(details === undefined ? message : `${message}\n${details()}`);
}
