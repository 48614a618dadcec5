import { RelayerError, failureCode } from "../errors";
import type { Log } from "./log";
import type { Metrics } from "../metrics/metrics";

/** Maps each kind of event to a log level and message. The compiler requires an entry for every kind. */
export type LogLines<Kind extends string> = Readonly<
  Record<Kind, readonly [level: "debug" | "info" | "warn" | "error", message: string]>
>;

/**
 * Counts and logs the failure of a component that will be retried. Errors that require operator action are logged at
 * the `error` level, and others at `warn`.
 */
export function observeFailure(
  { log, metrics }: { readonly log: Log; readonly metrics: Metrics },
  part: string,
  event: { readonly kind: "failed"; readonly error: unknown },
): void {
  metrics.rejections.inc({ part, code: failureCode(event.error) });
  const alert = event.error instanceof RelayerError && event.error.alert;
  log[alert ? "error" : "warn"](event, "part failed, retrying");
}
