import type { StorageUse } from "./storageUse";

const MAX_GROWTH = 1.1;

/**
 * Returns the peak of each resource in each third of a run, and its growth. Growth is the peak of the last third divided
 * by the peak of the middle third, so data that is never deleted approaches 1.5.
 * @param samples One sample for each round. Their number must be a multiple of three.
 */
export function summarize(samples: readonly StorageUse[]) {
  const third = samples.length / 3;
  const peaks = (kind: keyof StorageUse) =>
    [0, 1, 2].map((part) => Math.max(...samples.slice(part * third, (part + 1) * third).map((use) => use[kind])));
  const growth = ([, middle = NaN, last = NaN]: readonly number[]): number => Number((last / middle).toFixed(3));
  return {
    databaseGrowth: growth(peaks("database")),
    memoryGrowth: growth(peaks("memory")),
    heapGrowth: growth(peaks("heap")),
    databasePeakKilobytes: peaks("database").map((bytes) => Math.round(bytes / 1e3)),
    memoryPeakMegabytes: peaks("memory").map((bytes) => Math.round(bytes / 1e6)),
    heapPeakKilobytes: peaks("heap").map((bytes) => Math.round(bytes / 1e3)),
  };
}

/** Returns a message for each growth figure that exceeds the limit or could not be measured. */
export function growthExcesses(processes: Readonly<Record<string, ReturnType<typeof summarize>>>): string[] {
  return Object.entries(processes).flatMap(([name, summary]) =>
    (["databaseGrowth", "memoryGrowth", "heapGrowth"] as const)
      .filter((figure) => !(summary[figure] <= MAX_GROWTH))
      .map((figure) => `${name}.${figure} is ${summary[figure]}, but must be at most ${MAX_GROWTH}`),
  );
}
