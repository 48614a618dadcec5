import { moduleOf } from "../modules";
import type { Coverage, SourceCoverage } from "./istanbul";

/** The number of covered lines or branches, and their total number. */
export interface Share {
  readonly covered: number;
  readonly all: number;
}

export interface CoverageStats {
  readonly lines: Share;
  readonly branches: Share;
}

/** Minimum total coverage across all production contracts, in percent. */
export const MIN_COVERAGE = { lines: 99, branches: 97 } as const;

const NONE: CoverageStats = { lines: { covered: 0, all: 0 }, branches: { covered: 0, all: 0 } };

const shareOf = (hits: readonly number[]): Share => ({ covered: hits.filter((n) => n > 0).length, all: hits.length });

const added = (one: Share, other: Share): Share => ({
  covered: one.covered + other.covered,
  all: one.all + other.all,
});

export function statsOf({ l, b }: SourceCoverage): CoverageStats {
  return { lines: shareOf(Object.values(l)), branches: shareOf(Object.values(b).flat()) };
}

export function total(stats: readonly CoverageStats[]): CoverageStats {
  return stats.reduce(
    (sum, { lines, branches }) => ({ lines: added(sum.lines, lines), branches: added(sum.branches, branches) }),
    NONE,
  );
}

/**
 * Returns coverage statistics per contract, keyed by path under `contracts/`. Contracts without executable code are
 * omitted.
 */
export function byContract(coverage: Coverage): Readonly<Record<string, CoverageStats>> {
  const stats = Object.keys(coverage)
    .sort()
    .map((source) => [source.replace(/^contracts\//, ""), statsOf(coverage[source] as SourceCoverage)] as const);
  return Object.fromEntries(stats.filter(([, { lines, branches }]) => lines.all + branches.all > 0));
}

export function byModule(contracts: Readonly<Record<string, CoverageStats>>): Readonly<Record<string, CoverageStats>> {
  const modules = [...new Set(Object.keys(contracts).map(moduleOf))];
  const sourcesOf = (module: string) => Object.entries(contracts).filter(([source]) => moduleOf(source) === module);
  return Object.fromEntries(modules.map((module) => [module, total(sourcesOf(module).map(([, stats]) => stats))]));
}

/** Returns the coverage percentage, rounded down to two decimals so that 100 always means full coverage. */
export function percent({ covered, all }: Share): number {
  return all === 0 ? 100 : Math.floor((covered * 10_000) / all) / 100;
}
