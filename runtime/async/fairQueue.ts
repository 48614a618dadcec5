import { Mutex } from "../../sdk/mutex";

/**
 * Runs jobs one at a time, taking turns between clients. Each client has at most one job in the queue, so its further
 * jobs wait behind those of all other clients.
 */
export class FairQueue {
  private readonly mutex = new Mutex();
  private readonly lastOf = new Map<string, Promise<unknown>>();

  run<Result>(client: string, job: () => Promise<Result>): Promise<Result> {
    const result = (this.lastOf.get(client) ?? Promise.resolve()).then(() => this.mutex.runExclusive(job));
    const forget = (): void => void (this.lastOf.get(client) === settled && this.lastOf.delete(client));
    const settled: Promise<void> = result.then(forget, forget);
    this.lastOf.set(client, settled);
    return result;
  }
}
