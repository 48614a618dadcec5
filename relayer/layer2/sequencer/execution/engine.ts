import type { BatchContext } from "../../../../protocol/layer2/transition/authority";
import type { PostedSegment } from "../../../../protocol/layer2/batch";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { decodeL1QueueEntry } from "../../../../protocol/layer2/transactions/l1QueueEntries";
import type { Ledger, LedgerState, Undo } from "../../../../protocol/layer2/ledger/ledger";
import { METER, meterOf } from "../../../../protocol/layer2/batches/meter";
import { RESULT, type Result } from "../../../../protocol/layer2/transition/result";
import type { Asking, RulesResult, RulesCall } from "../../../../protocol/layer2/transition/rulesCall";
import {
  encodeSigned,
  type SignedTransaction,
  type TransactionDigests,
} from "../../../../protocol/layer2/transactions/transactions";
import { applyL1QueueEntry, applyTransaction } from "../../../../protocol/layer2/transition/transition";
import type { GasMeter } from "../../../../sdk/rules/rules";
import { hexlify } from "ethers";
import { RelayerError } from "../../../../runtime/errors";
import { Draft, type Change } from "./draft";
import type { Halt } from "../../../../protocol/layer2/transition/gameClock";

/** Inputs of a batch, fixed when it is opened. */
export interface BatchHeader {
  readonly number: bigint;
  /** The batch's L2 timestamp, in Unix seconds. */
  readonly time: bigint;
  readonly queueTime: bigint;
  readonly movesHalt: Halt;
  /** The L1 queue entries that the batch consumes, starting where the parent batch stopped. */
  readonly entries: readonly Uint8Array[];
}

/** A batch that has been closed, so its content no longer changes. */
export interface SealedBatch {
  readonly header: BatchHeader;
  readonly state: LedgerState;
  readonly segments: readonly PostedSegment[];
  /** The result codes of each segment. Within a segment, L1 queue entries come first, followed by transactions. */
  readonly results: readonly (readonly Result[])[];
  readonly transactions: number;
}

/** Position of a transaction. */
export interface Place {
  readonly batch: bigint;
  readonly segment: number;
  /** The transaction's index in its segment, counting the L1 queue entries that precede it. */
  readonly position: number;
}

export type Execution = {
  /**
   * Gas of the transaction's calls to a game's rules contract. For an applied transaction, this is all the gas granted
   * to those calls, because L1 charges that amount. For a rejected transaction, it is the gas actually used.
   */
  readonly gas: bigint;
} & (
  | { readonly result: Exclude<Result, 0> }
  | { readonly result: 0; readonly place: Place; readonly changes: readonly Change[] }
);

/**
 * Executes calls to a game's rules contract. If a call's result is unavailable, the promise must reject instead of
 * returning a guess.
 */
export interface RulesPort {
  /** @param meter Counts the gas that the call uses. */
  execute(call: RulesCall, meter: GasMeter): Promise<RulesResult>;
}

export interface EngineDeps {
  readonly digests: TransactionDigests;
  readonly crypto: LedgerCrypto;
  readonly rules: RulesPort;
}

/** Receives changes of the pending state synchronously. */
export interface EngineListener {
  changed(changes: readonly Change[]): void;
  /** Called when previously reported changes have been rolled back. */
  takenBack(): void;
}

interface OpenSegment {
  entries: number;
  meter: number;
  bytes: number;
  readonly parts: Uint8Array[];
  readonly results: Result[];
}

interface OpenBatch {
  readonly header: BatchHeader;
  readonly context: BatchContext;
  readonly segments: PostedSegment[];
  readonly results: Result[][];
  readonly undos: Undo[];
  readonly before: bigint;
  readonly gasBefore: bigint;
  segment: OpenSegment;
  queue: bigint;
  transactions: number;
  bytes: number;
}

/**
 * Size in bytes of the prefix before a segment's transactions. The prefix holds the number of L1 queue entries that the
 * segment consumes.
 */
const SEGMENT_HEAD = 1;

/**
 * Executes transactions on the pending L2 state. The caller decides where segments and batches end, so the sequencer's
 * log can be replayed exactly. This class is not reentrant.
 */
export class Engine {
  private batch: OpenBatch | undefined;
  /** Undo data of the last sealed batch, for `unseal`. */
  undos: readonly Undo[] = [];
  private listener: EngineListener | undefined;

