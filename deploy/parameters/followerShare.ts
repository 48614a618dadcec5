import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import * as z from "zod";
import { WORK_RATES, type WorkRates } from "../../protocol/layer2/batches/batchRateLimiter";
import { throwInvalid } from "../deploymentError";
import type { Report } from "./problems";

const RESULTS = resolve(__dirname, "../../tools/bench/results/layer2.json");
/**
 * The largest share of a follower's time that processing batches may take. It needs the other half to catch up after
 * downtime.
 */
const MAX_SHARE = 0.5;

/** The share that derived rates aim for. It leaves a tenth of `MAX_SHARE` for the variation between benchmark runs. */
const TARGET_SHARE = 0.45;
/** A derived `segmentMicros` is a multiple of this. */
const SEGMENT_STEP_MICROS = 100;

const cost = z.number().positive();
const SEGMENTS = z.record(z.string(), z.object({ micros: cost, work: z.number().nonnegative() }));
const COSTS = z.object({
  followerBatchMs: cost,
  followerBlobMs: cost,
  worstSegments: SEGMENTS,
  rulesWorstGasPerSecond: cost,
});

type Segment = z.output<typeof SEGMENTS>[string];

/** Returns the ratio of a follower's time for a measured segment to the time that the segment is charged. */
export function segmentShare({ segmentMicros, gasPerMicro }: WorkRates, { micros, work }: Segment): number {
  return micros / (Number(segmentMicros) + work / Number(gasPerMicro));
}

/**
 * Compares a follower's measured processing time with the time that the batch rate limit charges for the same work.
 * Returns the ratio of the two for each kind of work, or undefined if a measurement is missing.
 * @param results The results of `npm run bench -- layer2`.
 */
export function followerShares(rates: WorkRates, results: unknown): Readonly<Record<string, number>> | undefined {
  const { data: costs } = COSTS.safeParse(results);
  if (costs === undefined) return undefined;
  return {
    batch: (1_000 * costs.followerBatchMs) / Number(rates.batchMicros),
    blob: (1_000 * costs.followerBlobMs) / Number(rates.blobMicros),
    segment: Math.max(...Object.values(costs.worstSegments).map((each) => segmentShare(rates, each))),
    rules: (1e6 * Number(rates.gasPerMicro)) / costs.rulesWorstGasPerSecond,
  };
}

/**
 * Derives the rates for segments and for work from a follower's measured worst cases, rounding to the safe
 * side. Returns undefined if a measurement is missing.
 *
 * The rates for batches and blobs are not derived, because they must also cover the latency of an RPC provider.
 * @param results The results of `npm run bench -- layer2`.
 */
export function derivedRates(results: unknown): { segmentMicros: number; gasPerMicro: number } | undefined {
  const { data: costs } = COSTS.safeParse(results);
  if (costs === undefined) return undefined;
  const segments = Object.values(costs.worstSegments);
  const emptyMicros = Math.max(0, ...segments.filter(({ work }) => work === 0).map(({ micros }) => micros));
  const steps = Math.max(1, Math.ceil(emptyMicros / TARGET_SHARE / SEGMENT_STEP_MICROS));
  const segmentMicros = steps * SEGMENT_STEP_MICROS;
  const workPerMicro = segments
    .filter(({ micros }) => micros / TARGET_SHARE > segmentMicros)
    .map(({ micros, work }) => work / (micros / TARGET_SHARE - segmentMicros));
  const gasPerMicro = Math.floor(Math.min((TARGET_SHARE * costs.rulesWorstGasPerSecond) / 1e6, ...workPerMicro));
  return { segmentMicros, gasPerMicro };
}

/**
 * Returns true if `after` records a smaller share than `before` for any kind of work. `requireFollowable` would then
 * accept rates that it rejects with `before`.
 */
export function allowsFasterRates(before: unknown, after: unknown): boolean {
  const earlier = followerShares(WORK_RATES, before) ?? {};
  const later = followerShares(WORK_RATES, after) ?? {};
  return Object.entries(later).some(([part, share]) => share < (earlier[part] ?? 0));
}

/** Reads the committed results of `npm run bench -- layer2`. */
export function savedBenchmarks(): unknown {
  return JSON.parse(readFileSync(RESULTS, "utf8"));
}

/**
 * Reports rates that would let batches use more than `MAX_SHARE` of a follower's time, because a batch poster could
 * then outrun the followers. This uses saved benchmark results and does not measure anything itself.
 */
export function requireFollowable(
  rates: WorkRates,
  results: unknown = savedBenchmarks(),
  report: Report = throwInvalid,
): void {
  const shares = followerShares(rates, results);
  if (shares === undefined) {
    report("rates", "cannot be checked, because the saved results of the layer2 benchmark are incomplete.");
    return;
  }
  for (const [part, share] of Object.entries(shares)) {
    if (share <= MAX_SHARE) continue;
    report(
      `rates.${part}`,
      `would let batches use ${share.toPrecision(3)} of a follower's time, according to ` +
        `tools/bench/results/layer2.json. The limit is ${MAX_SHARE}. ` +
        `${part === "batch" || part === "blob" ? "Raise this rate in" : "Copy the benchmark's derivedRates to"} ` +
        "WORK_RATES in protocol/layer2/batches/batchRateLimiter.ts.",
    );
  }
}
