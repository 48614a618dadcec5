import type { Cost, Result } from "./row";

const MAX_GROWTH = { flat: 2, linear: 12 } as const;
/** The figures that may not grow faster, each with the value below which a difference is noise. */
const FLOORS = { requests: 5, cpuMs: 250, peakMegabytes: 100 } as const;
const UNITS: Readonly<Record<keyof Cost, string>> = {
  requests: "requests",
  cpuMs: "ms of CPU time",
  peakMegabytes: "MB",
  longestStepMs: "ms in one step",
  ratio: "times the reference",
};

/** Entries that have no row, and the reason. */
export interface Exemption {
  readonly reason: string;
  readonly entries: readonly string[];
}

const figuresOf = (cost: Partial<Cost>) => Object.entries(cost) as [keyof Cost, number][];

/** Describes a row's latest outcome. */
export function describeResult({ name, outcomes }: Result): string {
  const outcome = outcomes.at(-1) ?? { error: "it has not run" };
  if ("error" in outcome) return `${name}: FAILS: ${outcome.error}`;
  const figures = figuresOf(outcome).map(([key, value]) => `${value} ${UNITS[key]}`);
  return `${name}: ${figures.join(", ")}`;
}

/** Returns how a row fails, grows too fast or exceeds its budget. */
export function problemsOf({ name, growth, budget = {}, outcomes }: Result): readonly string[] {
  const [usual, large] = outcomes;
  if (usual === undefined || large === undefined) return [`${name} has not run at both sizes.`];
  if ("error" in usual) return [`${name} fails: ${usual.error}`];
  if ("error" in large) return [`${name} fails at the larger size: ${large.error}`];
  const grown = figuresOf(FLOORS).flatMap(([key, floor]) => {
    const isAllowed = (large[key] ?? 0) <= MAX_GROWTH[growth] * Math.max(usual[key] ?? 0, floor);
    return isAllowed
      ? []
      : [`${name} should be ${growth}, but grows from ${usual[key]} to ${large[key]} ${UNITS[key]}.`];
  });
  const exceeded = figuresOf(budget).flatMap(([key, limit]) => {
    const isWithin = (large[key] ?? Infinity) <= limit;
    return isWithin ? [] : [`${name} takes ${large[key]} ${UNITS[key]}, but its budget is ${limit}.`];
  });
  return [...grown, ...exceeded];
}

/** Returns the entries that have neither a row nor an exemption, and the exemptions that are no longer needed. */
export function coverageProblems(
  entries: readonly string[],
  rows: readonly Pick<Result, "covers">[],
  exemptions: readonly Exemption[],
): readonly string[] {
  const uncovered = new Set(entries).difference(new Set(rows.flatMap(({ covers = [] }) => covers)));
  const exempt = new Set(exemptions.flatMap((exemption) => exemption.entries));
  return [
    ...Array.from(uncovered.difference(exempt), (entry) => `${entry} needs a row or an exemption.`),
    ...Array.from(exempt.difference(uncovered), (entry) => `${entry} has a row or is gone, so remove its exemption.`),
  ];
}