  /** @param number The number of the batch whose resulting state `ledger` currently holds. */
  constructor(
    readonly ledger: Ledger,
    private number: bigint,
    private readonly deps: EngineDeps,
  ) {}

  /** Number of the latest sealed batch. */
  get sealed(): bigint {
    return this.number;
  }

  /** Total number of L1 queue entries that will have been consumed once the open batch is sealed. */
  get consumed(): bigint {
    return this.batch?.context.queueTo ?? this.ledger.queue;
  }

  /** The open batch, if any. */
  get open():
    | {
        readonly header: BatchHeader;
        readonly context: BatchContext;
        readonly transactions: number;
        readonly segments: number;
        readonly bytes: number;
        /** Total gas granted to calls to game rules in this batch. */
        readonly gas: bigint;
        /** Number of L1 queue entries that the batch still has to consume. */
        readonly waiting: number;
        readonly segment: { readonly count: number; readonly meter: number; readonly bytes: number };
      }
    | undefined {
    if (this.batch === undefined) return undefined;
    const { header, context, transactions, segments, segment, bytes, queue, before } = this.batch;
    return {
      header,
      context,
      transactions,
      segments: segments.length,
      bytes: bytes + segment.bytes,
      gas: this.ledger.gas - this.batch.gasBefore,
      waiting: header.entries.length - Number(queue - before),
      segment: { count: segment.results.length, meter: segment.meter, bytes: segment.bytes },
    };
  }

  listen(listener: EngineListener): void {
    this.listener = listener;
  }

  begin(header: BatchHeader): void {
    if (this.batch !== undefined) {
      throw new TypeError(
        `internal error: cannot begin batch ${header.number} while batch ${this.batch.header.number} is open`,
      );
    }
    if (header.number !== this.number + 1n) {
      throw new TypeError(
        `internal error: cannot begin batch ${header.number}, because the next batch must be ${this.number + 1n}`,
      );
    }
    const queue = this.ledger.queue;
    const { time, queueTime, movesHalt } = header;
    const { digests, crypto } = this.deps;
    this.batch = {
      header,
      context: { time, queueTime, queueTo: queue + BigInt(header.entries.length), movesHalt, digests, crypto },
      segments: [],
      results: [],
      undos: [],
      before: queue,
      gasBefore: this.ledger.gas,
      segment: newSegment(),
      queue,
      transactions: 0,
      bytes: 0,
    };
  }

  /** Returns the proof cost of the open batch's next L1 queue entry, or undefined if no entries remain. */
  nextEntryMeter(): number | undefined {
    const batch = this.requireOpen();
    const bytes = batch.header.entries[Number(batch.queue - batch.before)];
    return bytes === undefined ? undefined : meterOf(requireEntry(bytes));
  }

  /** Consumes the next queue entries; they must come before the segment's transactions. */
  async consume(count: number): Promise<void> {
    const batch = this.requireOpen();
    const { segment } = batch;
    if (segment.parts.length > 0) {
      throw new TypeError(
        "internal error: L1 queue entries must come first in a segment, but the current segment of batch " +
          `${batch.header.number} already has transactions`,
      );
    }
    for (let i = 0; i < count; i++) {
      const bytes = batch.header.entries[Number(batch.queue - batch.before)];
      if (bytes === undefined) {
        throw new TypeError(
          `internal error: cannot consume L1 queue entry ${batch.queue}, because the header of batch ` +
            `${batch.header.number} does not include it`,
        );
      }
      const entry = requireEntry(bytes);
      const draft = new Draft(this.ledger);
      const result = await this.drive(applyL1QueueEntry(draft, entry, batch.queue + 1n, batch.context), { used: 0n });
      batch.queue += 1n;
      segment.entries += 1;
      segment.meter += meterOf(entry);
      segment.results.push(result);
      // A rejected entry changes no leaves, but the gas of its calls to game rules is still counted.
      const changes = draft.apply();
      if (result === RESULT.Applied) this.listener?.changed(changes);
    }
  }

