import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { COMMANDS, runNode } from "../commands";
import { differences, settled, type Measurements } from "./differences";

/** The commands that run the gas benchmarks, keyed by the results file that each one writes. */
const BENCHES = {
  "tools/bench/results/crosschain-gas.json": COMMANDS.bench.gas,
  "tools/bench/results/economy-gas.json": COMMANDS.bench.economy,
  "tools/bench/results/game-gas.json": COMMANDS.bench.game,
  "tools/bench/results/layer2.json": [...COMMANDS.bench.layer2, "contract"],
} as const;

/** Flattens nested measurements into pairs of path and value, with paths such as `deliver.7.32.100`. */
export function measurements(value: unknown, path = ""): readonly (readonly [string, unknown])[] {
  if (typeof value !== "object" || value === null) return [[path, value]];
  return Object.entries(value).flatMap(([key, inner]) => measurements(inner, path === "" ? key : `${path}.${key}`));
}

/**
 * Runs all gas benchmarks concurrently and prints how their results changed. With `check`, the results files are left
 * unchanged. Returns true if nothing changed.
 */
export async function snapshotGas(check: boolean): Promise<boolean> {
  console.log("measuring gas");
  const runs = Object.entries(BENCHES).map(async ([results, program]) => {
    const file = resolve(__dirname, "../..", results);
    const text = (): string => (existsSync(file) ? readFileSync(file, "utf8") : "{}");
    const read = (): Measurements => Object.fromEntries(measurements(JSON.parse(text())));
    const before = text();
    const was = read();
    const status = await runNode(program, "ignore");
    const changed = differences(was, settled(was, read()));
    // Restore the file even if the benchmark failed.
    if (check) writeFileSync(file, before);
    for (const line of changed.length > 0 || status !== 0 ? changed : ["as before"]) console.log(`${results}: ${line}`);
    return { results, status, changed };
  });
  const ended = await Promise.all(runs);
  const failed = ended.find(({ status }) => status !== 0);
  if (failed !== undefined) {
    throw new Error(`the gas benchmark for ${failed.results} failed with exit code ${failed.status}`);
  }
  return ended.every(({ changed }) => changed.length === 0);
}
