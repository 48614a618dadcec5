/**
 * A lock that ensures that only one tab plays a seat. Two tabs that sign for the same account would use the same
 * nonces.
 */
export interface SeatLock {
  /** Resolves when another tab has taken over the seat. */
  readonly lost: Promise<void>;
  release(): void;
}

/** Acquires the lock for a seat. Returns undefined if another tab holds it and `takeOver` is not set. */
export async function lockSeat(name: string, takeOver = false): Promise<SeatLock | undefined> {
  return new Promise((resolve) => {
    let release = (): void => undefined;
    let lose = (): void => undefined;
    const lost = new Promise<void>((done) => {
      lose = done;
    });
    const held = navigator.locks.request(name, takeOver ? { steal: true } : { ifAvailable: true }, (lock) => {
      if (lock === null) return resolve(undefined);
      return new Promise<void>((done) => {
        release = done;
        resolve({ lost, release: () => release() });
      });
    });
    held.catch(lose);
  });
}
