import { isRetriable } from "../../../runtime/errors";
import { repeat } from "../../../runtime/async/loop";
import type { SequencerDeps } from "./sequencerOptions";

/** The first and the longest delay before a failed step is repeated. */
const RETRY_MS = 1_000;
const MAX_RETRY_MS = 15_000;

interface RepeatOptions {
  readonly maxBackoffMs?: number;
  /** By default, every error that is not retriable ends the loop. */
  readonly isFatal?: (error: unknown) => boolean;
}

/** Runs the steps of the sequencer's loops, and reports their failures under the name of a part. */
export class Steps {
  constructor(
    private readonly deps: Pick<SequencerDeps, "clock" | "emit">,
    private readonly pollMs: number,
  ) {}

  /** Repeats `step` until `signal` aborts, with a backoff after each failure. */
  repeat(
    part: string,
    step: (signal: AbortSignal) => Promise<void>,
    signal: AbortSignal,
    { maxBackoffMs = MAX_RETRY_MS, isFatal = (error) => !isRetriable(error) }: RepeatOptions = {},
  ): Promise<void> {
    const { clock, emit } = this.deps;
    const onError = (error: unknown, retryInMs: number): void => emit({ kind: "failed", part, error, retryInMs });
    return repeat(step, { clock, backoffMs: RETRY_MS, maxBackoffMs, onError, isFatal }, signal);
  }

  /** Runs `step`. If it fails with a retriable error, reports the error and returns undefined. */
  async attempt<Value>(part: string, step: () => Promise<Value>): Promise<Value | undefined> {
    try {
      return await step();
    } catch (error) {
      if (!isRetriable(error)) throw error;
      this.deps.emit({ kind: "failed", part, error, retryInMs: this.pollMs });
      return undefined;
    }
  }
}
