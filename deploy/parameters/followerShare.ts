import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import * as z from "zod";
import type { WorkRates } from "../../protocol/layer2/batches/batchRateLimiter";
import { DeploymentError } from "../deploymentError";

const RESULTS = resolve(__dirname, "../../tools/bench/results/layer2.json");
/** A follower needs the other half of its time to catch up after a pause. */
const MAX_SHARE = 0.5;

const cost = z.number().positive();
const COSTS = z.object({
  followerBatchMs: cost,
  followerBlobMs: cost,
  followerSegmentMs: cost,
  rulesWorstGasPerSecond: cost,
});

/**
 * Time that a follower needs, divided by the time that is charged for it, by part; undefined unless all are measured.
 * @param results Results of `npm run bench -- layer2`.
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

/** Refuses rates at which a poster could outrun the follower whose costs are recorded. It measures nothing. */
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
