import { DAY, HOUR } from "../../protocol/durations";
import { parseDuration } from "../../protocol/input/duration";
import { tryParse } from "../../protocol/input/inputError";
import { cleanText } from "../../protocol/input/text";
import type { LockPeriod } from "../../sdk/staking/cosStakingClient";
import { TaskError } from "../taskError";

/** Finds the lock period that `--term` names: "90" or "90d" for days, "1h" for hours, or "open" for a flexible position. */
export function parseTerm(periods: readonly LockPeriod[], value: string): LockPeriod {
  const wanted = cleanText(value).toLowerCase() === "open" ? 0n : tryParse(() => secondsOf(value));
  const found = periods.find(({ seconds }) => seconds === wanted);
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

/** A bare number is in days. A period of zero has no value, because a flexible position must be named. */
function secondsOf(value: string): bigint | undefined {
  const seconds = /[a-z]/i.test(value) ? parseDuration(value, "seconds") : DAY * parseDuration(value, "days");
  return seconds === 0n ? undefined : seconds;
}
