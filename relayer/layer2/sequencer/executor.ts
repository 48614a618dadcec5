import { setImmediate } from "node:timers/promises";
import { workOfTransaction } from "../../../protocol/layer2/work";
import type { Leaf } from "../../../protocol/layer2/ledger/leaves";
import { RESULT } from "../../../protocol/layer2/transition/result";
import { admitSeat, checkLiveTable } from "./intake/tablePolicy";
import type { Priority } from "./batches/workBudget";
import { diagnose } from "./intake/diagnosis";
import type { Candidate, SubmissionResult } from "./intake/intake";
import type { BatchHeader, Engine } from "./execution/engine";
import { leafOf, nonceOf, receiptOf } from "./batches/pendingState";
import type { Receipt } from "./execution/receipts";
import type { RecoveredState } from "./recovery/recovery";
import { rejected, type RejectedTransaction } from "./rejections";
import { hasCapacity } from "../../../protocol/layer2/ledger/ledgerView";
import type { SequencerParts } from "./sequencerParts";

/** A transaction that has been executed but not yet acknowledged to the client. */
interface Accepted {
  readonly candidate: Candidate;
  readonly receipt: Receipt;
}

/** Amount of work executed before yielding to the event loop, in units of one transfer. */
const CHUNK = 64;
/** Maximum number of chunks that are executed before they are written to the log and acknowledged. */
const CHUNKS_IN_GROUP = 4;
/** Maximum number of executed groups that may be waiting to be written to disk. */
const MAX_GROUPS = 16;

/** Takes transactions from the mempool, executes them, and acknowledges them once they are in the log. */
export class Executor {
  /** The number of executed groups that are waiting to be written. */
  private groups = 0;

  constructor(private readonly parts: SequencerParts) {}

