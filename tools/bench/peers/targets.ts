import type { Results, Summary } from "./results";

interface Target {
  readonly title: string;
  readonly max: number;
  readonly figureOf: (summary: Summary, results: Results) => number | undefined;
}

/** A figure of both contestants beside its target. */
export interface Verdict {
  readonly title: string;
  readonly ours: number;
  readonly hyperlane: number | undefined;
  readonly max: number;
  readonly isMet: boolean;
}

function idleCpuRatio({ phases }: Summary, { hyperlane }: Results): number | undefined {
  const theirs = hyperlane?.phases.idle;
  return phases.idle && theirs && phases.idle.cpuMsPerMinute / theirs.cpuMsPerMinute;
}

function revertedPercent({ reverted, transactions }: Summary): number | undefined {
  return transactions === 0 ? undefined : (100 * reverted) / transactions;
}

function lightRelayingGas({ phases }: Summary): number | undefined {
  const gas = phases.light?.gas;
  return gas && gas.delivery + gas.acknowledgment;
}

const TARGETS: readonly Target[] = [
  { title: "Requests per idle minute", max: 75, figureOf: ({ phases }) => phases.idle?.requestsPerMinute },
  { title: "Requests per single message, above idle", max: 55, figureOf: (each) => each.requestsPerSingleMessage },
  { title: "Requests per message in a burst of 200", max: 1.3, figureOf: (each) => each.requestsPerBurstMessage },
  { title: "CPU time per idle minute, as a ratio", max: 1, figureOf: idleCpuRatio },
  { title: "Median blocks until delivery", max: 9, figureOf: ({ medianBlocks }) => medianBlocks },
  { title: "Percent of transactions that reverted", max: 0.99, figureOf: revertedPercent },
  { title: "Relayers' gas per message, at ten a minute", max: 80_000, figureOf: lightRelayingGas },
];

/** Compares the results with each target for which the run has a figure. */
export function verdictsOf(results: Results): readonly Verdict[] {
  return TARGETS.flatMap(({ title, max, figureOf }) => {
    const ours = figureOf(results.ours, results);
    const hyperlane = results.hyperlane && figureOf(results.hyperlane, results);
    return ours === undefined ? [] : [{ title, ours, hyperlane, max, isMet: ours <= max }];
  });
}
