import { readFileSync, readdirSync } from "node:fs";
import { join, parse } from "node:path";
import { benchmarkName } from "../bench/record";
import { measurements } from "../snapshots/gas";
import { cell, code, pageOf, table, type Pages } from "../docs/blocks";

const FOLDER = "tools/bench/results";

function resultsSection(root: string, file: string): readonly string[] {
  const { name } = parse(file);
  const rows = measurements(JSON.parse(readFileSync(join(root, FOLDER, file), "utf8"))).map(([path, value]) => [
    code(path),
    typeof value === "number" ? value.toLocaleString("en") : cell(String(value)),
  ]);
  return [
    `## ${name}`,
    `Measured by ${code(`npm run bench -- ${benchmarkName(name)}`)}.`,
    ...table(["Measurement", "Result"], rows),
  ];
}

/** Generates the page of the recorded benchmark results. */
export function resultPages(root: string): Pages {
  const files = readdirSync(join(root, FOLDER)).filter((file) => file !== "mutation.json");
  const benchmarks = pageOf([
    "# All benchmark results",
    "These are the results of the last recorded run of each benchmark. Gas figures are the same on every machine. " +
      "Times and rates depend on the machine, which the first section describes. The `layer2` section names a " +
      "machine for each of its parts. The programs in " +
      "[`tools/bench`](../../../tools/bench) define each measurement.",
    ...files.sort().flatMap((file) => resultsSection(root, file)),
  ]);
  return new Map([["results/benchmarks.md", benchmarks]]);
}
