import type { Clock } from "../../runtime/ports";

/** The delay for each consecutive failure. It exceeds the intervals at which the processes look for notifications. */
const STEP_MS = 3_000;
const MAX_DELAY_MS = 9_000;

/**
 * Makes a process that cannot reach the vendors or the sequencer claim notifications later than the others. A claim is
 * final, so each one that such a process wins is a lost notification. A process that is alone still sends all of them.
 */
export class ClaimDelay {
  private failures = 0;

  constructor(private readonly clock: Pick<Clock, "sleep">) {}

  /** Records whether an attempt to send got a response from the vendor. */
  record(hasResponse: boolean): void {
    this.failures = hasResponse ? 0 : this.failures + 1;
  }

  /** Resolves when this process may claim a notification, or when `signal` aborts. */
  async wait(signal: AbortSignal): Promise<void> {
    if (this.failures === 0) return;
    await this.clock.sleep(Math.min(this.failures * STEP_MS, MAX_DELAY_MS), signal).catch(() => undefined);
  }
}
