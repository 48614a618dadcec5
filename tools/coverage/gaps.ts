import type { BranchPlace, Coverage, SourceCoverage } from "./istanbul";

/**
 * A line or branch outcome that no test covers. It is identified by its text instead of its line number, so edits
 * elsewhere in the file do not affect it.
 */
export interface Gap {
  /** Path under `contracts/`. */
  readonly source: string;
  /** Name of the enclosing function, or `constructor`. Empty for code outside any function. */
  readonly function: string;
  /** The source line, with surrounding whitespace removed. */
  readonly text: string;
  /** For a branch, describes the outcome that no test reaches. */
  readonly way?: string;
}

/** A coverage gap that no test can close, together with the reason. */
export interface ExplainedGap extends Gap {
  readonly reason: string;
}

export function gapsOf(coverage: Coverage, textOf: (source: string) => string): readonly Gap[] {
  return Object.keys(coverage)
    .sort()
    .flatMap((source) => gapsOfSource(source, coverage[source] as SourceCoverage, textOf(source).split("\n")));
}

function gapsOfSource(path: string, coverage: SourceCoverage, lines: readonly string[]): readonly Gap[] {
  const at = (line: number): Gap => ({
    source: path.replace(/^contracts\//, ""),
    function: functionAt(coverage, line),
    text: (lines[line - 1] ?? "").trim(),
  });
  const missedLines = Object.keys(coverage.l).filter((line) => coverage.l[line] === 0);
  const missedWays = Object.entries(coverage.b).flatMap(([id, ways]) => {
    const branch = coverage.branchMap[id] as BranchPlace;
    return ways.flatMap((hits, way) => (hits === 0 ? [{ ...at(branch.line), way: wayOf(branch, way, lines) }] : []));
  });
  return [...missedLines.map((line) => at(Number(line))), ...missedWays];
}

function functionAt({ fnMap }: SourceCoverage, line: number): string {
  return Object.values(fnMap).find(({ loc }) => loc.start.line <= line && line <= loc.end.line)?.name ?? "";
}

function wayOf({ type, locations }: BranchPlace, way: number, lines: readonly string[]): string {
  const [first, second] = locations;
  if (first.start.line === second.start.line && first.start.column === second.start.column) {
    return way === 0 ? "where it holds" : "where it does not hold";
  }
  const { start, end } = way === 0 ? first : second;
  const text = lines[start.line - 1] ?? "";
  const side = start.line === end.line ? text.slice(start.column, end.column + 1) : text.slice(start.column);
  return `${type === "cond-expr" ? "where this decides: " : "where it is "}${side.trim()}`;
}

const keyOf = ({ source, function: name, text, way }: Gap): string => JSON.stringify([source, name, text, way ?? null]);

export interface Comparison {
  readonly explained: readonly ExplainedGap[];
  readonly unexplained: readonly Gap[];
  /** Gaps that have an explanation but are now covered or no longer exist. */
  readonly closed: readonly ExplainedGap[];
}

/** Matches the measured coverage gaps against the list of explained gaps. */
export function compared(gaps: readonly Gap[], reasons: readonly ExplainedGap[]): Comparison {
  const found = new Set(gaps.map(keyOf));
  const known = new Map(reasons.map((reason) => [keyOf(reason), reason]));
  return {
    explained: reasons.filter((reason) => found.has(keyOf(reason))),
    unexplained: gaps.filter((gap) => !known.has(keyOf(gap))),
    closed: reasons.filter((reason) => !found.has(keyOf(reason))),
  };
}
