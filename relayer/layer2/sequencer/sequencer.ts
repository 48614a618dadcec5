import { setImmediate } from "node:timers/promises";
import { workOfTransaction } from "../../../protocol/layer2/work";
import type { Leaf } from "../../../protocol/layer2/ledger/leaves";
import { RESULT } from "../../../protocol/layer2/transition/result";
import { orAborted } from "../../../runtime/async/abort";
import { Notifier } from "../../../runtime/async/notifier";
import { isRetriable } from "../../../runtime/errors";
import { repeat } from "../../../runtime/async/loop";
import type { RulesSource } from "../../../sdk/rules/rulesExecutor";
import { SourceLimit } from "./quotas/source";
import { admitSeat, checkLiveTable } from "./intake/tablePolicy";
import { Shares } from "./quotas/shares";
import type { Priority } from "./batches/workBudget";
import { RebaseNeeded } from "./batches/batcher";
import { diagnose } from "./intake/diagnosis";
import { SessionEnded, type LogSession, type LogStore } from "./storage/logPort";
import { InFlight, interrupted } from "./intake/inFlight";
import { Intake, type Candidate, type SubmissionResult } from "./intake/intake";
import type { Change } from "./execution/draft";
import type { BatchHeader, Engine, SealedBatch } from "./execution/engine";
import { Mempool, type MempoolLimits } from "./intake/mempool";
import type { OwnerIndex } from "./execution/ownerIndex";
import { leafOf, nonceOf, receiptOf } from "./batches/pendingState";
import type { SignatureRecovery } from "../signatures/signatureBatch";
import type { FundsSource, StakeSource } from "./sequencerPorts";
import { BUSY_READ_MS, PostingFunds, sizeOf, type Commitments } from "./quotas/postingFunds";
import { Quotas, type QuotaTerms } from "./quotas/quotas";
import { Progress, Receipts, type Receipt } from "./execution/receipts";
import { Recovery, type RecoveredState, type RecoveryDeps } from "./recovery/recovery";
import type { Failover } from "./recovery/failover";
import { Leadership } from "./recovery/leadership";
import { rejected, type RejectedTransaction } from "./rejections";
import { NO_HALT, isHalted, type Halt } from "../../../protocol/layer2/transition/gameClock";
import { outageOf, type Outage } from "./intake/outages";
import { describeFailures, failingDuties, type Duty, type Failures, type SenderState } from "./duties";
import { PostingWatch } from "./posting/postingWatch";
import { DutyChecks } from "./recovery/dutyChecks";
import { ROUND_MS } from "./intake/timeouts";
import { hasCapacity } from "../../../protocol/layer2/ledger/ledgerView";
import { Sealer, type SealerOptions } from "./sealer";

export interface SequencerOptions extends SealerOptions {
  readonly mempool: MempoolLimits;
  readonly quotas: QuotaTerms;
  /** Maximum wager at a fast table, by asset. The limit is 0 for assets that are not listed. */
  readonly fastStakes: ReadonlyMap<number, bigint>;
  /** If false, no seat is taken at a table with a wager. The default is true. */
  readonly wagers?: boolean | undefined;
  /** Maximum number of receipts cached in memory. */
  readonly receipts: number;
  /** If true, timeouts run only while `probed` reports that players can reach the sequencer. */
  readonly isProbed: boolean;
  /** Time after which an unfinished write to the log or step of the execution counts as an outage. */
  readonly stallMs: number;
}

export interface SequencerDeps extends RecoveryDeps {
  readonly logs: LogStore;
  readonly recovery: SignatureRecovery;
  readonly stakes: StakeSource;
  readonly funds: FundsSource;
  /** Loads games' rules for the table policy. Execution calls them through `rules`. */
  readonly codes: RulesSource;
  /** Whether to post batches to L1. If false, batches are only sealed. */
  readonly send: boolean;
  /** The follower in the same process, which provides the proofs for withdrawals. */
  readonly follower?: { readonly isFailing: boolean };
}

/** An update for subscribers, published once its content is durably stored. */
export interface SequencerNotification {
  readonly receipts: readonly Receipt[];
  readonly changes: readonly Change[];
}

/** A transaction that has been executed but not yet acknowledged to the client. */
interface Accepted {
  readonly candidate: Candidate;
  readonly receipt: Receipt;
}

