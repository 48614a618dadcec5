import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The benchmarks whose results file has another name than their command. */
const BENCHMARK_NAMES: Readonly<Record<string, string>> = {
  "crosschain-gas": "gas",
  "crosschain-relay": "relay",
  "economy-gas": "economy",
  "game-gas": "game",
};

/** Returns the argument of `npm run bench` that writes a results file. */
export const benchmarkName = (file: string): string => BENCHMARK_NAMES[file] ?? file;

const fileOf = (name: string): string => join(__dirname, "results", `${name}.json`);

/** Writes a benchmark's measurements to `results/<name>.json`. */
export function record(name: string, measurements: object): void {
  writeFileSync(fileOf(name), `${JSON.stringify(measurements, null, 2)}\n`);
}

export function recorded(name: string): Record<string, unknown> {
  return JSON.parse(readFileSync(fileOf(name), "utf8")) as Record<string, unknown>;
}

/** Runs the parts of a benchmark in sequence, prints each measurement, and returns them all. */
export async function measureParts(parts: readonly (() => Promise<object>)[]): Promise<object> {
  const measurements: Record<string, unknown> = {};
  for (const part of parts) {
    for (const [key, value] of Object.entries(await part())) {
      measurements[key] = value;
      console.log(`${key}: ${JSON.stringify(value)}`);
    }
  }
  return measurements;
}
