import type { Source } from "../sourceSelection";
import { compare, entriesFor, findingsIn, staleIn, subjectOf, type Finding, type Triage } from "./triage";

export interface ReportOptions {
  /** The sources to report on, or undefined for all. */
  readonly sources: readonly Source[] | undefined;
  readonly showsTriaged: boolean;
}

export interface Report {
  /** The text of each finding and each unused reason. Those that need attention come last. */
  readonly entries: readonly string[];
  readonly summary: string;
  /** True if the reported findings and their reasons match. */
  readonly passed: boolean;
}

function describe(finding: Finding, triage: Triage): string {
  const reasons = entriesFor(finding, triage).map(({ reason }) => `Accepted: ${reason}`);
  const heading = `${finding.check} ${subjectOf(finding)} (impact: ${finding.impact})`;
  return [heading, finding.description.trimEnd(), ...reasons].join("\n");
}

/** Compares Slither's findings in all contracts with the triage entries, and describes the part that was asked for. */
export function reportOf(all: readonly Finding[], triage: Triage, { sources, showsTriaged }: ReportOptions): Report {
  const outcome = compare(all, triage);
  const findings = sources === undefined ? all : findingsIn(sources, all);
  const stale = sources === undefined ? outcome.stale : staleIn(sources, outcome.stale);
  const unexplained = findings.filter((finding) => outcome.unexplained.includes(finding));
  const triaged = findings.filter((finding) => !unexplained.includes(finding));

  const shown = showsTriaged ? [...triaged, ...unexplained] : unexplained;
  const entries = [
    ...shown.map((finding) => describe(finding, triage)),
    ...stale.map((entry) => `slither.triage.json explains a finding that does not exist: ${entry}`),
  ];
  const hint = showsTriaged || triaged.length === 0 ? "" : ". Add --all to see the reasons.";
  return {
    entries,
    summary: `${triaged.length} kept for a reason, ${unexplained.length} without one${hint}`,
    passed: unexplained.length + stale.length === 0,
  };
}
