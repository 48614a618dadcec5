import { sleep } from "../../sleep";

/** The total time, in milliseconds, that message processing may take before it yields to the event loop. */
const LONGEST_MS = 20;

/**
 * Yields to the event loop periodically while a series of messages is processed, so that timers and sockets can run. A
 * malicious peer can make each message take almost a second of CPU time, and a chain of promises alone would block
 * everything else until the last message was done.
 */
export class ThreadBreaks {
  private busyMs = 0;

  /** Runs `work`, and then yields to the event loop if the time budget is used up. */
  async after(work: () => Promise<void>): Promise<void> {
    const began = performance.now();
    try {
      await work();
    } finally {
      this.busyMs += performance.now() - began;
      if (this.busyMs >= LONGEST_MS) await this.rest();
    }
  }

  private async rest(): Promise<void> {
    await sleep(0);
    this.busyMs = 0;
  }
}
