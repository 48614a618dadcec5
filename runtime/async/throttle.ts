interface Pause<Value> {
  readonly timer: NodeJS.Timeout;
  /** The latest value that arrived during the pause. */
  held?: { readonly value: Value };
}

/**
 * Passes values on immediately, but at most once per interval for each key. Of the values that arrive for a key during
 * its interval, only the latest is passed on, when the interval ends.
 */
export class Throttle<Value> {
  private readonly pauses = new Map<string, Pause<Value>>();

  constructor(
    private readonly intervalMs: number,
    private readonly emit: (key: string, value: Value) => void,
  ) {}

  pass(key: string, value: Value): void {
    const pause = this.pauses.get(key);
    if (pause !== undefined) {
      pause.held = { value };
      return;
    }
    this.pauses.set(key, { timer: setTimeout(() => this.resume(key), this.intervalMs).unref() });
    this.emit(key, value);
  }

  /** Drops the values that are held back. */
  close(): void {
    for (const { timer } of this.pauses.values()) clearTimeout(timer);
    this.pauses.clear();
  }

  private resume(key: string): void {
    const held = this.pauses.get(key)?.held;
    this.pauses.delete(key);
    if (held !== undefined) this.pass(key, held.value);
  }
}
