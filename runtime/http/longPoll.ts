import type { Clock } from "../ports";
import { Notifier } from "../async/notifier";

/** Poll interval for data that may arrive without a notification. */
const POLL_MS = 2_000;

/** Maximum number of requests that may wait at the same time. Further requests get an immediate response. */
const WAITING_LIMIT = 256;

/**
 * Holds requests open until there is data to return. Both the waiting time and the number of waiting requests are
 * limited.
 */
export class LongPoll {
  private waiting = 0;

  constructor(
    private readonly clock: Pick<Clock, "monotonic">,
    private readonly onNotification: (listener: () => void) => () => void,
  ) {}

  /**
   * Calls `page` until it returns something, `waitMs` have passed or `signal` aborts.
   * @param mayMissNotifications True if data can arrive without a notification, so that `page` must also be polled.
   */
  async until<T>(
    page: () => Promise<readonly T[]>,
    waitMs: number,
    signal: AbortSignal,
    mayMissNotifications: boolean,
  ): Promise<readonly T[]> {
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
        const wasNotified = await subscription.wait(mayMissNotifications ? Math.min(left, POLL_MS) : left, signal);
        if (!wasNotified && !mayMissNotifications) return found;
      }
    } finally {
      this.waiting--;
      stopListening();
    }
  }
}
