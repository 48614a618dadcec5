const WAIT_MS = 1_000;

/**
 * Wraps a read so that a slow server cannot hold up a running game.
 *
 * While `isHurried` returns true, a call rejects if the read takes more than a second. The read continues, and further
 * calls reject at once. When it succeeds, `onLate` is called, and the next call gets its result.
 */
export function impatient<Value>(read: () => Promise<Value>, isHurried: () => boolean, onLate: () => void) {
  let late: Promise<Value> | undefined;
  let isRunning = false;
  return (): Promise<Value> =>
    new Promise((resolve, reject) => {
      const giveUp = (): void => reject(new Error("the server is slow to respond"));
      if (isRunning && isHurried()) return giveUp();
      const reading = late ?? read();
      late = undefined;
      const timer = setTimeout(() => {
        if (!isHurried()) return;
        [late, isRunning] = [reading, true];
        const settled = reading.finally(() => (isRunning = false));
        settled.then(onLate, () => (late = undefined));
        giveUp();
      }, WAIT_MS);
      reading.finally(() => clearTimeout(timer)).then(resolve, reject);
    });
}
