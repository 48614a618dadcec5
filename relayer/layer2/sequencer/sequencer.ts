import { setImmediate } from "node:timers/promises";
import type { Leaf } from "../../../protocol/layer2/ledger/leaves";
import { orAborted } from "../../../runtime/async/abort";
import { isRetriable } from "../../../runtime/errors";
import { SourceLimit } from "./quotas/source";
import { Shares } from "./quotas/shares";
import { RebaseNeeded } from "./batches/batcher";
import { SessionEnded, type LogSession } from "./storage/logPort";
import { InFlight, interrupted } from "./intake/inFlight";
import { Intake, type Candidate } from "./intake/intake";
import type { Engine, SealedBatch } from "./execution/engine";
import { Mempool } from "./intake/mempool";
import type { OwnerIndex } from "./execution/ownerIndex";
import { leafOf } from "./batches/pendingState";
import { PostingFunds, type Commitments } from "./quotas/postingFunds";
import { Quotas } from "./quotas/quotas";
import { Progress, Receipts } from "./execution/receipts";
import { Recovery, type RecoveredState } from "./recovery/recovery";
import type { Failover } from "./recovery/failover";
import { Leadership } from "./recovery/leadership";
import { rejected } from "./rejections";
import type { Halt } from "../../../protocol/layer2/transition/gameClock";
import { DutyChecks } from "./recovery/dutyChecks";
import { Sealer } from "./sealer";
import type { SequencerDeps, SequencerNotification, SequencerOptions } from "./sequencerOptions";
import type { SequencerParts } from "./sequencerParts";
import { Executor } from "./executor";
import { SequencerHealth } from "./health";
import { LeaderLoops } from "./leaderLoops";
import { Serving } from "./serving";
import { Steps } from "./steps";

/**
 * Rate limits, per source and in total, on searches for the nonce that an invalid signature was made for. Each search
 * costs up to 16 signature recoveries in the execution thread.
 */
const SEARCHES = { perSecond: 2.5, burst: 25, clientsPerAddress: 2 };
const ALL_SEARCHES = { perSecond: 20, burst: 200 };
/**
 * Per-source rate limit on signature recoveries in the execution thread. They are needed when a transaction's nonce or
 * leaves changed during verification.
 */
const RECOVERIES = { perSecond: 50, burst: 100, clientsPerAddress: 4 };

/**
 * Orders, executes and logs transactions, and posts them to layer 1 in batches. Acknowledged transactions are durable
 * and keep their order, unless layer 1 rolls back.
 */
export class Sequencer {
  readonly progress = new Progress();
  readonly receipts: Receipts;
  readonly intake: Intake;
  readonly shares: Shares;
  readonly health: SequencerHealth;
  private readonly parts: SequencerParts;
  private readonly recovery: Recovery;
  private readonly executor: Executor;
  private readonly loops: LeaderLoops;
  /** Aborts when `drain` has finished. */
  private readonly drained = new AbortController();
  private running: Promise<unknown> = Promise.resolve();
  private readonly listeners = new Set<(notification: SequencerNotification) => void>();

  constructor(options: SequencerOptions, given: SequencerDeps) {
    const funds = new PostingFunds({ ...given, commitments: () => this.commitments() });
    const quotas = new Quotas(options.quotas, given.clock, funds);
    const checks = new DutyChecks(options, given.clock, () => serving.recovered?.timeouts.suspend());
    const emit: SequencerDeps["emit"] = (event) => {
      if (event.kind === "posted") quotas.posted(event.gasUsed);
      if (event.kind === "sealed") funds.batchSealed(event);
      checks.observe(event);
      given.emit(event);
    };
    const deps = { ...given, emit };
    this.receipts = new Receipts(options.receipts);
    this.shares = new Shares(deps.stakes, deps.clock);
    const { receipts, progress, shares } = this;
    this.recovery = new Recovery(options, deps, { receipts, progress });
    const leadership = new Leadership(deps, options.pollMs, {
      lead: (session, failover, signal) => this.lead(session, failover, signal),
      isRecovered: (): boolean => serving.recovered !== undefined,
      isProbed: options.isProbed,
      failures: () => this.health.failures(),
      isContacted: () => checks.isContacted,
      isPolled: () => checks.isPolled,
      interrupt: () => this.executor.interrupt(),
    });
    const serving: Serving = new Serving(leadership, options.maxUnposted);
    this.health = new SequencerHealth(serving, leadership, this.recovery, checks, deps.follower);
    const mempool = new Mempool<Candidate>(options.mempool);
    const inFlight = new InFlight();
    const searches = new SourceLimit(SEARCHES, deps.clock, ALL_SEARCHES);
    this.intake = new Intake({
      ...deps,
      recovery: {
        recover: (items) => checks.verifications.watch(() => deps.recovery.recover(items)),
        remember: (item, address) => deps.recovery.remember?.(item, address),
      },
      searches,
      recoveries: new SourceLimit(RECOVERIES, deps.clock),
      quotas,
      shares,
      rates: options.work.rates,
      sponsored: options.quotas.sponsored,
      mempool,
      inFlight,
      pending: () => this.pending(),
      receiptOf: (hash) => receipts.get(hash),
      closed: () => serving.whyClosed(),
      drop: (candidate) => this.executor.reject(candidate, rejected("BUSY")),
      onWaiting: () => serving.notifier.notify(),
      // The probe bypasses the mempool, so it does not notice when moves wait there.
      onReserved: (result) => void checks.steps.watch(() => result),
    });
    this.parts = {
      options,
      deps,
      serving,
      leadership,
      health: this.health,
      checks,
      steps: new Steps(deps, options.pollMs),
      sealer: new Sealer(options, deps, progress, (changes) => this.publish({ receipts: [], changes })),
      mempool,
      inFlight,
      intake: this.intake,
      quotas,
      funds,
      searches,
      receipts,
      progress,
      publish: (notification) => this.publish(notification),
    };
    this.executor = new Executor(this.parts);
    this.loops = new LeaderLoops(this.parts, this.executor);
  }