/** Initial and maximum retry delay after a failure. The delay doubles with each consecutive failure. */
const RETRY_MS = 1_000;
const MAX_RETRY_MS = 15_000;
/** The maximum retry delay of posting. A longer one would make a brief fault look like one that needs a handover. */
const MAX_POSTING_RETRY_MS = 3_000;

/** Amount of work executed before yielding to the event loop, in units of one transfer. */
const CHUNK = 64;
/** Maximum number of chunks that are executed before they are written to the log and acknowledged. */
const CHUNKS_IN_GROUP = 4;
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
/** Maximum number of executed groups that may be waiting to be written to disk. */
const MAX_GROUPS = 16;

/**
 * Orders, executes and logs transactions, and posts them to layer 1 in batches. Acknowledged transactions are durable
 * and keep their order, unless layer 1 rolls back.
 */
export class Sequencer {
  readonly progress = new Progress();
  readonly receipts: Receipts;
  readonly intake: Intake;
  readonly shares: Shares;
  private readonly mempool: Mempool<Candidate>;
  private readonly recovery: Recovery;
  private readonly sealer: Sealer;
  private readonly leadership: Leadership;
  private readonly inFlight = new InFlight();
  /** Aborts when `drain` has finished. */
  private readonly drained = new AbortController();
  private isDraining = false;
  private running: Promise<unknown> = Promise.resolve();
  private readonly listeners = new Set<(notification: SequencerNotification) => void>();
  private readonly searches: SourceLimit;
  private readonly checks: DutyChecks;
  private readonly deps: SequencerDeps;
  private readonly quotas: Quotas;
  private readonly funds: PostingFunds;
  private posting: PostingWatch | undefined;
  /** Wakes the execution loop when there may be work to do. */
  private readonly notifier = new Notifier();
  private recovered: RecoveredState | undefined;
  private groups = 0;
  /** The period in which game moves are halted, as last read from L1. */
  private halt = NO_HALT;

  constructor(
    private readonly options: SequencerOptions,
    given: SequencerDeps,
  ) {
    const funds = new PostingFunds({ ...given, commitments: () => this.commitments() });
    const quotas = new Quotas(options.quotas, given.clock, funds);
    const checks = new DutyChecks(options, given.clock, () => this.recovered?.timeouts.suspend());
    const emit: SequencerDeps["emit"] = (event) => {
      if (event.kind === "posted") quotas.posted(event.gasUsed);
      if (event.kind === "sealed") funds.batchSealed(event);
      checks.observe(event);
      given.emit(event);
    };
    const deps = { ...given, emit };
    this.deps = deps;
    this.checks = checks;
    this.funds = funds;
    this.quotas = quotas;
    this.receipts = new Receipts(options.receipts);
    this.mempool = new Mempool<Candidate>(options.mempool);
    this.shares = new Shares(deps.stakes, deps.clock);
    const { receipts, progress, shares } = this;
    this.recovery = new Recovery(options, deps, { receipts, progress });
    this.sealer = new Sealer(options, deps, progress, (changes) => this.publish({ receipts: [], changes }));
    this.leadership = new Leadership(deps, options.pollMs, {
      lead: (session, failover, signal) => this.lead(session, failover, signal),
      isRecovered: () => this.recovered !== undefined,
      isProbed: options.isProbed,
      failures: () => this.failures(),
      isContacted: () => checks.isContacted,
      isPolled: () => checks.isPolled,
      interrupt: () => this.interrupt(),
    });
    this.searches = new SourceLimit(SEARCHES, deps.clock, ALL_SEARCHES);
    this.intake = new Intake({
      ...deps,
      recovery: {
        recover: (items) => checks.verifications.watch(() => deps.recovery.recover(items)),
        remember: (item, address) => deps.recovery.remember?.(item, address),
      },
      searches: this.searches,
      recoveries: new SourceLimit(RECOVERIES, deps.clock),
      quotas,
      shares,
      rates: options.work.rates,
      sponsored: options.quotas.sponsored,
      mempool: this.mempool,
      inFlight: this.inFlight,
      pending: () => this.pending(),
      receiptOf: (hash) => this.receipts.get(hash),
      closed: () => this.whyClosed(),
      drop: (candidate) => this.reject(candidate, rejected("BUSY")),
      onWaiting: () => this.notifier.notify(),
      // The probe bypasses the mempool, so it does not notice when moves wait there.
      onReserved: (result) => void checks.steps.watch(() => result),
    });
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
    const recovered = this.served();
    if (recovered === undefined) return undefined;
    return {
      leaf: (index) => leafOf(recovered.engine, index),
      index: recovered.index,
      engine: recovered.engine,
      halt: this.halt,
      extraTimeUntil: (session) => recovered.timeouts.extraTimeUntil(session),
      durable: () => this.inFlight.track(this.logged(recovered)),
    };
  }

