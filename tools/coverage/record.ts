import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import type { CoverageSnapshot } from "./snapshot";

const SNAPSHOT = resolve(__dirname, "../snapshots/coverage.json");

/** Content of `tools/snapshots/coverage.json`. */
export interface CoverageRecord extends CoverageSnapshot {
  /** The hash of the sources that were measured. It is absent if the results come from different sources. */
  readonly sources?: string;
}

/** Reads the stored results of the last coverage run. */
export const readRecord = (): CoverageRecord => JSON.parse(readFileSync(SNAPSHOT, "utf8")) as CoverageRecord;

/** Stores coverage results in `tools/snapshots/coverage.json`. */
export function writeRecord(record: CoverageRecord): void {
  writeFileSync(SNAPSHOT, `${JSON.stringify(record, undefined, 2)}\n`);
}

export interface CoverageRun {
  /** The hash of the sources when the run started. */
  readonly sources: string;
  /** True if the run measured every module. */
  readonly isComplete: boolean;
}

/**
 * Labels new results with the hash of the measured sources. After a run of only some modules, the results include those
 * of the last record, so they get the hash only if that record has the same one.
 */
export function withSources(
  snapshot: CoverageSnapshot,
  run: CoverageRun,
  last: Pick<CoverageRecord, "sources">,
): CoverageRecord {
  return run.isComplete || last.sources === run.sources ? { sources: run.sources, ...snapshot } : snapshot;
}
