/** The number of ticks that were at most `boundMs` late, as in a Prometheus histogram. */
export interface Bucket {
  readonly boundMs: number;
  readonly ticks: number;
}

/** Reads the histogram of tick lateness from a referee's metrics. The last bucket counts all ticks. */
export function latenessIn(metrics: string): readonly Bucket[] {
  const lines = metrics.matchAll(/^live_tick_lateness_seconds_bucket\{.*?le="([^"]+)".*\} (\S+)$/gm);
  return Array.from(lines, ([, seconds, ticks]) => ({
    boundMs: seconds === "+Inf" ? Infinity : 1_000 * Number(seconds),
    ticks: Number(ticks),
  }));
}

/**
 * Returns a percentile of the lateness of the ticks between two readings, in milliseconds. Like Prometheus, it
 * interpolates within a bucket, so only a comparison with a bucket's bound is exact.
 * @throws If no tick was measured.
 */
export function lateMsAt(percent: number, before: readonly Bucket[], after: readonly Bucket[]): number {
  const buckets = after.map(({ boundMs, ticks }, at) => ({ boundMs, ticks: ticks - (before[at]?.ticks ?? 0) }));
  const rank = ((buckets.at(-1)?.ticks ?? 0) * percent) / 100;
  const index = buckets.findIndex(({ ticks }) => ticks >= rank);
  const upper = buckets[index];
  if (upper === undefined || rank === 0) throw new Error("the referee's metrics have no new ticks");
  const lower = buckets[index - 1] ?? { boundMs: 0, ticks: 0 };
  if (upper.boundMs === Infinity) return lower.boundMs;
  return lower.boundMs + ((upper.boundMs - lower.boundMs) * (rank - lower.ticks)) / (upper.ticks - lower.ticks);
}
