import type { TxManager } from "../ports";

/**
 * Runs `step` while this process holds the lease on the sending account, after completing any transactions left open by
 * a crash. Returns undefined if the process does not hold the lease, or if the step fails after the lease was lost.
 */
export async function whileSending<Result>(
  txManager: Pick<TxManager, "recover">,
  step: (signal: AbortSignal) => Promise<Result>,
  signal: AbortSignal,
): Promise<Result | undefined> {
  const term = await txManager.recover(signal);
  if (term === undefined) return undefined;
  try {
    return await step(term);
  } catch (error) {
    if (term.aborted && !signal.aborted) return undefined;
    throw error;
  }
}
