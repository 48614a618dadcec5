/** Time that messages may take together before timers and sockets get a turn. */
const LONGEST_MS = 20;

/**
 * Interrupts a series of messages for timers and sockets. Strangers can make each message cost the thread most of a
 * second, and promises alone would let nothing else run before the last one.
 */
export class ThreadBreaks {
  private busyMs = 0;

  /** Does the work, and then takes a break if one is due. */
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
    await new Promise<void>((resolve) => setTimeout(resolve, 0));
    this.busyMs = 0;
  }
}
