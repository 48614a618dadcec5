import type { ExplainedGap } from "./gaps";
import { byModule, percent, total, type CoverageStats, type Share } from "./stats";

/** The results of a coverage run. */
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

const said = (share: Share): string => `${share.covered} of ${share.all} (${percent(share).toFixed(2)}%)`;
const row = (cells: readonly string[]): string => `| ${cells.join(" | ")} |`;
const code = (text: string): string => `\`${text.replaceAll("|", "\\|")}\``;

/** Formats the results as the Markdown tables of the documented test results. */
export function tables({ total: all, modules, gaps }: CoverageSnapshot): string {
  const named = [...Object.entries(modules).map(([module, stats]) => [`\`${module}\``, stats] as const)];
  const stats = [...named, ["**Total**", all] as const].map(([name, { lines, branches }]) =>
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
    row(["Module", "Lines", "Branches"]),
    row(["---", "---", "---"]),
    ...stats,
    "",
    ...(reasons.length === 0
      ? ["The tests reach every line and branch."]
      : [row(["Location", "Code that no test reaches", "Reason"]), row(["---", "---", "---"]), ...reasons]),
  ].join("\n");
}