  /** Throws unless the sequencer accepts transactions. */
  requireTaking(): void {
    if (this.served() === undefined) {
      throw new Error(
        "the sequencer is not accepting transactions yet, because the pending state of layer 2 is being recovered",
      );
    }
  }

  /** Throws unless the sequencer accepts transactions, or is a standby that could take over now. */
  requireReady(): void {
    const { role, isReady } = this.leadership.role;
    if (role !== "standby") return this.requireTaking();
    const { failing } = this;
    if (failing.length > 0) throw new Error(`the standby is not ready, because ${describeFailures(failing)}`);
    if (!isReady) throw new Error("the standby has not caught up with the log, or cannot read layer 1");
  }

  /** The duties at which this process is failing. A standby can check only some of them. */
  get failing(): readonly Duty[] {
    return failingDuties(this.failures());
  }

  /** Records that a request has arrived. */
  contacted(): void {
    this.checks.contacted();
  }

  /** Records the state of the posting account. */
  senderChecked(state: SenderState): void {
    this.checks.sender = state;
  }

  /** Records the result of a probe of the public origin, and returns the current outage, if there is one. */
  probed(hasSucceeded: boolean): Outage | undefined {
    // Check first, because this result may be the one that ends an outage in which no round has run.
    this.checkOutage();
    this.checks.reachability.record(hasSucceeded);
    return this.checkOutage();
  }

  /** Returns a sealed batch that is still in memory. */
  batch(number: bigint): SealedBatch | undefined {
    return this.recovered?.batcher.batch(number);
  }

  get waiting(): number {
    return this.mempool.length;
  }

  get unposted(): number {
    return this.recovered?.batcher.unposted ?? 0;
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
    const isFatal = (error: unknown): boolean => !(error instanceof RebaseNeeded) && !isRetriable(error);
    const until = AbortSignal.any([signal, this.drained.signal]);
    const running = this.repeat("sequencer", () => this.leadership.runSession(until), isFatal, until).finally(() =>
      this.deps.logs.close(),
    );
    this.running = running.catch(() => undefined);
    return running;
  }

  /**
   * Stops serving clients and ends `run`, so that the process can stop. If a standby stays ready, it takes over.
   * Otherwise, a leader first seals and posts everything that it has acknowledged, until `signal` aborts.
   */
  async drain(signal: AbortSignal): Promise<void> {
    const isLast = await this.leadership.isLastToStop(signal).catch(() => false);
    const recovered = this.served();
    if (isLast && recovered !== undefined) await this.postEverything(recovered, signal);
    this.drained.abort();
    await orAborted(this.running, signal).catch(() => undefined);
  }

  private async postEverything(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    const { engine, batcher, nextHeader } = recovered;
    const notifier = this.notifier.listen();
    const unposted = (): number => Number((engine.open?.header.number ?? engine.sealed) - batcher.posted);
    const canPost = (): boolean => this.recovered === recovered && this.deps.send && !nextHeader.isUnavailable;
    this.isDraining = true;
    this.notifier.notify();
    while (this.mempool.length + unposted() > 0 && canPost() && !signal.aborted) {
      await notifier.wait(this.options.pollMs, signal);
    }
    if (unposted() > 0) this.deps.emit({ kind: "left_unposted", unposted: unposted() });
  }

  /** Returns the recovered state if clients may see it. */
  private served(): RecoveredState | undefined {
    return this.leadership.isLeader && !this.isDraining ? this.recovered : undefined;
  }

