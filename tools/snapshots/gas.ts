import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { COMMANDS, runNode } from "../commands";
import { differences, settled, type Measurements } from "./differences";

/** The gas benchmarks, by the file that each writes. */
const BENCHES = {
  "tools/bench/results/crosschain-gas.json": COMMANDS.bench.gas,
  "tools/bench/results/economy-gas.json": COMMANDS.bench.economy,
  "tools/bench/results/game-gas.json": COMMANDS.bench.game,
  "tools/bench/results/layer2.json": [...COMMANDS.bench.layer2, "contract"],
} as const;

/** Flattens figures to paths such as `deliver.7.32.100`. */
function measurements(value: unknown, path = ""): readonly (readonly [string, unknown])[] {
  if (typeof value !== "object" || value === null) return [[path, value]];
  return Object.entries(value).flatMap(([key, inner]) => measurements(inner, path === "" ? key : `${path}.${key}`));
}

/** Runs all gas benchmarks at once and prints the differences; with `check` their files stay unchanged. True if there is none. */
export async function snapshotGas(check: boolean): Promise<boolean> {
  console.log("measuring gas");
  const runs = Object.entries(BENCHES).map(async ([results, program]) => {
    const file = resolve(__dirname, "../..", results);
    const text = (): string => (existsSync(file) ? readFileSync(file, "utf8") : "{}");
    const read = (): Measurements => Object.fromEntries(measurements(JSON.parse(text())));
    const [before, was] = [text(), read()];
    const status = await runNode(program, "ignore");
    const changed = differences(was, settled(was, read()));
    // Restores the file also after a failed benchmark.
    if (check) writeFileSync(file, before);
    for (const line of changed.length > 0 || status !== 0 ? changed : ["as before"]) console.log(`${results}: ${line}`);
    return { results, status, changed };
  });
  const ended = await Promise.all(runs);
  const failed = ended.find(({ status }) => status !== 0);
  if (failed !== undefined) throw new Error(`the benchmark of ${failed.results} ended with ${failed.status}`);
  return ended.every(({ changed }) => changed.length === 0);
}