  /** Executes transactions and seals batches until `signal` aborts. */
  async run(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    const { options, serving, checks, steps, sealer, mempool } = this.parts;
    const { engine, log } = recovered;
    const notifier = serving.notifier.listen();
    const open = () => steps.attempt("queue", () => this.openIfNeeded(recovered, signal));
    while (!signal.aborted) {
      if (engine.open === undefined && !(await checks.steps.watch(open))) {
        await notifier.wait(options.pollMs, signal);
        continue;
      }
      if (sealer.sealIsDue(recovered) || this.isDrained()) {
        await checks.steps.watch(() => sealer.seal(recovered));
        continue;
      }
      if (mempool.length === 0 || this.groups >= MAX_GROUPS) {
        await notifier.wait(Math.max(1, sealer.nextSealMs(recovered)), signal);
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
    const { checks, sealer, mempool } = this.parts;
    const accepted: Accepted[] = [];
    try {
      for (let chunks = 1; ; chunks++) {
        await checks.steps.watch(() => this.executeChunk(recovered, accepted, signal));
        const isUrgent = accepted.some(({ candidate }) => candidate.isUrgent);
        if (isUrgent || chunks === CHUNKS_IN_GROUP || mempool.length === 0) return;
        await setImmediate();
        // As before the first chunk, the batch must be open and not yet due. Otherwise `run` takes the next step.
        if (signal.aborted || recovered.engine.open === undefined || sealer.sealIsDue(recovered)) return;
      }
    } finally {
      if (accepted.length > 0) this.acknowledge(recovered, accepted);
    }
  }

  /** Executes one chunk, and adds the transactions that were applied to `accepted`. */
  private async executeChunk(recovered: RecoveredState, accepted: Accepted[], signal: AbortSignal): Promise<void> {
    const { mempool } = this.parts;
    const end = mempool.spent + CHUNK;
    while (mempool.spent < end) {
      const candidate = mempool.next();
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
    const { steps, quotas } = this.parts;
    const { hash } = candidate;
    const busy: SubmissionResult = { hash, rejected: rejected("BUSY") };
    if (recovered.engine.open === undefined) return busy;
    const priority = candidate.confirm();
    if (priority === undefined) return { hash, rejected: quotas.rejection() };
    try {
      return (await steps.attempt("execution", () => this.executeOne(recovered, candidate, priority, signal))) ?? busy;
    } catch (error) {
      // This error is fatal, but clients need a response. Waiting transactions may depend on this one, so reject them
      // too.
      this.reject(candidate, busy.rejected);
      this.rejectWaiting();
      throw error;
    }
  }

  rejectWaiting(): void {
    const { serving, mempool } = this.parts;
    for (let next = mempool.next(); next !== undefined; next = mempool.next()) {
      this.reject(next, serving.whyClosed() ?? rejected("BUSY"));
    }
  }

  reject(candidate: Candidate, why: RejectedTransaction): void {
    const { deps, serving } = this.parts;
    deps.emit({ kind: "transaction_rejected", code: why.code });
    const { transaction } = candidate.signed;
    if (why.code === "BUSY" && candidate.isReserved && transaction.kind === "SessionMove") {
      serving.recovered?.timeouts.rejected(transaction.session);
    }
    candidate.executed(false);
    candidate.settle({ hash: candidate.hash, rejected: why });
  }

  /** Acknowledges executed transactions once they are on disk. */
  private acknowledge(recovered: RecoveredState, accepted: readonly Accepted[]): void {
    const { deps, serving, leadership, checks, mempool, receipts, publish } = this.parts;
    const { log, unpublished } = recovered;
    const changes = unpublished.splice(0);
    const issued = accepted.map(({ receipt }) => receipt);
    this.groups += 1;
    checks.writes
      .watch(() => log.durable())
      .then(
        () => {
          for (const receipt of issued) receipts.put(receipt);
          for (const { candidate, receipt } of accepted) candidate.settle({ hash: candidate.hash, receipt });
          publish({ receipts: issued, changes });
          deps.emit({ kind: "accepted", count: issued.length, waiting: mempool.length });
        },
        () => {
          // The pending state now has transactions that may not be in the log, so nothing more is answered from it.
          // `run` fails with the same error.
          if (serving.recovered === recovered) serving.recovered = undefined;
          this.interrupt();
          // No request receives this result. It keeps a resubmission from waiting for this attempt forever.
          for (const { candidate } of accepted) candidate.settle({ hash: candidate.hash, rejected: rejected("BUSY") });
          leadership.report();
        },
      )
      .finally(() => {
        this.groups -= 1;
        serving.notifier.notify();
      });
  }

  private async executeOne(
    recovered: RecoveredState,
    candidate: Candidate,
    priority: Priority,
    signal: AbortSignal,
  ): Promise<SubmissionResult> {
    const { options, deps, sealer, searches } = this.parts;
    const { assembler, engine, reservations } = recovered;
    const { hash, signed, applicant } = candidate;
    const { transaction } = signed;
    const leaf = (index: number): Leaf | undefined => leafOf(engine, index);
    const liveRejection = await checkLiveTable({ leaf }, transaction, deps.codes);
    for (;;) {
      const { header } = engine.open as NonNullable<Engine["open"]>;
      const leavesLeft = recovered.batcher.budget.allowance(engine, priority);
      if (leavesLeft === undefined) return { hash, rejected: rejected("BUSY") };
      const isHeld =
        transaction.kind === "SessionTimeout" && !this.allowsTimeout(recovered, transaction.session, header);
      const state = { leaf, clock: header.time, reservations };
      const seat = isHeld
        ? rejected("WRONG_TIME")
        : (liveRejection ?? admitSeat(state, transaction, applicant, options));
      if (seat !== undefined && "code" in seat) {
        candidate.charge({ gas: 0, work: workOfTransaction(transaction.kind) }, false);
        return { hash, rejected: seat };
      }
      const nonce = nonceOf(engine, candidate);
      const execution = await assembler.add(recovered.freeLeaves.place(candidate), leavesLeft);
      if (execution === undefined) {
        await sealer.seal(recovered);
        await sealer.begin(recovered, signal);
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
      const context = { ...deps, searches, source: candidate.source };
      return { hash, rejected: diagnose(state, signed, execution.result, header.time, context) };
    }
  }

  private allowsTimeout({ timeouts }: RecoveredState, session: number, header: BatchHeader): boolean {
    this.parts.health.checkOutage();
    return timeouts.allows(session, header);
  }

  /** Opens a batch if there is anything to include in it. Returns true if a batch is now open. */
  private async openIfNeeded(recovered: RecoveredState, signal: AbortSignal): Promise<boolean> {
    const { sealer, mempool } = this.parts;
    const { engine } = recovered;
    if (this.isDrained()) return false;
    // L1 queue entries wait too. A batch opened now would have a stale timestamp once the rate limit lets it be posted.
    // While layer 1 is unavailable, only `readAhead` keeps trying, so that no transaction waits for a failing request.
    if (recovered.batcher.budget.allowance(engine, "seat") === undefined || recovered.nextHeader.isUnavailable) {
      this.rejectWaiting();
      return false;
    }
    const isWanted = mempool.length > 0 || (sealer.isEmptyBatchDue(recovered) && recovered.batcher.unposted === 0);
    const entries = recovered.nextHeader.known(...sealer.nextBatch(recovered))?.entries ?? [];
    if (!isWanted && entries.length === 0) return false;
    await sealer.begin(recovered, signal);
    if (!isWanted || mempool.length > 0) return true;
    await sealer.seal(recovered);
    return false;
  }

  /** Returns true if the process is stopping and has executed its last transaction. */
  private isDrained(): boolean {
    const { serving, mempool } = this.parts;
    return serving.isDraining && mempool.length === 0;
  }

  /** Ends the requests in flight without a result, because their transactions may or may not be in the log. */
  interrupt(): void {
    const { serving, inFlight } = this.parts;
    inFlight.interrupt();
    this.rejectWaiting();
    serving.recovered?.timeouts.suspend();
  }
}
