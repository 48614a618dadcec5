/**
 * Runs asynchronous actions one at a time, in the order in which they were submitted. A failed action does not prevent
 * the next one from running.
 */
export class Mutex {
  private last: Promise<unknown> = Promise.resolve();

  runExclusive<Result>(action: () => Promise<Result>): Promise<Result> {
    const result = this.last.then(action);
    this.last = result.catch(() => undefined);
    return result;
  }

  /** Resolves when all actions submitted so far have finished. */
  async waitForUnlock(): Promise<void> {
    await this.last;
  }
}