  /** The pending state. It is undefined unless this process is the leader and serves clients. */
  get state():
    | {
        readonly leaf: (index: number) => Leaf | undefined;
        readonly index: OwnerIndex;
        readonly engine: Engine;
        readonly halt: Halt;
        /** See `Timeouts.extraTimeUntil`. */
        readonly extraTimeUntil: (session: number) => bigint | undefined;
        /**
         * Resolves once the transactions executed so far are in the log, or rejects with status 503. Await it between
         * reading the state and sending the result, so that no player reacts to a move that a failover can undo.
         */
        readonly durable: () => Promise<void>;
      }
    | undefined {
    const { serving, inFlight } = this.parts;
    const recovered = serving.served();
    if (recovered === undefined) return undefined;
    return {
      leaf: (index) => leafOf(recovered.engine, index),
      index: recovered.index,
      engine: recovered.engine,
      halt: serving.halt,
      extraTimeUntil: (session) => recovered.timeouts.extraTimeUntil(session),
      durable: () => inFlight.track(this.logged(recovered)),
    };
  }

  /** Returns a sealed batch that is still in memory. */
  batch(number: bigint): SealedBatch | undefined {
    return this.parts.serving.recovered?.batcher.batch(number);
  }

  get waiting(): number {
    return this.parts.mempool.length;
  }

  get unposted(): number {
    return this.parts.serving.recovered?.batcher.unposted ?? 0;
  }

  /** Publishes the progress of batches to subscribers. */
  announce(): void {
    this.publish({ receipts: [], changes: [] });
  }

  onNotification(listener: (notification: SequencerNotification) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Runs the sequencer until `signal` aborts or `drain` ends. Rejects on an error that requires operator action. */
  run(signal: AbortSignal): Promise<void> {
    const { deps, leadership, steps } = this.parts;
    const isFatal = (error: unknown): boolean => !(error instanceof RebaseNeeded) && !isRetriable(error);
    const until = AbortSignal.any([signal, this.drained.signal]);
    const session = (): Promise<void> => leadership.runSession(until);
    const running = steps.repeat("sequencer", session, until, { isFatal }).finally(() => deps.logs.close());
    this.running = running.catch(() => undefined);
    return running;
  }

  /**
   * Stops serving clients and ends `run`, so that the process can stop. If a standby stays ready, it takes over.
   * Otherwise, a leader first seals and posts everything that it has acknowledged, until `signal` aborts.
   */
  async drain(signal: AbortSignal): Promise<void> {
    const { serving, leadership } = this.parts;
    const isLast = await leadership.isLastToStop(signal).catch(() => false);
    const recovered = serving.served();
    if (isLast && recovered !== undefined) await this.loops.postEverything(recovered, signal);
    this.drained.abort();
    await orAborted(this.running, signal).catch(() => undefined);
  }

  /** Recovers and runs until the next recovery is needed. */
  private async lead(session: LogSession, failover: Failover, signal: AbortSignal): Promise<void> {
    const { deps, serving, leadership, inFlight, funds } = this.parts;
    const recovered = await this.recovery.recover(session, failover, signal);
    try {
      const { loans } = session;
      const loading = this.shares.load({
        all: () => loans.all(),
        put: (loan) => inFlight.track(loans.put(loan)),
        remove: (loan) => inFlight.track(loans.remove(loan)),
      });
      await Promise.all([loading, this.loops.readFunds(recovered, signal)]);
      serving.recovered = recovered;
      this.progress.posted = recovered.batcher.posted;
      leadership.report();
      await this.loops.run(recovered, signal);
    } finally {
      serving.recovered = undefined;
      this.health.posting = undefined;
      funds.forget();
      await recovered.log.close().catch((error: unknown) => {
        if (!(error instanceof SessionEnded)) deps.emit({ kind: "failed", part: "log", error, retryInMs: 0 });
      });
      // Let the last receipts reach their requests. If the process is stepping down, it then interrupts the others.
      await setImmediate();
      if (!signal.aborted) this.executor.rejectWaiting();
    }
  }

  private commitments(): Commitments {
    const { serving } = this.parts;
    const open = serving.recovered?.engine.open;
    // The engine does not count the segment that is still open.
    const size = open && { segments: open.segments + 1, bytes: open.bytes };
    return { open: size, moves: serving.recovered?.reservations.comingMoves ?? 0 };
  }

  private async logged({ log }: RecoveredState): Promise<void> {
    // The assembler appends a transaction's record one microtask after the engine has applied it.
    await Promise.resolve();
    await log.durable().catch(() => Promise.reject(interrupted()));
  }

  private pending() {
    const recovered = this.parts.serving.served();
    if (recovered === undefined) return undefined;
    return { leaf: (index: number) => leafOf(recovered.engine, index), reservations: recovered.reservations };
  }

  private publish(notification: SequencerNotification): void {
    for (const listener of this.listeners) listener(notification);
  }
}
