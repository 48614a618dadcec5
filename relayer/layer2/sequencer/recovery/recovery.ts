import { join } from "node:path";
import { hexlify } from "ethers";
import { RESTORE_MARKER, restorePoint } from "../../../../runtime/backup/restoreMarker";
import { RelayerError, retriableError } from "../../../../runtime/errors";
import { same } from "../../../../protocol/layer2/transition/authority";
import type { SessionLeaf } from "../../../../protocol/layer2/ledger/leaves";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import { MAX_QUEUE_LAG_SECONDS } from "../../../../protocol/layer2/transition/seats";
import type { TransactionDigests } from "../../../../protocol/layer2/transactions/transactions";
import type { Clock } from "../../../../runtime/ports";
import type { KnownSigners } from "../../signatures/knownSigners";
import { Reservations } from "../quotas/reservations";
import { Assembler, type Prepared } from "../batches/assembler";
import { NextHeader, parentOf } from "../batches/nextHeader";
import { Batcher, notFinal } from "../batches/batcher";
import type { Change } from "../execution/draft";
import { Engine, type EngineDeps, type RulesPort, type SealedBatch } from "../execution/engine";
import type { EmitSequencer } from "../sequencerEvents";
import { encodeRecord } from "../storage/logRecord";
import { OwnerIndex } from "../execution/ownerIndex";
import { leafOf, nonceOf, receiptOf } from "../batches/pendingState";
import type { BatchLimits } from "../batches/batchLimits";
import type { ChainHead, PostingChain, QueueSource, SettledHead, StateSource } from "../sequencerPorts";
import type { Progress, Receipts } from "../execution/receipts";
import { LEDGER_REJECTIONS, rejected } from "../rejections";
import { replay, transactionsBehind, type Replayed } from "../batches/replay";
import { writeState, type StoredState } from "../storage/stateFile";
import { WriteAheadLog } from "../storage/writeAheadLog";
import { FreeLeaves, placeAgain } from "../batches/freeLeaves";
import { Timeouts } from "../intake/timeouts";
import { WorkBudget } from "../batches/workBudget";
import type { RateLimitParams } from "../../../../protocol/layer2/batches/batchRateLimiter";

/**
 * Maximum number of batches sealed to catch up with the L1 queue, so that acknowledged transactions become valid again.
 * The limit is needed because a flood of queue entries may never end.
 */
const MAX_CATCH_UPS = 16;
/** Time in seconds that a running sequencer is given to get a sealed batch onto the chain. */
const POSTING_SECONDS = 90;

/** The sequencer's working state, which every recovery rebuilds. */
export interface RecoveredState {
  readonly log: WriteAheadLog;
  readonly engine: Engine;
  readonly assembler: Assembler;
  readonly batcher: Batcher;
  readonly index: OwnerIndex;
  readonly freeLeaves: FreeLeaves;
  readonly timeouts: Timeouts;
  readonly reservations: Reservations;
  readonly nextHeader: NextHeader;
  /** Changes of the pending state that are not published yet. */
  readonly unpublished: Change[];
  /** Timestamp of the latest sealed batch. */
  time: bigint;
  openedAt: number;
  /** How long the open batch stays open if it could not consume all L1 queue entries (see `WorkBudget.holdMs`). */
  holdMs: number;
}

export interface RecoveryOptions {
  /** Directory of the write-ahead log. */
  readonly directory: string;
  /** Identifies the rollup. A log written for a different rollup is rejected. */
  readonly scope: string;
  readonly limits: BatchLimits;
  readonly work: RateLimitParams;
  /** Whether to continue from batches that another process posted with this sequencer's account. */
  readonly takeOver: boolean;
  /** Interval at which L1 is polled. */
  readonly pollMs: number;
}

export interface RecoveryDeps {
  readonly crypto: LedgerCrypto;
  readonly digests: TransactionDigests;
  readonly signers: KnownSigners;
  readonly rules: RulesPort;
  readonly queue: QueueSource;
  readonly chain: PostingChain;
  readonly states: StateSource;
  readonly clock: Clock;
  readonly emit: EmitSequencer;
}

/**
 * Restores the sequencer's pending state from the write-ahead log. If there is no log, or another sequencer has posted
 * a batch, it restores the state from L1 instead.
 */
export class Recovery {
  constructor(
    private readonly options: RecoveryOptions,
    private readonly deps: RecoveryDeps,
    /** Filled with the recovered receipts and batch progress. */
    private readonly found: {
      readonly receipts: Receipts;
      readonly progress: Progress;
    },
  ) {}

