import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { differences, settled, type Figures } from "./differences";

/**
 * Runs all gas benchmarks and prints the differences from `tools/bench/results`. With `CHECK=1` the files stay unchanged, and
 * a difference exits with 1.
 */
const REPOSITORY = resolve(__dirname, "../..");
const BENCHES = [
  { script: "gas", results: "crosschain-gas" },
  { script: "economy", results: "economy-gas" },
  { script: "game", results: "game-gas" },
  { script: "rollup", results: "rollup", environment: { SUBJECTS: "contract" } },
] as const;

/** Flattens figures to paths such as `deliver.7.32.100`. */
function figures(value: unknown, path = ""): readonly (readonly [string, unknown])[] {
  if (typeof value !== "object" || value === null) return [[path, value]];
  return Object.entries(value).flatMap(([key, inner]) => figures(inner, path === "" ? key : `${path}.${key}`));
}

function main(): void {
  const check = process.env.CHECK === "1";
  for (const bench of BENCHES) {
    const file = join(REPOSITORY, "tools/bench/results", `${bench.results}.json`);
    const before = existsSync(file) ? readFileSync(file, "utf8") : "{}";
    console.log(`measuring bench/${bench.script}.ts`);
    const environment = "environment" in bench ? bench.environment : {};
    const { status } = spawnSync(
      process.execPath,
      [require.resolve("hardhat/internal/cli/cli"), "run", "--no-compile", `bench/${bench.script}.ts`],
      { cwd: REPOSITORY, env: { ...process.env, ...environment }, stdio: ["ignore", "ignore", "inherit"] },
    );
    const after = existsSync(file) ? readFileSync(file, "utf8") : "{}";
    // Restores the file also after a failed benchmark.
    if (check) writeFileSync(file, before);
    if (status !== 0) throw new Error(`bench/${bench.script}.ts ended with ${status}`);
    const read = (text: string): Figures => Object.fromEntries(figures(JSON.parse(text)));
    const was = read(before);
    const changed = differences(was, settled(was, read(after)));
    for (const line of changed) console.log(`tools/bench/results/${bench.results}.json: ${line}`);
    if (check && changed.length > 0) process.exitCode = 1;
  }
  if (process.exitCode === 1) {
    console.error(
      "The gas differs from the recorded one. If that is intended, run npm run gas, and give the reason in the commit.",
    );
  }
}

main();
