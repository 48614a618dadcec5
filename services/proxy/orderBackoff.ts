import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import * as z from "zod";
import { describeError } from "../../runtime/errors";
import { backoffMs } from "../../sdk/backoff";

/** Pause after the first failure. Let's Encrypt allows five failed validations per hour. */
export const FIRST_PAUSE_MS = 15 * 60_000;
/** Let's Encrypt pauses a name after 1,152 consecutive failures, but forgives one each day. */
const MAX_PAUSE_MS = 86_400_000;

const failuresSchema = z.object({ count: z.int().positive(), lastAt: z.number() });
type Failures = z.infer<typeof failuresSchema>;

const retryTime = ({ count, lastAt }: Failures): number =>
  lastAt + backoffMs(count - 1, { firstMs: FIRST_PAUSE_MS, maxMs: MAX_PAUSE_MS, isExact: true });

/** Returns undefined if the file is missing or damaged. */
function readFailures(path: string): Failures | undefined {
  try {
    return failuresSchema.parse(JSON.parse(readFileSync(path, "utf8")));
  } catch {
    return undefined;
  }
}

/**
 * Runs `order` unless the pause after its last failure is still running. The pause doubles with each failure in a row.
 * @param path The file that records the failures, so that a restart does not end the pause.
 * @param now Unix milliseconds.
 * @throws An error with the reason and the time of the next attempt, if `order` fails.
 */
export async function withOrderBackoff(path: string, now: number, order: () => Promise<void>): Promise<void> {
  const before = readFailures(path);
  // A failure in the future means that the clock was wrong, which must not delay a renewal for longer than the pause.
  if (before !== undefined && before.lastAt <= now && now < retryTime(before)) return;
  // Record the failure in advance, so that a proxy that is killed during each order backs off too.
  const failures: Failures = { count: (before?.count ?? 0) + 1, lastAt: now };
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  writeFileSync(path, JSON.stringify(failures), { flush: true });
  await order().catch((cause: unknown) => {
    const next = new Date(retryTime(failures)).toISOString();
    const advice = `The next attempt is due at ${next}. Once you have fixed the cause, delete ${path} to retry sooner.`;
    throw new Error(`${advice} ${describeError(cause)}`, { cause });
  });
  rmSync(path, { force: true });
}
