import { createHash } from "node:crypto";
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { moduleOf } from "../modules";
import { handMadeOf } from "./byHand";
import { mutantsOf, type Mutant } from "./operators";
import { TARGETS } from "./targets";

const ROOT = resolve(__dirname, "../..");
const RECORD = join(ROOT, "tools/bench/results/mutation.json");

/**
 * Mutation testing results for one source file. Mutants are tried in order, so an incomplete run covers only the first
 * ones.
 */
export interface Results {
  /** Hash of all the file's mutants. The stored results are discarded when it changes. */
  readonly digest: string;
  readonly killed: number;
  readonly equivalent: number;
  /** Number of mutants that do not compile. */
  readonly stillborn: number;
  /** Indices of the surviving mutants in the file's list of mutants. */
  readonly survivors: readonly number[];
}

/** Paths under `contracts/` of all mutated sources. */
export const SOURCES: readonly string[] = [...new Set(TARGETS.flatMap(({ sources }) => sources))];
export const MODULES: readonly string[] = [...new Set(SOURCES.map(moduleOf))].sort();

export const triedOf = ({ killed, equivalent, stillborn, survivors }: Results): number =>
  killed + equivalent + stillborn + survivors.length;

export const recorded = (): Record<string, Results> =>
  JSON.parse(readFileSync(RECORD, "utf8")) as Record<string, Results>;

/**
 * Returns a source file's mutants in line order, and its stored results. The results are empty if `fresh` is set or if
 * the mutants have changed since the results were stored.
 */
export function load(source: string, fresh = false): { mutants: readonly Mutant[]; results: Results } {
  const text = readFileSync(join(ROOT, "contracts", source), "utf8");
  const mutants = [...mutantsOf(source, text), ...handMadeOf(source, text)].sort((a, b) => a.line - b.line);
  const changes = JSON.stringify(mutants.map(({ before, after }) => [before, after]));
  const digest = createHash("sha256").update(changes).digest("hex").slice(0, 16);
  const last = fresh ? undefined : recorded()[source];
  const none = { digest, killed: 0, equivalent: 0, stillborn: 0, survivors: [] };
  return { mutants, results: last?.digest === digest ? last : none };
}

/** Stores the mutation testing results of a source file. */
export const save = (source: string, results: Results): void => writeResults({ ...recorded(), [source]: results });

/**
 * Writes the results file with one line per source file, omitting sources that are no longer targets. The file is
 * replaced atomically, so an interrupted write loses nothing.
 */
export function writeResults(all: Readonly<Record<string, Results>>): void {
  const lines = Object.entries(all)
    .filter(([name]) => SOURCES.includes(name))
    .map(([name, each]) => `  "${name}": ${JSON.stringify(each)}`);
  writeFileSync(`${RECORD}.${process.pid}`, `{\n${lines.sort().join(",\n")}\n}\n`);
  renameSync(`${RECORD}.${process.pid}`, RECORD);
}

/** Totals the stored results that still apply to the current sources, per module and overall. */
export function summary() {
  const loaded = SOURCES.map((source) => ({ source, ...load(source) }));
  return [...MODULES, "all"].map((module) => {
    const own = loaded.filter(({ source }) => module === "all" || moduleOf(source) === module);
    const sum = (count: (results: Results) => number): number => own.reduce((n, each) => n + count(each.results), 0);
    const mutants = own.reduce((n, each) => n + each.mutants.length, 0);
    return {
      module,
      mutants,
      killed: sum(({ killed }) => killed),
      equivalent: sum(({ equivalent }) => equivalent),
      stillborn: sum(({ stillborn }) => stillborn),
      survived: sum(({ survivors }) => survivors.length),
      untried: mutants - sum(triedOf),
    };
  });
}
