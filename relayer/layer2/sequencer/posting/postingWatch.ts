import type { Clock } from "../../../../runtime/ports";
import { dutyFailureOf } from "../../../../runtime/txManager/senderDuties";

/** Time without progress after which posting counts as failing. A batch normally needs a few seconds. */
const PROGRESS_MS = 10_000;

/** The progress of a `Batcher`. */
interface Posting {
  readonly posted: bigint;
  readonly unposted: number;
  readonly waitsForRateLimit: boolean;
}

/**
 * Detects that batches do not get on chain. It judges only the result, so it covers every cause, including an RPC
 * endpoint that accepts transactions and then drops them, and a thread that never returns a blob's proof.
 */
export class PostingWatch {
  /** When the current attempt to make progress began. It is undefined while there is nothing to do but wait. */
  private since: number | undefined;
  /** The highest batch that has been seen on chain. */
  private posted: bigint;

  constructor(
    private readonly batcher: Posting,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {
    this.posted = batcher.posted;
  }

  /** Returns the milliseconds without progress, or undefined if that time is still normal. */
  failingMs(): number | undefined {
    this.noteProgress();
    const elapsedMs = this.since === undefined ? 0 : this.clock.monotonic() - this.since;
    return elapsedMs >= PROGRESS_MS ? elapsedMs : undefined;
  }

  /** Records that the time so far does not count, for example because the gas price is too high. */
  excuse(): void {
    if (this.since !== undefined) this.since = this.clock.monotonic();
  }

  /** Runs one step of the batcher, and returns its result. */
  async watch<Result>(step: () => Promise<Result>): Promise<Result> {
    this.since ??= this.clock.monotonic();
    try {
      const result = await step();
      if (this.batcher.unposted === 0 || this.batcher.waitsForRateLimit) this.since = undefined;
      return result;
    } catch (error) {
      if (dutyFailureOf(error) === undefined) this.since = undefined;
      throw error;
    } finally {
      this.noteProgress();
    }
  }

  private noteProgress(): void {
    if (this.batcher.posted <= this.posted) return;
    this.posted = this.batcher.posted;
    this.excuse();
  }
}
