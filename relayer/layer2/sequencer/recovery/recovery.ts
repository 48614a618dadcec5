import { hexlify } from "ethers";
import { insist } from "../../../../runtime/async/loop";
import { TimeSlices } from "../../../../runtime/async/timeSlices";
import { RelayerError, retriableError } from "../../../../runtime/errors";
import { same } from "../../../../protocol/layer2/transition/authority";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import { MAX_QUEUE_LAG_SECONDS } from "../../../../protocol/layer2/transition/seats";
import type { TransactionDigests } from "../../../../protocol/layer2/transactions/transactions";
import type { Clock } from "../../../../runtime/ports";
import type { KnownSigners } from "../../signatures/knownSigners";
import { Assembler, type Prepared } from "../batches/assembler";
import { NextHeader, parentOf } from "../batches/nextHeader";
import { Batcher, RebaseNeeded, notFinal } from "../batches/batcher";
import { Engine, type RulesPort, type SealedBatch } from "../execution/engine";
import type { EmitSequencer } from "../sequencerEvents";
import { decodeRecord, encodeRecord } from "../storage/logRecord";
import { nonceOf, receiptOf } from "../batches/pendingState";
import type { BatchLimits } from "../batches/batchLimits";
import type { ChainHead, ChainState, PostingChain, QueueSource, SettledHead, StateSource } from "../sequencerPorts";
import type { Progress, Receipts } from "../execution/receipts";
import { LEDGER_REJECTIONS, rejected } from "../rejections";
import { Replay, checkpointFor, transactionsBehind } from "../batches/replay";
import type { FinishLog, LogSession, SequencerLog } from "../storage/logPort";
import { decodeState, encodeState, type StoredState } from "../storage/stateFile";
import { placeAgain } from "../batches/freeLeaves";
import { WorkBudget } from "../batches/workBudget";
import type { RateLimitParams } from "../../../../protocol/layer2/batches/batchRateLimiter";
import { lastingBatch, type Failover } from "./failover";
import { Indexes, type PendingIndexes } from "./indexes";
import { postedElsewhere, takeOverRequired } from "./takeOverErrors";
import type { RepricingRisk } from "../execution/gasLimit";

/**
 * Maximum number of batches sealed to catch up with the L1 queue, so that acknowledged transactions become valid again.
 * The limit is needed because a flood of queue entries may never end.
 */
const MAX_CATCH_UPS = 16;
/** Longest delay before layer 1 is read again. */
const MAX_BACKOFF_MS = 2_000;

/** The sequencer's working state, which every recovery rebuilds. */
export interface RecoveredState extends PendingIndexes {
  readonly log: SequencerLog;
  readonly engine: Engine;
  readonly assembler: Assembler;
  readonly batcher: Batcher;
  readonly nextHeader: NextHeader;
  /**
   * True from a confirmed takeover until the next batch is sealed. That batch is due at once, because it is what stops
   * another sequencer with the same key.
   */
  isUnannounced: boolean;
  /** Timestamp of the latest sealed batch. */
  time: bigint;
  /** When the open batch got its timestamp, on both clocks, because the monotonic one stops in a suspended machine. */
  openedAt: { readonly monotonic: number; readonly now: number };
  /** How long the open batch stays open if it could not consume all L1 queue entries (see `WorkBudget.holdMs`). */
  holdMs: number;
}

export interface RecoveryOptions {
  readonly limits: BatchLimits;
  readonly work: RateLimitParams;
  /**
   * The operator's confirmation that no other sequencer with this key is running. It counts until this process has
   * recovered once, or has found another one holding the lease.
   */
  readonly takeOver: boolean;
  /** Interval at which L1 is polled. */
  readonly pollMs: number;
}

export interface RecoveryDeps {
  readonly crypto: LedgerCrypto;
  readonly digests: TransactionDigests;
  readonly signers: KnownSigners;
  readonly rules: RulesPort;
  readonly repricing: RepricingRisk;
  readonly queue: QueueSource;
  readonly chain: PostingChain;
  readonly states: StateSource;
  readonly clock: Clock;
  readonly emit: EmitSequencer;
}

/** A state from which the sequencer can continue. */
interface Restored {
  readonly engine: Engine;
  readonly indexes: Indexes;
  /** The timestamp of the latest sealed batch. */
  readonly time: bigint;
  /** The sealed batches that may have to be posted. */
  readonly sealed: readonly SealedBatch[];
  /** The log, or the transactions to execute again together with the function that logs their execution. */
  readonly log: SequencerLog | { readonly transactions: readonly Prepared[]; readonly write: FinishLog };
}

