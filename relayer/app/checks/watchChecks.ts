import { untilTick } from "../../../runtime/async/loop";
import type { Log } from "../../../runtime/log/log";
import type { CheckMetrics } from "../../../runtime/metrics/checkMetrics";
import type { Clock } from "../../../runtime/ports";
import { runCheck, type Problem, type StateCheck } from "./stateCheck";

const INTERVAL_MS = 60_000;
const EXPENSIVE_INTERVAL_MS = 300_000;
/** Interval at which a problem that persists is logged again. */
const REMINDER_MS = 3_600_000;

interface WatchDeps {
  readonly metrics: CheckMetrics;
  readonly log: Log;
  readonly clock: Clock;
}

/**
 * Repeats each check until `signal` aborts, and reports its problems in the log and in the `relayer_problem` metric.
 * Each check has its own loop, so a slow chain or peer does not delay the others.
 */
export async function watchChecks(checks: readonly StateCheck[], deps: WatchDeps, signal: AbortSignal): Promise<void> {
  await Promise.all(checks.map((check) => watch(check, deps, signal)));
}

async function watch(check: StateCheck, { metrics, log, clock }: WatchDeps, signal: AbortSignal): Promise<void> {
  /** The current problems, each with the time at which it was last logged. */
  const current = new Map<Problem["name"], number>();
  const about = (problem: Problem["name"]) => ({ problem, check: check.name, ...check.labels });
  while (!signal.aborted) {
    const { summary, problems, record } = await runCheck(check, signal);
    if (signal.aborted) return;
    try {
      await record?.(metrics);
    } catch (error) {
      log.warn({ check: check.name, ...check.labels, error }, "check result not saved");
    }
    for (const { name, message } of problems) {
      metrics.problem.set(about(name), 1);
      if (clock.monotonic() < (current.get(name) ?? -Infinity) + REMINDER_MS) continue;
      current.set(name, clock.monotonic());
      log.warn({ ...about(name), alert: true, summary, detail: message }, "problem needs the operator");
    }
    // A failed reading does not show that a problem has ended, so an RPC outage must not resolve its alert.
    const found = problems.map(({ name }) => name);
    const ended = found.includes("StateUnknown") ? [] : [...current.keys()].filter((name) => !found.includes(name));
    for (const name of ended) {
      current.delete(name);
      metrics.problem.remove(about(name));
      log.info(about(name), "problem resolved");
    }
    await untilTick(clock, check.isExpensive === true ? EXPENSIVE_INTERVAL_MS : INTERVAL_MS, signal);
  }
}
