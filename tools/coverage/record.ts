import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { format, resolveConfig } from "prettier";
import { documented, type CoverageSnapshot } from "./snapshot";

const SNAPSHOT = resolve(__dirname, "../snapshots/coverage.json");
const DOCUMENT = resolve(__dirname, "../../docs/COVERAGE.md");

/** Reads the stored results of the last coverage run. */
export const readRecord = (): CoverageSnapshot => JSON.parse(readFileSync(SNAPSHOT, "utf8")) as CoverageSnapshot;

/** Writes coverage results to `tools/snapshots/coverage.json` and to the tables in `docs/COVERAGE.md`. */
export async function writeRecord(snapshot: CoverageSnapshot): Promise<void> {
  writeFileSync(SNAPSHOT, `${JSON.stringify(snapshot, undefined, 2)}\n`);
  const document = documented(readFileSync(DOCUMENT, "utf8"), snapshot);
  writeFileSync(DOCUMENT, await format(document, { ...(await resolveConfig(DOCUMENT)), parser: "markdown" }));
}
