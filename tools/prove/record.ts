import { runRecord, type Run } from "../runRecord";
import { DEPTH, type Fuzzing } from "./campaigns";
import type { Suite } from "./suites";

/** The number of runs per campaign, unless an option changes it. */
export const FULL_RUNS = 256;

export interface SuiteResult extends Pick<Suite, "name" | "method" | "properties"> {
  readonly passed: boolean;
}

/** The result of checking one property against one planted bug. */
export interface PlantResult {
  readonly suite: string;
  readonly property: string;
  /** The location of the bug, as in `Plant`. */
  readonly at: string;
  /** True if the property detected the bug. */
  readonly passed: boolean;
}

export interface ProveRun<Result> extends Run, Fuzzing {
  /** The number of actions in a run. */
  readonly depth: number;
  readonly results: readonly Result[];
}

export const PROOFS_RECORD = runRecord<ProveRun<SuiteResult>>("proofs", ["seed"]);
export const PLANTED_RECORD = runRecord<ProveRun<PlantResult>>("planted", ["seed"]);

/** Returns true if a run includes every suite at its full size. Only such a run is recorded. */
export function isCompleteRun(selected: readonly Suite[], all: readonly Suite[], { runs }: Fuzzing): boolean {
  return runs === FULL_RUNS && all.every((suite) => selected.includes(suite));
}

/** Combines the results of a run, which passes if all of them do. */
export function proveRunOf<Result extends Run>(results: readonly Result[], { seed, runs }: Fuzzing): ProveRun<Result> {
  return { passed: results.every(({ passed }) => passed), seed, runs, depth: DEPTH, results };
}
