import { reduce, type TableEvent, type TableState } from "./tableState";

/** Holds a table's state, to which all sources send their events, and lets the table wait for news between rounds. */
export class Inbox {
  private hasNews = false;
  private endWait: (() => void) | undefined;

  constructor(public state: TableState) {}

  /** Applies an event without causing a round. */
  apply(event: TableEvent): void {
    this.state = reduce(this.state, event);
  }

  /** Applies an event, and causes a round unless the event is ignored. */
  deliver(event: TableEvent): void {
    const before = this.state;
    this.apply(event);
    if (this.state !== before) this.wake();
  }

  /** Causes a round. */
  wake(): void {
    this.hasNews = true;
    this.endWait?.();
  }

  /** Takes everything that has arrived into the round that starts now. */
  startRound(isUrgent: boolean): void {
    this.hasNews = false;
    this.apply({ type: "roundStarted", isUrgent });
  }

  /** Waits for news. If none arrives in time, the report expires, so that the next round polls the sequencer. */
  async untilNews(milliseconds: number): Promise<void> {
    if (this.hasNews) return;
    const timer = setTimeout(() => this.deliver({ type: "reportExpired" }), milliseconds);
    await new Promise<void>((resolve) => {
      this.endWait = resolve;
    });
    clearTimeout(timer);
  }
}
