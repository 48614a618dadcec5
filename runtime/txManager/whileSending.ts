import type { TxManager } from "../ports";
import { dutyFailureOf } from "./senderDuties";

/**
 * Runs `step` while this process holds the lease on the sending account, after completing any transactions left open by
 * a crash. Returns undefined if the process does not hold the lease, or if the step fails after the lease was lost.
 *
 * A process whose steps hang or keep failing hands the lease over to a standby.
 * @param loop Names the loop that the step belongs to. It must be unique among the account's loops.
 */
export async function whileSending<Result>(
  txManager: Pick<TxManager, "recover" | "reportStep">,
  loop: string,
  step: (signal: AbortSignal) => Promise<Result>,
  signal: AbortSignal,
): Promise<Result | undefined> {
  const term = await txManager.recover(signal);
  if (term === undefined) return undefined;
  let failure: string | undefined;
  txManager.reportStep?.({ kind: "began", loop });
  try {
    return await step(term);
  } catch (error) {
    if (term.aborted && !signal.aborted) return undefined;
    if (!term.aborted) failure = dutyFailureOf(error);
    throw error;
  } finally {
    txManager.reportStep?.({ kind: "ended", loop, failure });
  }
}
