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

/**
 * Wraps a read so that a slow server cannot hold up a running game.
 *
 * While the reader is hurried, a call of the returned `read` rejects if it takes more than a second, if the reader has
 * news, or when `interrupt` is called. The read continues, and further calls reject at once. When it succeeds, the next
 * call gets its result, so constant news cannot keep that result from the reader.
 */
export function impatient<Value>(source: () => Promise<Value>, { isHurried, hasNews, onLate }: Reader) {
  let late: Promise<Value> | undefined;
  let isRunning = false;
  let stopWaiting: (() => void) | undefined;
  const read = (): Promise<Value> =>
    new Promise((resolve, reject) => {
      const giveUp = (): void => reject(new Error("the server is slow to respond"));
      if (isRunning && isHurried()) return giveUp();
      const reading = late ?? source();
      late = undefined;
      const done = (): void => (stopWaiting = void clearTimeout(timer));
      stopWaiting = () => {
        if (!isHurried()) return;
        done();
        [late, isRunning] = [reading, true];
        const settled = reading.finally(() => (isRunning = false));
        settled.then(onLate, () => (late = undefined));
        giveUp();
      };
      const timer = setTimeout(stopWaiting, hasNews() ? 0 : WAIT_MS);
      reading.finally(done).then(resolve, reject);
    });
  return { read, interrupt: (): void => stopWaiting?.() };
}
