import type { ExplainedGap } from "./gaps";
import { byModule, percent, total, type CoverageStats, type Share } from "./stats";

/** Content of `tools/snapshots/coverage.json`. */
export interface CoverageSnapshot {
  readonly total: CoverageStats;
  readonly modules: Readonly<Record<string, CoverageStats>>;
  readonly contracts: Readonly<Record<string, CoverageStats>>;
  /** Uncovered code, each with its reason. */
  readonly gaps: readonly ExplainedGap[];
}

export function snapshotOf(
  contracts: Readonly<Record<string, CoverageStats>>,
  gaps: readonly ExplainedGap[],
): CoverageSnapshot {
  return { total: total(Object.values(contracts)), modules: byModule(contracts), contracts, gaps };
}

const said = (share: Share): string => `${share.covered} of ${share.all} (${percent(share).toFixed(2)} %)`;
const row = (cells: readonly string[]): string => `| ${cells.join(" | ")} |`;
const code = (text: string): string => `\`${text.replaceAll("|", "\\|")}\``;

/** Returns the tables of `docs/COVERAGE.md`. */
export function tables({ total: all, modules, gaps }: CoverageSnapshot): string {
  const named = [...Object.entries(modules).map(([module, stats]) => [`\`${module}\``, stats] as const)];
  const stats = [...named, ["all", all] as const].map(([name, { lines, branches }]) =>
    row([name, said(lines), said(branches)]),
  );
  const reasons = gaps.map((gap) =>
    row([
      `${code(gap.source)}, ${code(gap.function)}`,
      gap.way === undefined ? code(gap.text) : `${code(gap.text)}, ${gap.way.replaceAll("|", "\\|")}`,
      gap.reason,
    ]),
  );
  return [
    ...[row(["module", "lines", "branches"]), row(["---", "---", "---"]), ...stats, ""],
    ...(reasons.length === 0
      ? ["Nothing is left."]
      : [row(["where", "what no test takes", "why"]), row(["---", "---", "---"]), ...reasons]),
  ].join("\n");
}

const MARK = /(<!-- tables of npm run coverage -->\n)[^]*(<!-- end -->)/;

/** Returns the Markdown document with its coverage tables replaced by those for `snapshot`. */
export function documented(document: string, snapshot: CoverageSnapshot): string {
  if (!MARK.test(document)) {
    throw new Error(
      "cannot insert the coverage tables, because the document lacks the markers " +
        "<!-- tables of npm run coverage --> and <!-- end -->",
    );
  }
  return document.replace(MARK, (_, begin: string, end: string) => `${begin}\n${tables(snapshot)}\n\n${end}`);
}
