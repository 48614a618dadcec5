import { repeat } from "../../../runtime/async/loop";
import type { Clock, VerifiedBlock } from "../../../runtime/ports";
import { PERIOD_SECONDS } from "./retentionWindows";

/** The pause between two steps, in which other work can write to the database. */
const PAUSE_MS = 25;
/** The number of poll intervals before the first look at the chain's time, and between two looks once a job has run. */
const POLLS = 5;
const IDLE_POLLS = 50;
const MAX_BACKOFF_MS = 600_000;

/** Deletes some rows, and returns true if it should be called again. */
export type PruningStep = () => Promise<boolean>;

export interface PruningJob<Block> {
  /** Returns the chain's latest finalized block, or undefined if it is not known yet. */
  readonly finalized: (signal: AbortSignal) => Promise<Block | undefined>;
  /** Reads what has settled as of that block, and returns the steps that prune it. */
  readonly plan: (block: Block, signal: AbortSignal) => Promise<readonly PruningStep[]>;
  /** The chain's poll interval, in milliseconds. */
  readonly pollMs: number;
  readonly clock: Clock;
  readonly onError: (error: unknown, retryInMs: number) => void;
}

/** Runs a pruning job once in every hour of its chain's time, until `signal` aborts. Failures are retried. */
export function keepPruning<Block extends Pick<VerifiedBlock, "timestamp">>(
  { finalized, plan, pollMs, clock, onError }: PruningJob<Block>,
  signal: AbortSignal,
): Promise<void> {
  let prunedIn: bigint | undefined;
  const round = async (): Promise<void> => {
    await clock.sleep((prunedIn === undefined ? POLLS : IDLE_POLLS) * pollMs, signal);
    const block = await finalized(signal);
    if (block === undefined || block.timestamp / PERIOD_SECONDS === prunedIn) return;
    for (const step of await plan(block, signal)) {
      while (await step()) await clock.sleep(PAUSE_MS, signal);
    }
    prunedIn = block.timestamp / PERIOD_SECONDS;
  };
  return repeat(round, { clock, backoffMs: POLLS * pollMs, maxBackoffMs: MAX_BACKOFF_MS, onError }, signal);
}
