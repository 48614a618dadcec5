import { createHash } from "node:crypto";
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { moduleOf } from "../modules";
import { handMadeOf } from "./byHand";
import { mutantsOf, type Mutant } from "./operators";
import { TARGETS } from "./targets";

const ROOT = resolve(__dirname, "../..");
const RECORD = join(ROOT, "tools/bench/results/mutation.json");

/** The results for the first mutants of a source. */
export interface Results {
  /** Hash of all mutants: the results are void once it changes. */
  readonly digest: string;
  readonly killed: number;
  readonly equivalent: number;
  /** Number of mutants that do not compile. */
  readonly stillborn: number;
  /** Indices among the source's mutants. */
  readonly survivors: readonly number[];
}

/** Paths under `contracts/` of all mutated sources. */
export const SOURCES: readonly string[] = [...new Set(TARGETS.flatMap(({ sources }) => sources))];
export const MODULES: readonly string[] = [...new Set(SOURCES.map(moduleOf))].sort();

export const triedOf = ({ killed, equivalent, stillborn, survivors }: Results): number =>
  killed + equivalent + stillborn + survivors.length;

export const recorded = (): Record<string, Results> =>
  JSON.parse(readFileSync(RECORD, "utf8")) as Record<string, Results>;

/** Returns a source's mutants by line, and the recorded results if they are of these mutants and `fresh` is not set. */
export function load(source: string, fresh = false): { mutants: readonly Mutant[]; results: Results } {
  const text = readFileSync(join(ROOT, "contracts", source), "utf8");
  const mutants = [...mutantsOf(source, text), ...handMadeOf(source, text)].sort((a, b) => a.line - b.line);
  const changes = JSON.stringify(mutants.map(({ before, after }) => [before, after]));
  const digest = createHash("sha256").update(changes).digest("hex").slice(0, 16);
  const last = fresh ? undefined : recorded()[source];
  const none = { digest, killed: 0, equivalent: 0, stillborn: 0, survivors: [] };
  return { mutants, results: last?.digest === digest ? last : none };
}

/** Records a source's results. */
export const save = (source: string, results: Results): void => writeResults({ ...recorded(), [source]: results });

/** Writes the results of the sources that are targets, one on each line. An interrupted write loses nothing. */
export function writeResults(all: Readonly<Record<string, Results>>): void {
  const lines = Object.entries(all)
    .filter(([name]) => SOURCES.includes(name))
    .map(([name, each]) => `  "${name}": ${JSON.stringify(each)}`);
  writeFileSync(`${RECORD}.${process.pid}`, `{\n${lines.sort().join(",\n")}\n}\n`);
  renameSync(`${RECORD}.${process.pid}`, RECORD);
}

/** Sums up the record for the sources as they are now, by module and in all. */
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
