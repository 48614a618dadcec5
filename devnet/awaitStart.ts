import type { Clock } from "../runtime/ports";
import { systemClock } from "../runtime/systemClock";

/** A start is considered stuck once its state has not changed for this long. Even a very busy machine is faster. */
const STUCK_MS = 600_000;
const REMINDER_MS = 15_000;
const POLL_MS = 100;

/** A part of the local network has failed to start. The message gives the cause, so no stack trace is printed. */
export class StartError extends Error {}

interface StartOptions {
  /** Prints what is still missing, every 15 seconds. */
  readonly say?: (line: string) => void;
  readonly pollMs?: number;
  readonly clock?: Pick<Clock, "monotonic" | "sleep">;
}

/**
 * Waits for a part of the local network to start, for as long as it makes progress.
 * @param missing Describes what is still missing, or returns undefined once nothing is. A new description counts as
 * progress, unless only its numbers have changed. It throws if the part has failed.
 * @throws `StartError` after ten minutes without progress.
 */
export async function awaitStart(
  what: string,
  missing: () => Promise<string | undefined>,
  { say, pollMs = POLL_MS, clock = systemClock }: StartOptions = {},
): Promise<void> {
  const { signal } = new AbortController();
  const seen = new Set<string>();
  let progressAt = clock.monotonic();
  let remindedAt = progressAt;
  for (let state = await missing(); state !== undefined; state = await missing()) {
    const now = clock.monotonic();
    const wording = state.replaceAll(/\d+/g, "");
    if (!seen.has(wording)) progressAt = now;
    seen.add(wording);
    if (now - progressAt >= STUCK_MS) {
      throw new StartError(`Gave up on ${what} after ${STUCK_MS / 60_000} minutes without progress: ${state}`);
    }
    if (now - remindedAt >= REMINDER_MS) {
      remindedAt = now;
      say?.(`Still waiting for ${what}: ${state}`);
    }
    await clock.sleep(pollMs, signal);
  }
}
