import type { LockPeriod } from "../../sdk/staking/cosStakingClient";
import { TaskError } from "../taskError";

const DAY = 86_400n;
const HOUR = 3_600n;

/** Finds the lock period that `--term` names: "90" or "90d" for days, "1h" for hours, or "open" for a flexible position. */
export function parseTerm(periods: readonly LockPeriod[], value: string): LockPeriod {
  const found = periods.find(
    ({ seconds }) => formatLockPeriod(seconds) === value || `${seconds / DAY}` === daysOf(value),
  );
  if (found !== undefined) return found;
  throw new TaskError(
    `--term ${value}: not one of ${periods.map(({ seconds }) => formatLockPeriod(seconds)).join(", ")}`,
  );
}

/** Formats a lock period as `--term` accepts it, such as `open`, `1h` or `90d`. */
export function formatLockPeriod(seconds: bigint): string {
  if (seconds === 0n) return "open";
  if (seconds % DAY === 0n) return `${seconds / DAY}d`;
  return seconds % HOUR === 0n ? `${seconds / HOUR}h` : `${seconds}s`;
}

/**
 * Returns `value` if it is a positive whole number, which is read as a number of days. Otherwise, returns undefined.
 */
function daysOf(value: string): string | undefined {
  return /^[1-9]\d*$/.test(value) ? value : undefined;
}
