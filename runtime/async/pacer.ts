import type { Clock } from "../ports";

/**
 * Returns a function that books the next action, and returns the milliseconds to wait before it. After a quiet period,
 * `burst` actions need not wait. Further ones are `intervalMs` apart.
 */
export function pacer(
  { intervalMs, burst }: { readonly intervalMs: number; readonly burst: number },
  clock: Pick<Clock, "monotonic">,
): () => number {
  let bookedAt = -Infinity;
  return () => {
    const now = clock.monotonic();
    bookedAt = Math.max(bookedAt + intervalMs, now - (burst - 1) * intervalMs);
    return Math.max(0, bookedAt - now);
  };
}
