import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import * as z from "zod";
import type { WorkRates } from "../../protocol/layer2/batches/batchRateLimiter";
import { DeploymentError } from "../deploymentError";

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
const COSTS = z.object({
  followerBatchMs: cost,
  followerBlobMs: cost,
  followerSegmentMs: cost,
  rulesWorstGasPerSecond: cost,
});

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
    segment: (1_000 * costs.followerSegmentMs) / Number(rates.segmentMicros),
    rules: (1e6 * Number(rates.gasPerMicro)) / costs.rulesWorstGasPerSecond,
  };
}

/**
 * Derives the rates for segments and for calls to rules from a follower's measured worst cases, rounding to the safe
 * side. Returns undefined if a measurement is missing.
 *
 * The rates for batches and blobs are not derived, because they must also cover the latency of an RPC provider.
 * @param results The results of `npm run bench -- layer2`.
 */
export function derivedRates(results: unknown): { segmentMicros: number; gasPerMicro: number } | undefined {
  const { data: costs } = COSTS.safeParse(results);
  if (costs === undefined) return undefined;
  const steps = Math.ceil((1_000 * costs.followerSegmentMs) / TARGET_SHARE / SEGMENT_STEP_MICROS);
  const gasPerMicro = Math.floor((TARGET_SHARE * costs.rulesWorstGasPerSecond) / 1e6);
  return { segmentMicros: steps * SEGMENT_STEP_MICROS, gasPerMicro };
}

/**
 * Throws if the rates would let batches use more than `MAX_SHARE` of a follower's time, because a batch poster could
 * then outrun the followers. This uses saved benchmark results and does not measure anything itself.
 */
export function requireFollowable(
  rates: WorkRates,
  results: unknown = JSON.parse(readFileSync(RESULTS, "utf8")),
): void {
  const shares = followerShares(rates, results);
  if (shares === undefined) {
    throw new DeploymentError("cannot be checked without follower benchmarks. Run npm run bench -- layer2 first.", {
      key: "rates",
    });
  }
  for (const [part, share] of Object.entries(shares)) {
    if (share <= MAX_SHARE) continue;
    throw new DeploymentError(
      `would let batches use ${share.toPrecision(3)} of a follower's time, according to ` +
        `tools/bench/results/layer2.json. The limit is ${MAX_SHARE}. ` +
        `${part === "rules" ? "Lower gasPerMicro" : "Raise this rate"} in deploy/parameters/layer2.ts.`,
      { key: `rates.${part}` },
    );
  }
}
