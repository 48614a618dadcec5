import { RelayerError, failureCode, isRetriable } from "../errors";
import { RateLimit } from "../http/rateLimit";
import { systemClock } from "../systemClock";
import type { Log } from "./log";
import type { Metrics } from "../metrics/metrics";

/** Maps each kind of event to a log level and message. The compiler requires an entry for every kind. */
export type LogLines<Kind extends string> = Readonly<
  Record<Kind, readonly [level: "debug" | "info" | "warn" | "error", message: string]>
>;

/** A retriable failure that keeps recurring is logged five times, and then once a minute. */
const REPEATS = { perSecond: 1 / 60, burst: 5 } as const;
const repeats = new WeakMap<Log, RateLimit>();

/**
 * Counts and logs the failure of a component that will be retried. Errors that require operator action are logged at
 * the `error` level, and others at `warn`. Frequent repeats of a retriable error are logged at `debug`, so that an
 * outage of an RPC endpoint does not flood the log.
 */
export function observeFailure(
  { log, metrics }: { readonly log: Log; readonly metrics: Metrics },
  part: string,
  event: { readonly kind: "failed"; readonly error: unknown; readonly part?: string },
): void {
  const code = failureCode(event.error);
  metrics.rejections.inc({ part, code });
  const alert = event.error instanceof RelayerError && event.error.alert;
  const limit = repeats.get(log) ?? new RateLimit(REPEATS.perSecond, REPEATS.burst, systemClock);
  repeats.set(log, limit);
  const isRepeat = isRetriable(event.error) && !limit.allows(`${part} ${event.part} ${code}`);
  log[alert ? "error" : isRepeat ? "debug" : "warn"](event, "part failed, retrying");
}
