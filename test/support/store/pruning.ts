import { EVIDENCE_SECONDS, PERIOD_SECONDS } from "../../../relayer/store/retention/retentionWindows";

/** A chain time in Unix seconds. It is years before any machine's clock, which pruning must ignore. */
export const START = 1_000_000_000n;

/** Repeats a pruning step until it is done. */
export async function drain(step: () => Promise<boolean>): Promise<void> {
  for (let steps = 0; await step(); steps++) if (steps > 100) throw new Error("pruning does not end");
}

/** Prunes at the chain time `START`, and again when a retention window of `seconds` has passed. */
export async function pruneAfterWindow(
  step: (time: bigint) => Promise<boolean>,
  seconds = EVIDENCE_SECONDS,
): Promise<void> {
  for (const time of [START, START + seconds + PERIOD_SECONDS]) await drain(() => step(time));
}
