import { SdkError } from "../errors";

interface Waiter {
  readonly isMet: () => boolean;
  resolve(): void;
}

/**
 * An asynchronous condition variable. Callers wait with `until`, and code that changes the relevant state calls
 * `notify` so that their conditions are checked again.
 */
export class Condition {
  private readonly waiters = new Set<Waiter>();

  notify(): void {
    for (const waiter of this.waiters) {
      if (!waiter.isMet()) continue;
      this.waiters.delete(waiter);
      waiter.resolve();
    }
  }

  /**
   * Resolves when `isMet` returns true.
   * @throws `PEER_TIMEOUT`, with the given `context`, if `signal` is aborted first.
   */
  until(isMet: () => boolean, signal?: AbortSignal, context: Readonly<Record<string, unknown>> = {}): Promise<void> {
    if (isMet()) return Promise.resolve();
    return new Promise((resolve, reject) => {
      const abort = (): void => {
        this.waiters.delete(waiter);
        reject(new SdkError("PEER_TIMEOUT", { cause: signal?.reason, context }));
      };
      const waiter: Waiter = {
        isMet,
        resolve: () => {
          signal?.removeEventListener("abort", abort);
          resolve();
        },
      };
      if (signal?.aborted === true) return abort();
      signal?.addEventListener("abort", abort, { once: true });
      this.waiters.add(waiter);
    });
  }
}
