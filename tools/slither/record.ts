import { runRecord, type Run } from "../runRecord";
import type { Finding, Outcome } from "./triage";

/** The findings of one detector. */
export interface DetectorCount {
  readonly check: string;
  readonly impact: string;
  readonly findings: number;
  /** The number of those findings that have no triage entry. */
  readonly unexplained: number;
}

export interface SlitherRun extends Run {
  readonly version: string;
  /** The number of triage entries that match no finding. */
  readonly unusedReasons: number;
  /** The detectors that reported anything, with the highest impact first. */
  readonly detectors: readonly DetectorCount[];
}

export const SLITHER_RECORD = runRecord<SlitherRun>("slither", ["detectors"]);

const IMPACTS = ["High", "Medium", "Low", "Informational", "Optimization", "Unknown"];

/** Counts the findings by detector. The run passes if the findings and the triage entries match. */
export function slitherRunOf(version: string, findings: readonly Finding[], outcome: Outcome): SlitherRun {
  const impacts = new Map(findings.map(({ check, impact }) => [check, impact]));
  const detectors = Array.from(impacts, ([check, impact]) => ({
    check,
    impact,
    findings: findings.filter((finding) => finding.check === check).length,
    unexplained: outcome.unexplained.filter((finding) => finding.check === check).length,
  }));
  detectors.sort((a, b) => IMPACTS.indexOf(a.impact) - IMPACTS.indexOf(b.impact) || (a.check < b.check ? -1 : 1));
  const unusedReasons = outcome.stale.length;
  return { passed: outcome.unexplained.length + unusedReasons === 0, version, unusedReasons, detectors };
}
