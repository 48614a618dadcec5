import type { TxManager } from "../ports";

/**
 * Runs `step` while this process holds the sender's lease, after finishing what a crash left open. Undefined if it does
 * not hold the lease, or lost it before the step ended.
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