  /**
   * Executes a transaction and adds it to the open batch if it succeeds. A transaction that would create more than
   * `maxLeaves` leaves is rejected with `TreeFull`.
   */
  async execute(signed: SignedTransaction, maxLeaves = Infinity): Promise<Execution> {
    const batch = this.requireOpen();
    const { segment, header, context } = batch;
    const { transaction, signature } = signed;
    const draft = new Draft(this.ledger);
    const step = {
      view: draft,
      transaction,
      signature,
      at: signed.at,
      clock: header.time,
      queue: batch.queue,
      context,
    };
    const meter: GasMeter = { used: 0n };
    const result = await this.drive(applyTransaction(step), meter);
    if (result !== RESULT.Applied) return { result, gas: meter.used };
    if (draft.nextLeaf - this.ledger.nextLeaf > maxLeaves) return { result: RESULT.TreeFull, gas: meter.used };
    const changes = draft.apply();
    const place = { batch: header.number, segment: batch.segments.length, position: segment.results.length };
    const bytes = encodeSigned(signed);
    segment.parts.push(bytes);
    segment.bytes += bytes.length;
    segment.meter += METER[transaction.kind];
    segment.results.push(RESULT.Applied);
    batch.transactions += 1;
    this.listener?.changed(changes);
    return { result, place, changes, gas: BigInt(draft.gas) };
  }

  /** Closes the current segment and starts a new one. */
  cut(): void {
    const batch = this.requireOpen();
    const { segment } = batch;
    const body = new Uint8Array(segment.bytes);
    body[0] = segment.entries;
    let offset = SEGMENT_HEAD;
    for (const part of segment.parts) {
      body.set(part, offset);
      offset += part.length;
    }
    batch.undos.push(this.ledger.commit(batch.queue));
    batch.segments.push({ body, claimed: this.ledger.state().hash });
    batch.results.push(segment.results);
    batch.bytes += segment.bytes;
    batch.segment = newSegment();
  }

  /** Seals the open batch. An empty batch is given one empty segment. */
  seal(): SealedBatch {
    const batch = this.requireOpen();
    if (batch.segment.results.length > 0 || batch.segments.length === 0) this.cut();
    if (batch.queue !== batch.context.queueTo) {
      throw new TypeError(
        `internal error: cannot seal batch ${batch.header.number}, because it has consumed the L1 queue up to ` +
          `entry ${batch.queue} instead of ${batch.context.queueTo}`,
      );
    }
    this.batch = undefined;
    this.undos = batch.undos;
    this.number = batch.header.number;
    const { header, segments, results, transactions } = batch;
    return { header, state: this.ledger.state(), segments, results, transactions };
  }

  /** Undoes the open batch. */
  abandon(): void {
    const { undos, segment } = this.requireOpen();
    this.ledger.discard();
    this.revert(undos);
    this.batch = undefined;
    if (undos.length > 0 || segment.results.length > 0) this.listener?.takenBack();
  }

  /**
   * Undoes the latest sealed batch. Throws if a batch is currently open.
   * @param undos The value that `undos` had when that batch was sealed.
   */
  unseal(undos: readonly Undo[]): void {
    if (this.batch !== undefined) {
      throw new TypeError(
        `internal error: cannot undo the last sealed batch while batch ${this.batch.header.number} is open`,
      );
    }
    this.revert(undos);
    this.undos = [];
    this.number -= 1n;
    this.listener?.takenBack();
  }

  private async drive(steps: Asking<Result>, meter: GasMeter): Promise<Result> {
    let step = steps.next();
    while (step.done !== true) step = steps.next(await this.callRules(step.value, meter));
    return step.value;
  }

  private async callRules(call: RulesCall, meter: GasMeter): Promise<RulesResult> {
    try {
      return await this.deps.rules.execute(call, meter);
    } catch (error) {
      throw new RelayerError("ENDPOINT_UNAVAILABLE", "a game's rules cannot be called", {
        retriable: true,
        context: { rules: hexlify(call.rules), call: call.call },
        cause: error,
      });
    }
  }

  private revert(undos: readonly Undo[]): void {
    for (const undo of undos.toReversed()) this.ledger.revert(undo);
  }

  private requireOpen(): OpenBatch {
    if (this.batch === undefined) throw new TypeError("no batch is open");
    return this.batch;
  }
}

function newSegment(): OpenSegment {
  return { entries: 0, meter: 0, bytes: SEGMENT_HEAD, parts: [], results: [] };
}

function requireEntry(bytes: Uint8Array): NonNullable<ReturnType<typeof decodeL1QueueEntry>> {
  const entry = decodeL1QueueEntry(bytes);
  if (entry === undefined) throw new TypeError("malformed queue entry");
  return entry;
}
