import { executeSegment, type ExecutedStep, type SegmentResult } from "../../../protocol/layer2/batches/segment";
import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { decodeL1QueueEntry, type L1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import { LIMIT_STEP } from "../../../protocol/layer2/transactions/transactions";
import type { BatchContext } from "../../../protocol/layer2/transition/authority";
import type { RulesCall, RulesResult } from "../../../protocol/layer2/transition/rulesCall";
import type { RulesExecutor } from "../../../sdk/rules/rulesExecutor";
import { setForbidden } from "./ledger";
import { bodyOf, type GeneratedSegment } from "./segmentBody";

export type Cryptography = Pick<BatchContext, "digests" | "crypto">;

/** A call to rules, with its answer and the gas that it used. */
export type TracedCall = RulesCall & { readonly answer: RulesResult; readonly gasUsed: number };
/** An executed entry or transaction, with its calls to rules. */
export type TracedStep = ExecutedStep & { readonly calls: readonly TracedCall[] };

export interface TracedSegment extends SegmentResult {
  readonly context: BatchContext;
  readonly body: Uint8Array;
  /** The entries that were read. The last one may not have been consumed. */
  readonly read: readonly Uint8Array[];
  readonly steps: readonly TracedStep[];
}

/**
 * Executes a segment in TypeScript, without committing it. The forbidden bit that earlier segments have left is cleared
 * first, because it would hide whether this one sets it.
 */
export async function traceSegment(
  ledger: Ledger,
  segment: GeneratedSegment,
  cryptography: Cryptography,
  rules: RulesExecutor,
): Promise<TracedSegment> {
  const { entries, leftBehind, time, queueTime, movesHalt, startsForbidden = false } = segment;
  setForbidden(ledger, startsForbidden);
  const from = ledger.queue;
  const queueTo = from + BigInt(entries.length - leftBehind);
  const context = { time, queueTime, queueTo, movesHalt, ...cryptography };
  const body = bodyOf(segment);
  const read: Uint8Array[] = [];
  const entryAt = (number: bigint): L1QueueEntry => {
    const bytes = entries[Number(number - from)] as Uint8Array;
    read.push(bytes);
    return decodeL1QueueEntry(bytes) as L1QueueEntry;
  };
  const steps: TracedStep[] = [];
  const calls: TracedCall[] = [];
  const execution = executeSegment(ledger, body, from, entryAt, context, (step) => {
    steps.push({ ...step, calls: calls.splice(0) });
  });
  let next = execution.next();
  while (next.done !== true) {
    const meter = { used: 0n };
    const answer = await rules.execute(next.value, meter);
    calls.push({ ...next.value, answer, gasUsed: Number(meter.used) });
    next = execution.next(answer);
  }
  return { ...next.value, context, body, read, steps };
}

/** Returns the lowest gas limit that a prefix can express and that is enough for each of these calls. */
export function lowestLimit(calls: readonly TracedCall[]): number {
  return LIMIT_STEP * Math.max(1, ...calls.map(({ gasUsed }) => Math.ceil(gasUsed / LIMIT_STEP)));
}
