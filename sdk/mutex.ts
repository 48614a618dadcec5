/** Runs actions one at a time, in the order of their calls; a failure does not stop the next one. */
export class Mutex {
  private last: Promise<unknown> = Promise.resolve();

  runExclusive<Result>(action: () => Promise<Result>): Promise<Result> {
    const result = this.last.then(action);
    this.last = result.catch(() => undefined);
    return result;
  }

  /** Resolves when all actions so far have ended. */
  async waitForUnlock(): Promise<void> {
    await this.last;
  }
}
