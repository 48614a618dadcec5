/**
 * Runs the tasks one after another, even if some of them fail, and then throws the first error.
 *
 * An offender chooses its own address and statements. It must not be able to protect the offenders after it by making
 * its own task fail.
 */
export async function attemptAll(tasks: readonly (() => Promise<unknown>)[], signal: AbortSignal): Promise<void> {
  const errors: unknown[] = [];
  for (const task of tasks) {
    signal.throwIfAborted();
    await task().catch((error: unknown) => errors.push(error));
  }
  if (errors.length > 0) throw errors[0];
}
