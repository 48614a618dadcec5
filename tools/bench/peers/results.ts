import { percentile } from "../../../devnet/traffic/observer";
import type { Certification } from "./busyRollup";
import { figuresOf, kindsPerMessage, rounded, sumOf, type Figures, type Observation } from "./figures";

/**
 * The phases, in the order in which they run. `idle` is not the first, because a new process still collects the garbage
 * of its start. The last two may leave a relayer with a backlog.
 */
export const PHASES = ["single", "idle", "rollup", "light", "steady", "burst"] as const;
export type Phase = (typeof PHASES)[number];
export type Observations = Partial<Record<Phase, Observation>>;

/** The figures of one contestant. One is undefined if a phase that it needs did not run. */
export interface Summary {
  readonly requestsPerSingleMessage: number | undefined;
  readonly requestsPerBurstMessage: number | undefined;
  /** The median over the single messages and those at ten a minute. */
  readonly medianBlocks: number | undefined;
  readonly transactions: number;
  readonly reverted: number;
  readonly phases: Partial<Record<Phase, Figures>>;
}

export interface Results {
  readonly ours: Summary;
  readonly hyperlane: Summary | undefined;
  readonly certification: Certification | undefined;
}

const totalOf = (kinds: ReadonlyMap<string, number>): number => rounded(sumOf([...kinds.values()]), 2);

export function summaryOf(observations: Observations): Summary {
  const { idle, single, light, burst } = observations;
  const delays = [single, light].flatMap((observed) => observed?.delays ?? []);
  const transactions = Object.values(observations).flatMap((observed) => observed.transactions);
  const phases = Object.entries(observations).map(([phase, observed]) => [phase, figuresOf(observed)] as const);
  return {
    requestsPerSingleMessage: idle && single && totalOf(kindsPerMessage(single, idle)),
    requestsPerBurstMessage: burst && totalOf(kindsPerMessage(burst)),
    medianBlocks: delays.length === 0 ? undefined : percentile(delays, 50),
    transactions: transactions.length,
    reverted: transactions.filter(({ isReverted }) => isReverted).length,
    phases: Object.fromEntries(phases),
  };
}