  /** Ends the requests in flight without a result, because their transactions may or may not be in the log. */
  private interrupt(): void {
    this.inFlight.interrupt();
    this.rejectWaiting();
    this.recovered?.timeouts.suspend();
  }

  /** Recovers and runs until the next recovery is needed. */
  private async lead(session: LogSession, failover: Failover, signal: AbortSignal): Promise<void> {
    const recovered = await this.recovery.recover(session, failover, signal);
    try {
      const { loans } = session;
      const loading = this.shares.load({
        all: () => loans.all(),
        put: (loan) => this.inFlight.track(loans.put(loan)),
        remove: (loan) => this.inFlight.track(loans.remove(loan)),
      });
      await Promise.all([loading, this.readFunds(recovered, signal)]);
      this.recovered = recovered;
      this.progress.posted = recovered.batcher.posted;
      this.leadership.report();
      await this.runRecovered(recovered, signal);
    } finally {
      this.recovered = undefined;
      this.posting = undefined;
      this.funds.forget();
      await recovered.log.close().catch((error: unknown) => {
        if (!(error instanceof SessionEnded)) this.deps.emit({ kind: "failed", part: "log", error, retryInMs: 0 });
      });
      // Let the last receipts reach their requests. If the process is stepping down, it then interrupts the others.
      await setImmediate();
      if (!signal.aborted) this.rejectWaiting();
    }
  }

  private async runRecovered(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    this.deps.emit({ kind: "progressed", sealed: this.progress.sealed, posted: recovered.batcher.posted });
    const end = new AbortController();
    const until = AbortSignal.any([signal, end.signal]);
    const posting = this.deps.send ? [this.post(recovered, until)] : [];
    const parts = [
      this.execute(recovered, until),
      this.readAhead(recovered, until),
      this.timeOut(recovered, until),
      this.watchFunds(recovered, until),
      ...posting,
    ];
    for (const part of parts) part.catch(() => undefined).finally(() => end.abort());
    try {
      await Promise.all(parts);
    } finally {
      end.abort();
      await Promise.allSettled(parts);
    }
  }

  private post({ batcher }: RecoveredState, signal: AbortSignal): Promise<void> {
    const posting = new PostingWatch(batcher, this.deps.clock);
    this.posting = posting;
    const step = async (until: AbortSignal): Promise<void> => {
      const more = await posting.watch(() => batcher.step(until));
      if (batcher.posted !== this.progress.posted) {
        this.progress.posted = batcher.posted;
        this.deps.emit({ kind: "progressed", sealed: this.progress.sealed, posted: batcher.posted });
        this.notifier.notify();
        this.publish({ receipts: [], changes: [] });
      }
      if (!more) await this.deps.clock.sleep(this.options.pollMs, until);
    };
    return this.repeat("batcher", step, (error) => !isRetriable(error), signal, MAX_POSTING_RETRY_MS);
  }

  /** Keeps the next batch's header up to date in the background, so that transactions never wait for an L1 RPC call. */
  private async readAhead(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    const opened = this.sealer.opened.listen();
    while (!signal.aborted) {
      const header = await this.attempt("queue", () =>
        recovered.nextHeader.read(...this.sealer.nextBatch(recovered), signal),
      );
      this.halt = header?.movesHalt ?? this.halt;
      if (header !== undefined && header.entries.length > 0) this.notifier.notify();
      await opened.wait(this.options.pollMs, signal);
    }
  }

