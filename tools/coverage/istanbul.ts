import { mkdirSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, resolve } from "node:path";

/** The part of solidity-coverage's output for one source that is used here. */
export interface SourceCoverage {
  readonly path: string;
  /** Executions by line number. */
  readonly l: Readonly<Record<string, number>>;
  readonly f: Readonly<Record<string, number>>;
  readonly s: Readonly<Record<string, number>>;
  /** Executions of each of a branch's two ways. */
  readonly b: Readonly<Record<string, readonly number[]>>;
  readonly fnMap: Readonly<Record<string, FunctionPlace>>;
  readonly branchMap: Readonly<Record<string, BranchPlace>>;
}

export interface FunctionPlace {
  readonly name: string | null;
  readonly loc: { readonly start: { readonly line: number }; readonly end: { readonly line: number } };
}

interface Position {
  readonly line: number;
  readonly column: number;
}

export interface BranchPlace {
  readonly line: number;
  /** `if` for statements, modifiers and the conditional operator; `cond-expr` for the sides of an "or". */
  readonly type: string;
  /** Positions of the two ways; the same point if they have no text of their own. */
  readonly locations: readonly [Span, Span];
}

interface Span {
  readonly start: Position;
  readonly end: Position;
}

/** Coverage by source, with paths from the repository's root. */
export type Coverage = Readonly<Record<string, SourceCoverage>>;

/** Instrumented text by absolute path, and the counters in it by id. */
export interface Instrumented {
  readonly sources: Readonly<Record<string, string>>;
  readonly counters: Readonly<Record<string, { hits: number }>>;
}

interface Source {
  readonly canonicalPath: string;
  readonly source: string;
}

/** The part of solidity-coverage's API that is used here; the package has no types. */
interface Api {
  /** Coverage by absolute path, after `report`. */
  readonly coverage: { readonly data: Coverage };
  instrument(sources: readonly Source[]): readonly Source[];
  getInstrumentationData(): Instrumented["counters"];
  setInstrumentationData(counters: Instrumented["counters"]): void;
  attachToHardhatVM(provider: object): Promise<void>;
  report(folder: string): Promise<void>;
}

const ROOT = resolve(__dirname, "../..");
const load = createRequire(__filename);

export const SETTINGS = load(join(ROOT, ".solcover.js")) as { readonly skipFiles: string[]; readonly mocha: object };
/** File in which the processes of a run find the `Instrumented`. */
export const INSTRUMENTED = join(ROOT, ".coverage/instrumented.json");

export function createApi(): Api {
  const Api = load("solidity-coverage/api") as new (options: object) => Api;
  return new Api({ cwd: ROOT, istanbulReporter: ["html", "lcov"], silent: true });
}

/** Instruments the production contracts, and writes the result for the processes. */
export function instrument(api: Api): Instrumented {
  const { assembleFiles } = load("solidity-coverage/utils") as {
    assembleFiles(config: object, skipFiles: string[]): { readonly targets: readonly Source[] };
  };
  const made = api.instrument(assembleFiles({ contractsDir: join(ROOT, "contracts") }, SETTINGS.skipFiles).targets);
  const sources = Object.fromEntries(made.map(({ canonicalPath, source }) => [canonicalPath, source]));
  const instrumented = { sources, counters: api.getInstrumentationData() };
  mkdirSync(dirname(INSTRUMENTED), { recursive: true });
  writeFileSync(INSTRUMENTED, JSON.stringify(instrumented));
  return instrumented;
}
