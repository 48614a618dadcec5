import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { hashSources } from "./contractSources";

/** The result of a complete run of a long command. The documented test results are generated from these. */
export interface Run {
  readonly passed: boolean;
}

/** A stored run, with the hash of the contracts' sources that it ran on. */
export type Recorded<Result> = Result & { readonly sources: string };

export interface RunRecord<Result extends Run> {
  /** Returns the stored run, or undefined if there is none. */
  read(root: string): Recorded<Result> | undefined;
  /**
   * Call this before the command reads the contracts. It returns a function that stores the result of the run, and
   * returns a message that says whether it did.
   */
  start(root: string): (result: Result) => string;
}

/**
 * Declares the file in `tools/audit/records` that holds a command's last complete run.
 *
 * @param varying The fields that can differ between two passing runs on the same sources, such as a random seed. A run
 * that differs only in these keeps the stored one, so repeating a command leaves the working tree clean.
 */
export function runRecord<Result extends Run>(name: string, varying: readonly (keyof Result)[]): RunRecord<Result> {
  const path = `tools/audit/records/${name}.json`;
  const withoutVarying = (run: Recorded<Result>): string =>
    JSON.stringify(Object.entries(run).filter(([field]) => !varying.includes(field as keyof Result)));

  function read(root: string): Recorded<Result> | undefined {
    const file = join(root, path);
    return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Recorded<Result>) : undefined;
  }

  function save(root: string, run: Recorded<Result>): string {
    if (run.sources !== hashSources(root)) return "The run was not recorded, because the contracts changed during it.";
    const stored = read(root);
    if (run.passed && stored !== undefined && withoutVarying(stored) === withoutVarying(run)) {
      return `${path} already has a passing run on these contracts. To replace it, delete the file and run again.`;
    }
    const file = join(root, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${JSON.stringify(run, undefined, 2)}\n`);
    return `The run was recorded in ${path}. To update docs/benchmarks.md, run npm run snapshot -- audit.`;
  }

  return {
    read,
    start(root) {
      const sources = hashSources(root);
      return (result) => save(root, { sources, ...result });
    },
  };
}