  private async watchFunds(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      if (this.funds.isStale) await this.readFunds(recovered, signal);
      await this.deps.clock.sleep(this.options.pollMs, signal).catch(() => undefined);
    }
  }

  /** A failed read is reported, but stops nothing, because exits and reserved moves do not depend on it. */
  private async readFunds({ batcher }: RecoveredState, signal: AbortSignal): Promise<void> {
    await this.funds.read(batcher.unpostedBatches.map(sizeOf), signal).catch((error: unknown) => {
      if (!signal.aborted) this.deps.emit({ kind: "failed", part: "funds", error, retryInMs: BUSY_READ_MS });
    });
  }

  private commitments(): Commitments {
    const open = this.recovered?.engine.open;
    // The engine does not count the segment that is still open.
    const size = open && { segments: open.segments + 1, bytes: open.bytes };
    return { open: size, moves: this.recovered?.reservations.comingMoves ?? 0 };
  }

  private timeOut(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    const { timeouts, engine, nextHeader } = recovered;
    const step = async (until: AbortSignal): Promise<void> => {
      // Prefer the open batch's time. A timeout based on a later time would be rejected and keep that batch open.
      const header = engine.open?.header ?? nextHeader.known(...this.sealer.nextBatch(recovered));
      if (this.checkOutage() === undefined && header !== undefined && !isHalted(header.movesHalt, header.time)) {
        await timeouts.round(header, (transaction) => orAborted(this.intake.submitOwn(transaction), until));
      }
      await this.deps.clock.sleep(ROUND_MS, until);
    };
    return this.repeat("timeouts", step, (error) => !isRetriable(error), signal);
  }

  /**
   * Returns the reason why a player's move may be unable to arrive, and suspends timeouts if there is one. It is called
   * before every round and before every timeout, whoever sent it.
   */
  private checkOutage(): Outage | undefined {
    const outage = this.outage();
    if (outage !== undefined) this.recovered?.timeouts.suspend();
    return outage;
  }

  private outage(): Outage | undefined {
    if (this.recovered === undefined) return this.leadership.role.role === "standby" ? "standby" : "recovering";
    if (this.served() === undefined) return this.isDraining ? "recovering" : "lease";
    const { batcher, engine } = this.recovered;
    const isFull = this.isFull() || batcher.budget.allowance(engine, "seat") === undefined;
    return outageOf(this.failures()) ?? (isFull ? "full" : undefined);
  }

  private failures(): Failures {
    const { recovered, posting, recovery, leadership } = this;
    const isFollowerFailing = this.deps.follower?.isFailing === true;
    return this.checks.failures({ recovered, posting, recovery, leadership, isFollowerFailing });
  }

  private repeat(
    part: string,
    step: (signal: AbortSignal) => Promise<void>,
    isFatal: (error: unknown) => boolean,
    signal: AbortSignal,
    maxBackoffMs = MAX_RETRY_MS,
  ): Promise<void> {
    const { clock, emit } = this.deps;
    const onError = (error: unknown, retryInMs: number): void => emit({ kind: "failed", part, error, retryInMs });
    return repeat(step, { clock, backoffMs: RETRY_MS, maxBackoffMs, onError, isFatal }, signal);
  }

  // ---- execution

  private async execute(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    const { engine, log } = recovered;
    const notifier = this.notifier.listen();
    const open = () => this.attempt("queue", () => this.openIfNeeded(recovered, signal));
    while (!signal.aborted) {
      if (engine.open === undefined && !(await this.checks.steps.watch(open))) {
        await notifier.wait(this.options.pollMs, signal);
        continue;
      }
      if (this.sealer.sealIsDue(recovered) || this.isDrained()) {
        await this.checks.steps.watch(() => this.sealer.seal(recovered));
        continue;
      }
      if (this.mempool.length === 0 || this.groups >= MAX_GROUPS) {
        await notifier.wait(Math.max(1, this.sealer.nextSealMs(recovered)), signal);
        continue;
      }
      await this.executeGroup(recovered, signal);
      // Yield to the event loop. Otherwise requests and timers could wait until the mempool is empty.
      await setImmediate();
    }
    await log.durable();
  }

  /**
   * Executes chunks, and acknowledges them together. A write to the log has a high fixed cost, especially in PostgreSQL,
   * so the chunks of a backlog share one. An urgent transaction ends the group.
   */
  private async executeGroup(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    const accepted: Accepted[] = [];
    try {
      for (let chunks = 1; ; chunks++) {
        await this.checks.steps.watch(() => this.executeChunk(recovered, accepted, signal));
        const isUrgent = accepted.some(({ candidate }) => candidate.isUrgent);
        if (isUrgent || chunks === CHUNKS_IN_GROUP || this.mempool.length === 0) return;
        await setImmediate();
        // As before the first chunk, the batch must be open and not yet due. Otherwise `execute` takes the next step.
        if (signal.aborted || recovered.engine.open === undefined || this.sealer.sealIsDue(recovered)) return;
      }
    } finally {
      if (accepted.length > 0) this.acknowledge(recovered, accepted);
    }
  }

  /** Executes one chunk, and adds the transactions that were applied to `accepted`. */
  private async executeChunk(recovered: RecoveredState, accepted: Accepted[], signal: AbortSignal): Promise<void> {
    const end = this.mempool.spent + CHUNK;
    while (this.mempool.spent < end) {
      const candidate = this.mempool.next();
      if (candidate === undefined) break;
      const result = await this.executeNext(recovered, candidate, signal);
      if ("receipt" in result) {
        candidate.executed(true);
        accepted.push({ candidate, receipt: result.receipt });
      } else this.reject(candidate, result.rejected);
    }
  }

  private async executeNext(
    recovered: RecoveredState,
    candidate: Candidate,
    signal: AbortSignal,
  ): Promise<SubmissionResult> {
    const { hash } = candidate;
    const busy: SubmissionResult = { hash, rejected: rejected("BUSY") };
    if (recovered.engine.open === undefined) return busy;
    const priority = candidate.confirm();
    if (priority === undefined) return { hash, rejected: this.quotas.rejection() };
    try {
      return (await this.attempt("execution", () => this.executeOne(recovered, candidate, priority, signal))) ?? busy;
    } catch (error) {
      // This error is fatal, but clients need a response. Waiting transactions may depend on this one, so reject them
      // too.
      this.reject(candidate, busy.rejected);
      this.rejectWaiting();
      throw error;
    }
  }

  private rejectWaiting(): void {
    for (let next = this.mempool.next(); next !== undefined; next = this.mempool.next()) {
      this.reject(next, this.whyClosed() ?? rejected("BUSY"));
    }
  }

  private reject(candidate: Candidate, why: RejectedTransaction): void {
    this.deps.emit({ kind: "transaction_rejected", code: why.code });
    const { transaction } = candidate.signed;
    if (why.code === "BUSY" && candidate.isReserved && transaction.kind === "SessionMove") {
      this.recovered?.timeouts.rejected(transaction.session);
    }
    candidate.executed(false);
    candidate.settle({ hash: candidate.hash, rejected: why });
  }

  /** Acknowledges executed transactions once they are on disk. */
  private acknowledge(recovered: RecoveredState, accepted: readonly Accepted[]): void {
    const { log, unpublished } = recovered;
    const changes = unpublished.splice(0);
    const receipts = accepted.map(({ receipt }) => receipt);
    this.groups += 1;
    this.checks.writes
      .watch(() => log.durable())
      .then(
        () => {
          for (const receipt of receipts) this.receipts.put(receipt);
          for (const { candidate, receipt } of accepted) candidate.settle({ hash: candidate.hash, receipt });
          this.publish({ receipts, changes });
          this.deps.emit({ kind: "accepted", count: receipts.length, waiting: this.mempool.length });
        },
        () => {
          // The pending state now has transactions that may not be in the log, so nothing more is answered from it.
          // `execute` fails with the same error.
          if (this.recovered === recovered) this.recovered = undefined;
          this.interrupt();
          // No request receives this result. It keeps a resubmission from waiting for this attempt forever.
          for (const { candidate } of accepted) candidate.settle({ hash: candidate.hash, rejected: rejected("BUSY") });
          this.leadership.report();
        },
      )
      .finally(() => {
        this.groups -= 1;
        this.notifier.notify();
      });
  }

  private async executeOne(
    recovered: RecoveredState,
    candidate: Candidate,
    priority: Priority,
    signal: AbortSignal,
  ): Promise<SubmissionResult> {
    const { assembler, engine, reservations } = recovered;
    const { hash, signed, applicant } = candidate;
    const { transaction } = signed;
    const leaf = (index: number): Leaf | undefined => leafOf(engine, index);
    const liveRejection = await checkLiveTable({ leaf }, transaction, this.deps.codes);
    for (;;) {
      const { header } = engine.open as NonNullable<Engine["open"]>;
      const leavesLeft = recovered.batcher.budget.allowance(engine, priority);
      if (leavesLeft === undefined) return { hash, rejected: rejected("BUSY") };
      const isHeld =
        transaction.kind === "SessionTimeout" && !this.allowsTimeout(recovered, transaction.session, header);
      const state = { leaf, clock: header.time, reservations };
      const seat = isHeld
        ? rejected("WRONG_TIME")
        : (liveRejection ?? admitSeat(state, transaction, applicant, this.options));
      if (seat !== undefined && "code" in seat) {
        candidate.charge({ gas: 0, work: workOfTransaction(transaction.kind) }, false);
        return { hash, rejected: seat };
      }
      const nonce = nonceOf(engine, candidate);
      const execution = await assembler.add(recovered.freeLeaves.place(candidate), leavesLeft);
      if (execution === undefined) {
        await this.sealer.seal(recovered);
        await this.sealer.begin(recovered, signal);
        continue;
      }
      candidate.charge(execution, execution.result === RESULT.Applied);
      if (execution.result === RESULT.Applied) {
        const session = seat && execution.changes.find(({ after }) => after?.kind === "Session");
        if (seat !== undefined && session !== undefined) reservations.book(session.index, seat);
        return { hash, receipt: receiptOf(candidate, execution, nonce) };
      }
      if (execution.result === RESULT.TreeFull && hasCapacity(engine.ledger, leavesLeft + 1)) {
        return { hash, rejected: rejected("BUSY") };
      }
      const deps = { ...this.deps, searches: this.searches, source: candidate.source };
      return { hash, rejected: diagnose(state, signed, execution.result, header.time, deps) };
    }
  }

  private allowsTimeout({ timeouts }: RecoveredState, session: number, header: BatchHeader): boolean {
    this.checkOutage();
    return timeouts.allows(session, header);
  }

  /** Runs `step`. If it fails with a retriable error, reports the error and returns undefined. */
  private async attempt<Value>(part: string, step: () => Promise<Value>): Promise<Value | undefined> {
    try {
      return await step();
    } catch (error) {
      if (!isRetriable(error)) throw error;
      this.deps.emit({ kind: "failed", part, error, retryInMs: this.options.pollMs });
      return undefined;
    }
  }

  /** Opens a batch if there is anything to include in it. Returns true if a batch is now open. */
  private async openIfNeeded(recovered: RecoveredState, signal: AbortSignal): Promise<boolean> {
    const { engine } = recovered;
    if (this.isDrained()) return false;
    // L1 queue entries wait too. A batch opened now would have a stale timestamp once the rate limit lets it be posted.
    // While layer 1 is unavailable, only `readAhead` keeps trying, so that no transaction waits for a failing request.
    if (recovered.batcher.budget.allowance(engine, "seat") === undefined || recovered.nextHeader.isUnavailable) {
      this.rejectWaiting();
      return false;
    }
    const isWanted =
      this.mempool.length > 0 || (this.sealer.isEmptyBatchDue(recovered) && recovered.batcher.unposted === 0);
    const entries = recovered.nextHeader.known(...this.sealer.nextBatch(recovered))?.entries ?? [];
    if (!isWanted && entries.length === 0) return false;
    await this.sealer.begin(recovered, signal);
    if (!isWanted || this.mempool.length > 0) return true;
    await this.sealer.seal(recovered);
    return false;
  }

  /** Returns true if the process is stopping and has executed its last transaction. */
  private isDrained(): boolean {
    return this.isDraining && this.mempool.length === 0;
  }

  // ---- reading

  private async logged({ log }: RecoveredState): Promise<void> {
    // The assembler appends a transaction's record one microtask after the engine has applied it.
    await Promise.resolve();
    await log.durable().catch(() => Promise.reject(interrupted()));
  }

  private pending() {
    const recovered = this.served();
    if (recovered === undefined) return undefined;
    return { leaf: (index: number) => leafOf(recovered.engine, index), reservations: recovered.reservations };
  }

  /** Returns the reason why no transaction is accepted now. An open batch accepts them even without layer 1. */
  private whyClosed(): RejectedTransaction | undefined {
    const { recovered } = this;
    const needsLayer1 = recovered?.engine.open === undefined || this.isFull();
    if (needsLayer1 && recovered?.nextHeader.isUnavailable === true) return rejected("L1_UNAVAILABLE");
    return this.isFull() ? rejected("BUSY") : undefined;
  }

  private isFull(): boolean {
    return (this.served()?.batcher.unposted ?? Infinity) >= this.options.maxUnposted;
  }

  private publish(notification: SequencerNotification): void {
    for (const listener of this.listeners) listener(notification);
  }
}