  /**
   * Recovers the pending state from disk and L1.
   * @throws A non-retriable {@link RelayerError} if the operator has to intervene.
   */
  async recover(signal: AbortSignal): Promise<RecoveredState> {
    const { options, deps } = this;
    const { clock, chain, emit } = deps;
    const began = clock.monotonic();
    const head = await chain.head(signal);
    const restoredAt = await this.restoredAt(head);
    let log = await WriteAheadLog.open(options.directory, options.scope);
    if (log === undefined) {
      const state = await deps.states.latest(signal);
      if (state.number !== head.number) throw retriableError("the latest batch on chain changed while it was read");
      const finish = await this.createLog(state);
      log = await finish([]);
    }
    try {
      const settled = await chain.settled(signal);
      const sealed: SealedBatch[] = [];
      let transactions = 0;
      let latest = 0n;
      const replayed = await replay(log, head, this.engineDeps(), {
        sealed: (batch) => {
          latest = batch.header.number;
          if (latest >= settled.number) sealed.push(batch);
          this.found.progress.sealed = latest;
        },
        executed: (prepared, execution, nonce) => {
          transactions += 1;
          this.found.receipts.put(receiptOf(prepared, execution, nonce));
        },
        dropped: (prepared, result) => this.drop(prepared, LEDGER_REJECTIONS[result]),
      });
      latest = replayed.engine.sealed;
      const isForeign = async (found: SettledHead): Promise<boolean> => {
        const own = sealed.find(({ header }) => header.number === found.number);
        return own === undefined ? found.number > latest : !(await chain.isPosted(own, found, signal));
      };
      if (await isForeign(head)) {
        if (!(await isForeign(settled))) throw notFinal(head.number);
        return await this.takeOver(log, head, restoredAt, signal);
      }
      const recovered = await this.settleIn(log, replayed, sealed, head.number, signal);
      emit({ kind: "recovered", batch: latest, transactions, milliseconds: Math.round(clock.monotonic() - began) });
      return recovered;
    } catch (error) {
      await log.close().catch(() => undefined);
      throw error;
    }
  }

  /**
   * Builds the working state from a replayed log. If transactions must be re-executed, their new records atomically
   * replace the end of the log.
   */
  private async settleIn(
    log: WriteAheadLog | undefined,
    { engine, time, again }: Replayed,
    sealed: readonly SealedBatch[],
    head: bigint,
    signal: AbortSignal,
  ): Promise<RecoveredState> {
    const { options, deps } = this;
    const budget = new WorkBudget(options.work, await deps.chain.work(signal));
    const batches = [...sealed];
    let written = log;
    if (again !== undefined) {
      const records: Uint8Array[] = [];
      const assembler = new Assembler(engine, options.limits, (record) => records.push(encodeRecord(record)));
      const from = engine.sealed;
      const counts = await this.executeAgain(
        assembler,
        budget,
        time,
        again.transactions,
        (batch) => batches.push(batch),
        signal,
      );
      written = await again.write(records);
      deps.emit({ kind: "rebased", from, ...counts });
    }
    if (written === undefined) throw new TypeError("no log was written");
    const batcher = new Batcher(deps.chain, deps.emit, head, budget);
    for (const batch of batches) batcher.add(batch);
    this.found.progress.sealed = engine.sealed;
    const appended = written;
    return {
      log: written,
      engine,
      assembler: new Assembler(engine, options.limits, (record) => appended.append(encodeRecord(record))),
      batcher,
      nextHeader: new NextHeader(deps.queue, deps.clock),
      ...this.follow(engine),
      time: batches.findLast(({ header }) => header.number === engine.sealed)?.header.time ?? time,
      openedAt: deps.clock.monotonic(),
      holdMs: 0,
    };
  }

