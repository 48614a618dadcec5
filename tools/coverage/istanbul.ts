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

type Hits = Readonly<Record<string, number>>;

function sum(one: Hits, other: Hits): Hits {
  return Object.fromEntries(Object.entries(one).map(([id, hits]) => [id, hits + (other[id] ?? 0)]));
}

/** Merges the coverage of several runs over the same sources. */
export function merged(runs: readonly Coverage[]): Coverage {
  const [first, ...others] = runs;
  if (first === undefined) throw new RangeError("nothing to merge");
  return others.reduce((all, run) => {
    const differing = Object.keys({ ...all, ...run }).filter(
      (source) => shape(all[source]) === undefined || shape(all[source]) !== shape(run[source]),
    );
    if (differing.length > 0) throw new RangeError(`not the same sources in all runs: ${differing.join(", ")}`);
    return Object.fromEntries(
      Object.entries(all).map(([source, one]) => {
        const other = run[source] as SourceCoverage;
        const b = Object.entries(one.b).map(([id, ways]) => [id, ways.map((n, way) => n + (other.b[id]?.[way] ?? 0))]);
        return [
          source,
          {
            ...one,
            l: sum(one.l, other.l),
            f: sum(one.f, other.f),
            s: sum(one.s, other.s),
            b: Object.fromEntries(b) as SourceCoverage["b"],
          },
        ];
      }),
    );
  }, first);
}

function shape(source: SourceCoverage | undefined): string | undefined {
  return source && JSON.stringify([Object.keys(source.l), source.branchMap]);
}
