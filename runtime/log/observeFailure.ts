import { RelayerError, failureCode } from "../errors";
import type { Log } from "./log";
import type { Metrics } from "../metrics/metrics";

/** Log lines by kind of event: the compiler requires one for each kind. */
export type LogLines<Kind extends string> = Readonly<
  Record<Kind, readonly [level: "debug" | "info" | "warn" | "error", message: string]>
>;

/** Counts and logs the failure of a part that is retried; an error that needs the operator is logged at level error. */
export function observeFailure(
  { log, metrics }: { readonly log: Log; readonly metrics: Metrics },
  part: string,
  event: { readonly kind: "failed"; readonly error: unknown },
): void {
  metrics.rejections.inc({ part, code: failureCode(event.error) });
  const alert = event.error instanceof RelayerError && event.error.alert;
  log[alert ? "error" : "warn"](event, "part failed, retrying");
}
