import type { Clock } from "../ports";
import { Notifier } from "../async/notifier";

/** Poll interval as a fallback for lost notifications from other processes. */
const POLL_MS = 2_000;

/** Most requests that may wait at a time; further ones are answered at once. */
const WAITING_LIMIT = 256;

/** Holds requests until there is something to answer, for a bounded time and a bounded number of requests. */
export class LongPoll {
  private waiting = 0;

  constructor(
    private readonly clock: Pick<Clock, "monotonic">,
    private readonly onNotification: (listener: () => void) => () => void,
  ) {}

  /** Calls `page` until it returns something, `waitMs` have passed or `signal` aborts. */
  async until<T>(page: () => Promise<readonly T[]>, waitMs: number, signal: AbortSignal): Promise<readonly T[]> {
    const deadline = this.clock.monotonic() + (this.waiting < WAITING_LIMIT ? waitMs : 0);
    const notifier = new Notifier();
    const subscription = notifier.listen();
    const stopListening = this.onNotification(() => notifier.notify());
    this.waiting++;
    try {
      for (;;) {
        const found = await page();
        const left = deadline - this.clock.monotonic();
        if (found.length > 0 || left <= 0 || signal.aborted) return found;
        await subscription.wait(Math.min(left, POLL_MS), signal);
      }
    } finally {
      this.waiting--;
      stopListening();
    }
  }
}