  /** Builds the indexes over the pending state and keeps them up to date as the state changes. */
  private follow(
    engine: Engine,
  ): Pick<RecoveredState, "index" | "freeLeaves" | "timeouts" | "reservations" | "unpublished"> {
    const index = new OwnerIndex((leaf) => leafOf(engine, leaf));
    const freeLeaves = new FreeLeaves(this.deps.clock);
    const timeouts = new Timeouts((leaf) => leafOf(engine, leaf), this.deps.clock, this.options.pollMs);
    const reservations = new Reservations((leaf) => leafOf(engine, leaf), this.options.work.rates);
    const unpublished: Change[] = [];
    const rebuild = (): void => {
      const { nextLeaf } = engine.ledger;
      for (const each of [freeLeaves, timeouts]) each.truncate(nextLeaf);
      const sessions = new Map<number, SessionLeaf>();
      index.rebuild(nextLeaf, (leaf, after) => {
        if (after?.kind === "Session") sessions.set(leaf, after);
        for (const each of [freeLeaves, timeouts]) each.update([{ index: leaf, after }]);
      });
      reservations.restore(sessions, BigInt(Math.floor(this.deps.clock.now() / 1_000)));
    };
    rebuild();
    engine.listen({
      changed: (changes) => {
        for (const each of [index, freeLeaves, timeouts, reservations]) each.update(changes);
        unpublished.push(...changes);
      },
      takenBack: rebuild,
    });
    return { index, freeLeaves, timeouts, reservations, unpublished };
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
    for (const prepared of again) {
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

  /** Returns the Unix time in seconds of the first start after the log was restored from a backup, if it ever was. */
  private restoredAt(head: ChainHead): Promise<bigint | undefined> {
    return restorePoint(join(this.options.directory, RESTORE_MARKER), async () => this.now(head));
  }

  /** Returns the current Unix time in seconds, by the chain's clock or the local one, whichever is later. */
  private now(head: ChainHead): bigint {
    return [head.now, head.time, BigInt(Math.floor(this.deps.clock.now() / 1_000))].reduce((a, b) => (a > b ? a : b));
  }

  /**
   * Continues from a posted batch that is not in this log, once the follower has verified that the batch is valid. If
   * this sequencer's own account posted it, a second process may be running, so the operator must confirm by setting
   * `takeOver`.
   *
   * A restored log needs no confirmation for a batch that was opened by `restoredAt`, even if it is mined later. Only a
   * process that is still running can open one after that time. The restored sequencer first waits for as long as such
   * a process needs to post its next batch. Otherwise it would post first, and stop the process that has the newer log.
   */
  private async takeOver(
    log: WriteAheadLog,
    head: ChainHead,
    restoredAt: bigint | undefined,
    signal: AbortSignal,
  ): Promise<RecoveredState> {
    const { number, hash } = head;
    const state = await this.deps.states.latest(signal);
    if (state.number !== number) throw retriableError("the latest batch on chain changed while it was read");
    if (!this.options.takeOver && same(state.poster, this.deps.chain.poster)) {
      if (restoredAt === undefined || state.time > restoredAt) throw postedElsewhere(number, hash);
      const quietSeconds = BigInt(Math.ceil((2 * this.options.limits.ageMs) / 1_000) + POSTING_SECONDS);
      if (this.now(head) < state.time + quietSeconds)
        throw retriableError("waiting to see whether the sequencer that was backed up is still posting batches");
    }
    const transactions = await transactionsBehind(state.passed, log, this.deps);
    await log.close();
    const write = await this.createLog(state);
    const engine = new Engine(state.ledger, state.number, this.engineDeps());
    const replayed: Replayed = { engine, time: state.time, again: { transactions, write } };
    return this.settleIn(undefined, replayed, [], number, signal);
  }

  private createLog(state: StoredState): Promise<(records: readonly Uint8Array[]) => Promise<WriteAheadLog>> {
    const { directory, scope } = this.options;
    return WriteAheadLog.create(directory, scope, state.number, (path) => writeState(path, state));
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

  private engineDeps(): EngineDeps {
    const { digests, signers, rules } = this.deps;
    return { digests, crypto: signers, rules };
  }
}

/** Returns true if the open batch lags so far behind the L1 queue that no game can start in it. */
function lagsQueue({ open }: Engine): boolean {
  return open !== undefined && open.header.queueTime + MAX_QUEUE_LAG_SECONDS < open.header.time;
}

function postedElsewhere(number: bigint, hash: Uint8Array): RelayerError {
  return new RelayerError(
    "FOREIGN_BATCH",
    `Batch ${number} on layer 1 was posted by this account but is missing from the write-ahead log. Either ` +
      `another process has the key, or the log is an old copy. ` +
      "Stop any other process, then start once with takeOver: true (rollup.sequencer.takeOver in relayer.yaml, or " +
      "sequencer.takeOver in site.yaml). The sequencer will continue from the chain and keep the transactions that " +
      "it has acknowledged.",
    { alert: true, context: { number, hash: hexlify(hash) } },
  );
}
