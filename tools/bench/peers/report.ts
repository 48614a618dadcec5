import { alignedTable } from "../../docs/generatedParts";
import { kindsPerMessage, kindsPerMinute, type Figures, type Observation } from "./figures";
import type { Observations, Results, Summary } from "./results";
import { verdictsOf } from "./targets";

/** Kinds of requests that are rarer than this are not listed. */
const MIN_LISTED = 0.05;

const PHASE_ROWS: Readonly<Record<string, (figures: Figures) => number | undefined>> = {
  Seconds: ({ seconds }) => seconds,
  "Messages sent": ({ sent }) => sent,
  "Messages delivered": ({ delivered }) => delivered,
  "Median blocks until delivery": ({ medianBlocks }) => medianBlocks,
  "Requests per minute": ({ requestsPerMinute }) => requestsPerMinute,
  "CPU ms per minute": ({ cpuMsPerMinute }) => cpuMsPerMinute,
  "Kilobytes written per minute": ({ writtenKilobytesPerMinute }) => writtenKilobytesPerMinute,
  "Megabytes of memory": ({ memoryMegabytes }) => memoryMegabytes,
  "Gas to send": ({ gas }) => gas?.sending,
  "Gas to deliver": ({ gas }) => gas?.delivery,
  "Gas to acknowledge": ({ gas }) => gas?.acknowledgment,
};

const shown = (value: number | undefined): string => value?.toLocaleString("en", { maximumFractionDigits: 2 }) ?? "";

function targetTable(results: Results): string {
  const rows = verdictsOf(results).map(({ title, ours, hyperlane, max, isMet }) => [
    title,
    ...[ours, hyperlane, max].map(shown),
    isMet ? "met" : "MISSED",
  ]);
  return alignedTable(["Per process", "Ours", "Hyperlane", "At most", "Target"], rows);
}

function phaseTable(title: string, { phases, reverted, transactions }: Summary): string {
  const all = Object.values(phases);
  const rows = Object.entries(PHASE_ROWS).map(([row, figureOf]) => [row, ...all.map(figureOf).map(shown)]);
  return `${alignedTable([title, ...Object.keys(phases)], rows)}\n${reverted} of ${transactions} transactions reverted.`;
}

function kindTable(title: string, kinds: ReadonlyMap<string, number>): string {
  const listed = [...kinds].filter(([, count]) => Math.abs(count) >= MIN_LISTED).sort(([, a], [, b]) => b - a);
  const rows = listed.map(([kind, count]) => [kind, shown(count)]);
  return alignedTable([title, "Requests"], rows);
}

/** Lists our requests in a phase by chain, method and view. */
export function breakdownOf(phase: string, observed: Observation, { idle }: Observations): string {
  const byProcess = Map.groupBy(observed.requests, ({ process }) => process);
  const totals = [...byProcess].map(([process, { length }]) => `${process} ${length}`).sort();
  const table =
    phase === "single" && idle !== undefined
      ? kindTable("single, per message above idle", kindsPerMessage(observed, idle))
      : kindTable(`${phase}, per minute`, kindsPerMinute(observed));
  return `${table}\nRequests in the whole phase: ${totals.join(", ")}.`;
}

/** Describes the phases of both contestants, and compares ours with the targets. */
export function reportOf(results: Results): string {
  const { ours, hyperlane, certification } = results;
  const parts = [
    phaseTable("Ours", ours),
    hyperlane && phaseTable("Hyperlane", hyperlane),
    certification &&
      `${certification.batches} batches were certified ${certification.meanMs} ms after their posting, on average.`,
    targetTable(results),
  ];
  return parts.filter((part) => part !== undefined).join("\n\n");
}
