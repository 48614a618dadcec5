import { LIMIT_BYTES, type PostedTransaction } from "../../../../protocol/layer2/transactions/transactions";
import type { BatchHeader, Engine, Execution, SealedBatch } from "../execution/engine";
import type { RepricingRisk } from "../execution/gasLimit";
import type { LogRecord } from "../storage/logRecord";
import { entryFits, fitOf, type BatchLimits } from "./batchLimits";

/**
 * A signed transaction with its encoding in a segment and its hash. The hash excludes the prefixes that the sequencer
 * adds, so it is the hash of what the user submitted.
 */
export interface Prepared {
  readonly signed: PostedTransaction;
  readonly bytes: Uint8Array;
  readonly hash: Uint8Array;
}

/**
 * Assembles transactions and L1 queue entries into segments and batches, and decides where each one ends. Every
 * successful step of the execution engine is recorded in the write-ahead log.
 */
export class Assembler {
  constructor(
    readonly engine: Engine,
    private readonly limits: BatchLimits,
    private readonly record: (record: LogRecord) => void,
    private readonly repricing: RepricingRisk,
  ) {}

  /** Opens a batch and consumes its L1 queue entries. If this fails, the batch is abandoned. */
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
  async add({ signed, bytes }: Prepared, maxLeaves?: number): Promise<Execution | undefined> {
    const { engine, limits } = this;
    // Whether the transaction gets a gas limit is known only after its execution.
    const fit = fitOf(engine, signed, LIMIT_BYTES + bytes.length, limits);
    if (fit === "seal") return undefined;
    if (fit === "cut") {
      engine.cut();
      this.record({ kind: "cut" });
    }
    const gasMargin = this.repricing.isPossible ? false : limits.gasMargin;
    const execution = await engine.execute(signed, { maxLeaves, gasMargin });
    if (execution.result === 0) this.record({ kind: "transaction", bytes: execution.bytes });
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
