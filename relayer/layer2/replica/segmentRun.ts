import type { BatchContext } from "../../../protocol/layer2/transition/authority";
import { decodeL1QueueEntry, type L1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { executeSegment, type SegmentResult } from "../../../protocol/layer2/batches/segment";
import type { RulesExecutor } from "../../../sdk/rules/rulesExecutor";

/** Returns the encoded L1 queue entry with the given number, as queued on layer 1. */
export type EntryBytes = (number: bigint) => Uint8Array;

/** Result of an executed segment that is not committed yet. */
export interface SegmentRun extends SegmentResult {
  /** Entries read, in order; the last one may not have been consumed. */
  readonly read: readonly Uint8Array[];
}

/** Executes a segment on a ledger; the caller commits or discards the changes. */
export async function runSegment(
  ledger: Ledger,
  body: Uint8Array,
  entryAt: EntryBytes,
  context: BatchContext,
  rules: RulesExecutor,
): Promise<SegmentRun> {
  const read: Uint8Array[] = [];
  const entry = (number: bigint): L1QueueEntry => {
    const bytes = entryAt(number);
    const decoded = decodeL1QueueEntry(bytes);
    if (decoded === undefined) {
      throw new RangeError(
        `L1 queue entry ${number} is malformed. The rollup contract only queues valid entries, so this node's copy ` +
          "of the entry is wrong",
      );
    }
    read.push(bytes);
    return decoded;
  };
  const steps = executeSegment(ledger, body, ledger.queue, entry, context);
  let step = steps.next();
  while (step.done !== true) step = steps.next(await rules.execute(step.value));
  return { ...step.value, read };
}
