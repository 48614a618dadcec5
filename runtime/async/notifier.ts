export interface Listener {
  /** Resolves to true as soon as there has been a notification since the previous wait, or to false on timeout or abort. */
  wait(milliseconds: number, signal: AbortSignal): Promise<boolean>;
}

/** Wakes waiting loops. A notification that arrives between two waits is not lost. */
export class Notifier {
  private notifications = 0;
  private waiting = new Set<() => void>();

  notify(): void {
    this.notifications += 1;
    const waiting = this.waiting;
    this.waiting = new Set();
    for (const wake of waiting) wake();
  }

  listen(): Listener {
    let seen = this.notifications;
    return {
      wait: async (milliseconds, signal) => {
        if (this.notifications === seen && milliseconds > 0 && !signal.aborted) await this.next(milliseconds, signal);
        const wasNotified = this.notifications !== seen;
        seen = this.notifications;
        return wasNotified;
      },
    };
  }

  private next(milliseconds: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const done = (): void => {
        clearTimeout(timer);
        signal.removeEventListener("abort", done);
        this.waiting.delete(done);
        resolve();
      };
      const timer = setTimeout(done, milliseconds);
      signal.addEventListener("abort", done);
      this.waiting.add(done);
    });
  }
}