/** The parts of one attempt to recover. */
interface Attempt {
  readonly session: LogSession;
  readonly failover: Pick<Failover, "follows" | "settled" | "hasDiverged">;
  readonly signal: AbortSignal;
  /** True once the recovery has relied on the operator's confirmation. */
  isTakeOver: boolean;
  /** Number of transactions replayed so far. */
  transactions: number;
}

/**
 * Restores the sequencer's pending state from the write-ahead log. If there is no log, or another sequencer has posted
 * a batch, it restores the state from L1 instead.
 */
export class Recovery {
  /**
   * Time from the first to the latest failure of the step that is being repeated. It is undefined for a recovery that
   * is merely slow, which no other process could finish sooner.
   */
  failingMs: number | undefined;
  private isConfirmed: boolean;

  constructor(
    private readonly options: RecoveryOptions,
    private readonly deps: RecoveryDeps,
    /** Filled with the recovered receipts and batch progress. */
    private readonly found: {
      readonly receipts: Receipts;
      readonly progress: Progress;
    },
  ) {
    this.isConfirmed = options.takeOver;
  }

  /**
   * Recovers the pending state from the log and L1. A standby stays in this call until it has become the leader.
   * @throws A non-retriable {@link RelayerError} if the operator has to intervene.
   */
  async recover(session: LogSession, failover: Attempt["failover"], signal: AbortSignal): Promise<RecoveredState> {
    const { clock, chain, emit } = this.deps;
    const attempt: Attempt = { session, failover, signal, isTakeOver: false, transactions: 0 };
    const began = clock.monotonic();
    if (session.isCopy) this.requireConfirmation(attempt, takeOverRequired("copy"));
    const log = await this.openLog(attempt);
    try {
      const { replay, indexes } = await this.replayLog(log, attempt);
      // A standby may have replayed for days, so everything about layer 1 is read again.
      const { head, foreign } = await this.insist(() => this.compareWithLayer1(replay, signal), signal);
      // The next session replays from a checkpoint that precedes the rollback.
      if (!replay.hasAllAfter(head.number)) throw new RebaseNeeded("final batches were rolled back");
      const budget = new WorkBudget(this.options.work, await this.insist(() => chain.work(signal), signal));
      const restored =
        foreign === undefined
          ? continued(log, replay, indexes, head)
          : await this.takeOver(log, head, foreign, attempt);
      const recovered = await this.settleIn(restored, head, budget, attempt);
      await session.adopt();
      this.isConfirmed = false;
      const { transactions } = attempt;
      const milliseconds = Math.round(clock.monotonic() - began);
      emit({ kind: "recovered", batch: recovered.engine.sealed, transactions, milliseconds });
      return recovered;
    } catch (error) {
      await log.close().catch(() => undefined);
      throw error;
    }
  }

  /** Opens the log. If there is none, the process that becomes the leader creates it from the state on layer 1. */
  private async openLog(attempt: Attempt): Promise<SequencerLog> {
    const { session, signal } = attempt;
    const { chain } = this.deps;
    do {
      const log = await session.open();
      if (log !== undefined) return log;
    } while (await this.follows(attempt));
    const state = await this.insist(async () => this.stateAt(await chain.head(signal), signal), signal);
    // A sequencer that is running posts at least one batch in every challenge window, and has a log.
    const hasPosted = state.number > 0n && state.posters.has(hexlify(chain.poster));
    if (hasPosted) this.requireConfirmation(attempt, takeOverRequired("empty"));
    return (await session.create(state.number, encodeState(state)))([]);
  }

  /** See `Failover.follows`. Another lease holder disproves the operator's confirmation, which then no longer counts. */
  private follows({ failover, signal }: Attempt, replay?: Replay): Promise<boolean> {
    const onRejected = (): void => {
      this.isConfirmed = false;
      replay?.requireAgreement();
    };
    return failover.follows(onRejected, signal);
  }

