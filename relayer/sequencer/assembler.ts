import type { Clock } from "../base/ports";
import { decodeEntry } from "../../protocol/ledger/entries";
import type { SignedTransaction } from "../../protocol/ledger/transactions";
import type { BatchHeader, Engine, Execution, SealedBatch } from "./engine";
import type { LogRecord } from "./logRecord";
import { entryFits, fitOf, type BatchLimits } from "./batchLimits";
import type { QueueSource, QueueView } from "./sequencerPorts";
import type { Halt } from "../../protocol/ledger/gameClock";

/** Safety margin for this machine's clock, which may be ahead of layer 1's. */
const CLOCK_MARGIN_SECONDS = 60n;

/** Layer 1's time in Unix seconds, as far as this machine's clock can tell: batches are dated by it. */
export const certainSeconds = (nowMs: number): bigint => BigInt(Math.floor(nowMs / 1_000)) - CLOCK_MARGIN_SECONDS;

/** A signed transaction with its bytes in a segment, and its hash: that of the bytes without the prefix for `at`. */
export interface Prepared {
  readonly signed: SignedTransaction;
  readonly bytes: Uint8Array;
  readonly hash: Uint8Array;
}

/** Decides where segments and batches end, and logs each step of the engine after it succeeded. */
export class Assembler {
  constructor(
    readonly engine: Engine,
    private readonly limits: BatchLimits,
    private readonly record: (record: LogRecord) => void,
  ) {}

  /** Opens a batch and consumes its queue entries; on a failure no batch stays open. */
  async begin(header: BatchHeader): Promise<void> {
    const { engine } = this;
    engine.begin(header);
    const steps: LogRecord[] = [{ kind: "open", header }];
    try {
      for (;;) {
        const count = await this.consumeSegment();
        if (count > 0) steps.push({ kind: "entries", count });
        if (engine.nextEntryMeter() === undefined) break;
        engine.cut();
        steps.push({ kind: "cut" });
      }
    } catch (error) {
      engine.abandon();
      throw error;
    }
    for (const step of steps) this.record(step);
  }

  /** Executes a transaction in the open batch; undefined if the batch must be sealed first. */
  async add({ signed, bytes }: Prepared, mostLeaves?: number): Promise<Execution | undefined> {
    const { engine, limits } = this;
    const bodyBytes = bytes.length - 64 * signed.signatures.length;
    const fit = fitOf(engine, signed, bodyBytes, limits);
    if (fit === "seal") return undefined;
    if (fit === "cut") {
      engine.cut();
      this.record({ kind: "cut" });
    }
    const execution = await engine.execute(signed, mostLeaves);
    if (execution.result === 0) this.record({ kind: "transaction", bytes });
    return execution;
  }

  /** Logs a record that does not change the state. */
  note(record: LogRecord & { readonly kind: "dropped" }): void {
    this.record(record);
  }

  seal(): SealedBatch {
    const sealed = this.engine.seal();
    this.record({ kind: "seal", number: sealed.header.number, stateHash: sealed.state.hash });
    return sealed;
  }

  /** Consumes as many entries as fit into one segment. */
  private async consumeSegment(): Promise<number> {
    const { engine } = this;
    for (let count = 0; ; count++) {
      const meter = engine.nextEntryMeter();
      const segment = engine.open?.segment;
      if (meter === undefined || segment === undefined || !entryFits(segment, meter)) return count;
      await engine.consume(1);
    }
  }
}

/** Opens the next batch with the pending queue entries. */
export async function openBatch(
  assembler: Assembler,
  parentTime: bigint,
  { queue, clock, most }: { readonly queue: QueueSource; readonly clock: Clock; readonly most: number },
  signal: AbortSignal,
): Promise<void> {
  const { engine } = assembler;
  const view = await queue.queue(engine.ledger.queue, most + 1, signal);
  const halt = (at: bigint): Promise<Halt> => queue.movesHaltAt(at, signal);
  await assembler.begin(await headerFor({ number: engine.sealed, time: parentTime }, view, most, halt, clock.now()));
}

/**
 * Header of the next batch. Its time is layer 1's, or this machine's if layer 1's is far behind, and never decreases.
 * @param queue Entries from the parent's position on; one more than `most` if there are that many.
 */
export function headerFor(
  parent: { readonly number: bigint; readonly time: bigint },
  queue: QueueView,
  most: number,
  movesHaltAt: (time: bigint) => Promise<Halt>,
  nowMs: number,
): Promise<BatchHeader> {
  const local = certainSeconds(nowMs);
  const time = [parent.time, queue.knownUntil, local].reduce((a, b) => (a > b ? a : b));
  const entries = queue.entries.slice(0, most);
  const left = queue.entries[most];
  const bounds = [time, queue.knownUntil - 1n];
  if (left !== undefined) bounds.push((decodeEntry(left)?.queuedAt ?? 0n) - 1n);
  const queueTime = bounds.reduce((a, b) => (a < b ? a : b));
  return movesHaltAt(time).then((movesHalt) => ({ number: parent.number + 1n, time, queueTime, movesHalt, entries }));
}
