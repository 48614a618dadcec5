/** Repeats a read whenever it is due, one read at a time, so that a slow source delays nothing but itself. */
export abstract class ReadLoop {
  /** The read in progress. It never rejects. */
  reading: Promise<void> | undefined;
  protected isRunning = false;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private timerAt = Infinity;

  start(): void {
    this.isRunning = true;
    this.schedule();
  }

  stop(): void {
    this.isRunning = false;
    this.schedule();
  }

  /** Starts the next read, or sets its timer. Call it whenever `dueAt` may have changed. */
  schedule(): void {
    const dueAt = this.isRunning && this.reading === undefined ? this.dueAt() : Infinity;
    if (dueAt === this.timerAt) return;
    clearTimeout(this.timer);
    this.timerAt = dueAt;
    if (dueAt === Infinity) return;
    const waitMs = dueAt - performance.now();
    if (waitMs > 0) this.timer = setTimeout(() => this.run(), waitMs);
    else this.run();
  }

  /** Returns the time of the next read, as by `performance.now`, or `Infinity` if none is needed. */
  protected abstract dueAt(): number;

  /** Reads the source, and sends the outcome to the inbox. It must not reject. */
  protected abstract read(): Promise<void>;

  private run(): void {
    this.timerAt = Infinity;
    this.reading = this.read().then(() => {
      this.reading = undefined;
      this.schedule();
    });
  }
}

/** Calls a source. Resolves to `null` if it rejects or throws. */
export async function attempt<Value>(source: () => Value): Promise<Awaited<Value> | null> {
  try {
    return await source();
  } catch {
    return null;
  }
}