  /** Replays the log from a checkpoint, until this process is the leader and has reached the end. */
  private async replayLog(log: SequencerLog, attempt: Attempt): Promise<{ replay: Replay; indexes: Indexes }> {
    const { session, failover, signal } = attempt;
    const { chain, signers } = this.deps;
    const { receipts } = this.found;
    const [head, settled] = await this.insist(() => Promise.all([chain.head(signal), chain.settled(signal)]), signal);
    const checkpoint = checkpointFor(log, head.number);
    const stored = await decodeState(checkpoint.file, await log.readCheckpoint(checkpoint), signers);
    const { engine, indexes } = this.engineAt(stored);
    await indexes.build(signal);
    // Another leader may have replaced transactions of which this process still has receipts.
    receipts.clear();
    const isAlone = session.term !== undefined;
    const replay = new Replay(engine, stored.time, {
      crypto: signers,
      insist: (step) => this.insist(step, signal),
      // A standby that disagrees with the leader must never replace the leader's results with its own.
      mayRebuild: (batch) => {
        failover.hasDiverged = true;
        return batch > head.number && (isAlone || this.isConfirmed);
      },
      executed: (prepared, execution, nonce) => {
        attempt.transactions += 1;
        receipts.put(receiptOf(prepared, execution, nonce));
      },
      dropped: (prepared, result) => this.drop(prepared, LEDGER_REJECTIONS[result]),
    });
    const slices = new TimeSlices();
    const lasting = lastingBatch(head, settled);
    for await (const section of log.read(checkpoint, () => this.follows(attempt, replay))) {
      for (const [at, bytes] of section.records.entries()) {
        await replay.take(section, at, decodeRecord(bytes));
        replay.forget(failover.settled > lasting ? failover.settled : lasting);
        await slices.next();
        signal.throwIfAborted();
      }
    }
    return { replay, indexes };
  }

  /** Returns the latest batch on layer 1. If it is not from this log, `foreign` is the state after it. */
  private async compareWithLayer1(
    { sealed, engine }: Replay,
    signal: AbortSignal,
  ): Promise<{ readonly head: ChainHead; readonly foreign?: ChainState }> {
    const { chain } = this.deps;
    const isForeign = async (found: SettledHead): Promise<boolean> => {
      const own = sealed.find(({ header }) => header.number === found.number);
      return own === undefined ? found.number > engine.sealed : !(await chain.isPosted(own, found, signal));
    };
    const head = await chain.head(signal);
    if (!(await isForeign(head))) return { head };
    if (!(await isForeign(await chain.settled(signal)))) throw notFinal(head.number);
    return { head, foreign: await this.stateAt(head, signal) };
  }

  /**
   * Builds the working state. If transactions must be re-executed, their new records atomically replace the end of the
   * log.
   */
  private async settleIn(
    { engine, indexes, time, sealed, log }: Restored,
    head: ChainHead,
    budget: WorkBudget,
    { signal, isTakeOver }: Attempt,
  ): Promise<RecoveredState> {
    const { options, deps } = this;
    const batches = [...sealed];
    let written: SequencerLog;
    if ("transactions" in log) {
      const records: Uint8Array[] = [];
      const assembler = new Assembler(
        engine,
        options.limits,
        (record) => records.push(encodeRecord(record)),
        deps.repricing,
      );
      const from = engine.sealed;
      const counts = await this.executeAgain(
        assembler,
        budget,
        time,
        log.transactions,
        (batch) => batches.push(batch),
        signal,
      );
      written = await log.write(records);
      deps.emit({ kind: "rebased", from, ...counts });
    } else written = log;
    const batcher = new Batcher(deps.chain, deps.emit, head.number, budget);
    for (const batch of batches) batcher.add(batch);
    this.found.progress.sealed = engine.sealed;
    // A batch ages during an outage too. Otherwise, a late move would get the timestamp from before the outage.
    const ageMs = 1_000 * Number(head.now - (engine.open?.header.time ?? head.now));
    return {
      ...(await indexes.promote(signal)),
      log: written,
      engine,
      assembler: new Assembler(
        engine,
        options.limits,
        (record) => written.append(encodeRecord(record)),
        deps.repricing,
      ),
      batcher,
      nextHeader: new NextHeader(deps.queue, deps.clock),
      isUnannounced: isTakeOver,
      time: batches.findLast(({ header }) => header.number === engine.sealed)?.header.time ?? time,
      openedAt: { monotonic: deps.clock.monotonic(), now: deps.clock.now() - ageMs },
      holdMs: 0,
    };
  }

