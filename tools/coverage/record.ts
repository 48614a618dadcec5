import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import type { CoverageSnapshot } from "./snapshot";

const SNAPSHOT = resolve(__dirname, "../snapshots/coverage.json");

/** Reads the stored results of the last coverage run. */
export const readRecord = (): CoverageSnapshot => JSON.parse(readFileSync(SNAPSHOT, "utf8")) as CoverageSnapshot;

/** Stores coverage results in `tools/snapshots/coverage.json`. */
export function writeRecord(snapshot: CoverageSnapshot): void {
  writeFileSync(SNAPSHOT, `${JSON.stringify(snapshot, undefined, 2)}\n`);
}
