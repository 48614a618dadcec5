const WAIT_MS = 1_000;

/** The caller of an `impatient` read. */
export interface Reader {
  /** Returns true while a game is running, so that a call must not wait for long. */
  isHurried(): boolean;
  /** Returns true if a move is waiting to be shown, so that a call must not wait at all. */
  hasNews(): boolean;
  /** Called when a read succeeds after its call has rejected. */
  onLate(): void;
}

/** A read that was wrapped by `impatient`. */
export interface Impatient<Value> {
  readonly read: () => Promise<Value>;
  /** Makes the current call of `read` reject, if the reader is hurried. */
  readonly interrupt: () => void;
  /**
   * Waits up to a second for a read whose call has rejected, and cannot be interrupted. Resolves to true if the next
   * call of `read` gets its result.
   */
  readonly finish: () => Promise<boolean>;
}

/**
 * Wraps a read so that a slow server cannot hold up a running game.
 *
 * While the reader is hurried, a call of the returned `read` rejects if it takes more than a second, if the reader has
 * news, or when `interrupt` is called. The read continues, and further calls reject at once. When it succeeds, the next
 * call gets its result, so constant news cannot keep that result from the reader.
 */
export function impatient<Value>(
  source: () => Promise<Value>,
  { isHurried, hasNews, onLate }: Reader,
): Impatient<Value> {
  let late: Promise<Value> | undefined;
  let isRunning = false;
  let stopWaiting: (() => void) | undefined;
  const read = (): Promise<Value> =>
    new Promise((resolve, reject) => {
      const giveUp = (): void => reject(new Error("the server is slow to respond"));
      if (isRunning && isHurried()) return giveUp();
      const reading = late ?? source();
      late = undefined;
      const done = (): void => {
        stopWaiting = void clearTimeout(timer);
      };
      stopWaiting = () => {
        if (!isHurried()) return;
        done();
        late = reading;
        isRunning = true;
        const settled = reading.finally(() => {
          isRunning = false;
        });
        settled.then(onLate, () => {
          late = undefined;
        });
        giveUp();
      };
      const timer = setTimeout(stopWaiting, hasNews() ? 0 : WAIT_MS);
      reading.finally(done).then(resolve, reject);
    });
  const finish = (): Promise<boolean> =>
    new Promise((resolve) => {
      if (late === undefined) return resolve(false);
      const timer = setTimeout(resolve, WAIT_MS, false);
      late
        .finally(() => clearTimeout(timer))
        .then(
          () => resolve(true),
          () => resolve(false),
        );
    });
  return { read, finish, interrupt: () => stopWaiting?.() };
}