  private async executeAgain(
    assembler: Assembler,
    budget: WorkBudget,
    parentTime: bigint,
    again: readonly Prepared[],
    onSealed: (batch: SealedBatch) => void,
    signal: AbortSignal,
  ): Promise<{ readonly again: number; readonly dropped: number }> {
    const { engine } = assembler;
    const next = new NextHeader(this.deps.queue, this.deps.clock);
    let time = parentTime;
    let dropped = 0;
    let catchUps = 0;
    const { entries } = this.options.limits;
    const slices = new TimeSlices();
    for (const prepared of again) {
      await slices.next();
      for (;;) {
        if (engine.open === undefined) {
          // Catch-up batches ignore the work budget, so they may have to wait for the L1 batch rate limit.
          const max = catchUps > 0 ? entries : budget.entries(engine, entries);
          await assembler.begin(await next.read(parentOf(engine, time), max, signal));
        }
        const nonce = nonceOf(engine, prepared);
        const execution = await assembler.add(placeAgain(engine, prepared));
        const catchesUp = execution?.result === RESULT.WrongTime && lagsQueue(engine) && catchUps++ < MAX_CATCH_UPS;
        if (execution === undefined || catchesUp) {
          const batch = assembler.seal();
          time = batch.header.time;
          onSealed(batch);
          continue;
        }
        if (execution.result === RESULT.Applied) this.found.receipts.put(receiptOf(prepared, execution, nonce));
        else {
          dropped += 1;
          this.drop(prepared, LEDGER_REJECTIONS[execution.result]);
          assembler.note({ kind: "dropped", result: execution.result, bytes: prepared.bytes });
        }
        break;
      }
    }
    return { again: again.length - dropped, dropped };
  }

  /**
   * Continues from a posted batch that is not in this log, once the follower has verified that the batch is valid. If
   * this sequencer's own account posted it, a second process may be running, so the operator must confirm.
   */
  private async takeOver(log: SequencerLog, head: ChainHead, state: ChainState, attempt: Attempt): Promise<Restored> {
    if (same(state.poster, this.deps.chain.poster)) this.requireConfirmation(attempt, postedElsewhere(head));
    const transactions = await transactionsBehind(state.passed, log, this.deps);
    await log.close();
    const write = await attempt.session.create(state.number, encodeState(state));
    return { ...this.engineAt(state), time: state.time, sealed: [], log: { transactions, write } };
  }

  /** Throws `rejection` unless the operator has confirmed a takeover. */
  private requireConfirmation(attempt: Attempt, rejection: RelayerError): void {
    if (!this.isConfirmed) throw rejection;
    attempt.isTakeOver = true;
  }

  /** Returns the follower's state after the batch `head`. */
  private async stateAt(head: ChainHead, signal: AbortSignal): Promise<ChainState> {
    const state = await this.deps.states.latest(signal);
    if (state.number !== head.number) throw retriableError("the latest batch on chain changed while it was read");
    return state;
  }

  /** Repeats a step that needs layer 1. Giving up would discard a replay that can have taken minutes. */
  private insist<Value>(step: () => Promise<Value>, signal: AbortSignal): Promise<Value> {
    const { clock, emit } = this.deps;
    let failedAt: number | undefined;
    const onError = (error: unknown, retryInMs: number): void => {
      failedAt ??= clock.monotonic();
      this.failingMs = clock.monotonic() - failedAt;
      emit({ kind: "failed", part: "sequencer", error, retryInMs });
    };
    return insist(step, { clock, maxBackoffMs: MAX_BACKOFF_MS, onError }, signal).finally(() => {
      this.failingMs = undefined;
    });
  }

  private drop(prepared: Prepared, code: Parameters<typeof rejected>[0]): void {
    const before = this.found.receipts.get(prepared.hash);
    const { kind } = prepared.signed.transaction;
    const place = before?.place ?? { batch: 0n, segment: 0, position: 0 };
    this.found.receipts.put({
      hash: prepared.hash,
      kind,
      place,
      nonce: before?.nonce,
      leaves: [],
      dropped: rejected(code),
    });
  }

  private engineAt({ ledger, number }: StoredState): Pick<Restored, "engine" | "indexes"> {
    const { digests, signers, rules, clock } = this.deps;
    const { work, pollMs } = this.options;
    const engine = new Engine(ledger, number, { digests, crypto: signers, rules });
    return { engine, indexes: new Indexes(engine, clock, { rates: work.rates, pollMs }) };
  }
}

/** Ends a replay of a log that layer 1 agrees with. */
function continued(log: SequencerLog, replay: Replay, indexes: Indexes, head: ChainHead): Restored {
  const rebuild = replay.finish(head);
  const { engine, time, sealed } = replay;
  if (rebuild === undefined) return { engine, indexes, time, sealed, log };
  const write: FinishLog = async (records) => {
    await log.rewrite(rebuild.section, [...rebuild.retained, ...records]);
    return log;
  };
  return { engine, indexes, time, sealed, log: { transactions: rebuild.transactions, write } };
}

/** Returns true if the open batch lags so far behind the L1 queue that no game can start in it. */
function lagsQueue({ open }: Engine): boolean {
  return open !== undefined && open.header.queueTime + MAX_QUEUE_LAG_SECONDS < open.header.time;
}
