/** Runs jobs one at a time. Each client has one place in the line, so its further jobs wait behind those of all others. */
export class FairLine {
  private last: Promise<unknown> = Promise.resolve();
  private readonly lastOf = new Map<string, Promise<unknown>>();

  run<Result>(client: string, job: () => Promise<Result>): Promise<Result> {
    const join = (): Promise<Result> => {
      const result = this.last.then(job);
      this.last = result.catch(() => undefined);
      return result;
    };
    const result = (this.lastOf.get(client) ?? Promise.resolve()).then(join);
    const forget = (): void => void (this.lastOf.get(client) === settled && this.lastOf.delete(client));
    const settled: Promise<void> = result.then(forget, forget);
    this.lastOf.set(client, settled);
    return result;
  }
}
