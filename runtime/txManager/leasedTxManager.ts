import { orAborted } from "../async/abort";
import { untilTick } from "../async/loop";
import { RelayerError, describeError } from "../errors";
import type { Clock, GasMarket, GasPrices, StepReport, TransactionCall, TransactionOutcome, TxManager } from "../ports";
import { SenderDuties, type DutyStatus, type Obstacle, type SenderDuty } from "./senderDuties";
import type { LeaseClaimant, SenderLease, SenderLeases } from "./senderLease";
import type { TransactionAccount, TransactionStore } from "./transactionStore";

/**
 * Duration and renewal interval of a lease. If the holder dies, another process can take over once the duration has
 * passed.
 */
const LEASE_MS = 5_000;
const RENEW_MS = 1_000;
/** Interval of the duties' probes and updates in a process that has no standby, where they only inform the operator. */
const ALONE_MS = 5_000;

/** Events for the operator. */
export type LeaseEvent =
  /** This process has acquired the lease (`sending`) or lost it (`replaced`). */
  | { readonly kind: "sending" | "replaced"; readonly term: bigint }
  /** This process has given the lease to a standby, because these duties were overdue. */
  | { readonly kind: "handed_over"; readonly duties: readonly SenderDuty[] }
  /** Another process holds the lease. */
  | { readonly kind: "standby" }
  /** Another process with other roles holds the lease, so this process's transactions are not sent by anyone. */
  | { readonly kind: "other_roles"; readonly alert: true; readonly roles: string; readonly own: string }
  | { readonly kind: "lease_failed" | "recovery_failed"; readonly reason: string };

/** The transaction manager of one term. */
export interface TermTxManager extends TxManager {
  /** Returns what the account's next transaction is waiting for, or undefined if no transaction is open. */
  obstacle(signal: AbortSignal): Promise<Obstacle | undefined>;
}

export interface LeasedTxManagerOptions {
  readonly account: TransactionAccount;
  readonly claimant: LeaseClaimant;
  readonly leases: SenderLeases;
  /**
   * True if a lock keeps all other processes out of the store. The leases of earlier ones are then overruled, and this
   * process's lease may expire while it sends nothing.
   */
  readonly isAlone: boolean;
  readonly clock: Clock;
  /** Creates a new transaction manager that uses the given store. */
  readonly makeTxManager: (store: TransactionStore) => TermTxManager;
  readonly market: GasMarket;
  readonly observe: (event: LeaseEvent) => void;
  /** Called every few seconds with the state of every duty. */
  readonly observeDuties: (duties: readonly DutyStatus[]) => void;
}

/** One uninterrupted period during which this process holds the lease. */
interface Term {
  /** Sequence number of this term within this process. */
  readonly number: number;
  readonly lease: SenderLease;
  readonly txManager: TermTxManager;
  readonly signal: AbortSignal;
  /** The result of `recover` for each caller's signal. */
  readonly joined: WeakMap<AbortSignal, AbortSignal>;
  readonly end: (reason: Error) => void;
  /** True once the transactions that the previous holder left open are finished. */
  isReady: boolean;
  /** The number of transactions that are being sent. */
  submitting: number;
  /** Called when the next transaction is submitted. */
  onSubmit?: () => void;
}

/** Resolves when a term has a transaction to send or to recover, or has ended. */
async function untilSending(term: Term): Promise<void> {
  if (!term.isReady || term.submitting > 0) return;
  const submitted = Promise.withResolvers<void>();
  term.onSubmit = submitted.resolve;
  await orAborted(submitted.promise, term.signal).catch(() => undefined);
}

/**
 * A transaction manager for an account that several processes share. It sends only while this process holds the
 * account's lease.
 *
 * Each term starts with a new transaction manager, which first completes the transactions that the previous holder left
 * open. If a process loses its lease without noticing, the store rejects its writes. Transactions are stored before
 * they are broadcast, so one may be sent twice, but never with different contents.
 *
 * A holder that keeps failing at one of the `SENDER_DUTIES` hands the lease over to a ready standby. The store then
 * rejects its writes in the same way, so a handover is as safe as a crash.
 *
 * Without a lease, two processes would plan the same delivery and replace each other's transactions. A PostgreSQL
 * advisory lock cannot replace it, because that lock stays with a paused process and fences no write.
 */
export class LeasedTxManager implements TxManager, GasMarket {
  /** The roles add their probes here before `run`. */
  readonly duties: SenderDuties;
  private term: Term | undefined;
  private said = "";
  private terms = 0;
  private handOvers = 0;
  private condition: (() => boolean) | undefined;

  constructor(private readonly options: LeasedTxManagerOptions) {
    this.duties = new SenderDuties(options.clock);
  }

  get address(): string {
    return this.options.account.sender;
  }

  /**
   * The current term, once the transactions left open by the previous lease holder are complete. Undefined otherwise.
   */
  get sending(): Pick<Term, "number" | "signal"> | undefined {
    const { term } = this;
    return term?.isReady === true && !term.signal.aborted ? term : undefined;
  }

  /**
   * Makes this process take and keep the lease only while `condition` returns true. The lease then moves only when the
   * condition changes, and never because a duty fails. Call this before `run`.
   */
  holdOnlyWhile(condition: () => boolean): void {
    this.condition = condition;
  }

  reportStep(report: StepReport): void {
    this.duties.reportStep(report);
  }

  prices(signal: AbortSignal): Promise<GasPrices> {
    return this.options.market.prices(signal);
  }

  async recover(signal: AbortSignal): Promise<AbortSignal | undefined> {
    signal.throwIfAborted();
    const { term } = this;
    if (term?.isReady !== true) return undefined;
    return term.joined.getOrInsertComputed(signal, () => AbortSignal.any([signal, term.signal]));
  }

  async submit(call: TransactionCall, signal: AbortSignal): Promise<TransactionOutcome> {
    signal.throwIfAborted();
    const { term } = this;
    if (term?.isReady !== true) {
      const message = "this account is leased to another process, or still has that process's pending transaction";
      throw new RelayerError("SENDING_ELSEWHERE", message, {
        retriable: true,
        context: { ...this.options.account },
      });
    }
    // Aborting this releases the combined signal, which the term would otherwise retain.
    const done = new AbortController();
    const until = AbortSignal.any([signal, term.signal, done.signal]);
    term.submitting += 1;
    term.onSubmit?.();
    try {
      return await this.duties.sending(`transaction ${call.key}`, () => term.txManager.submit(call, until), until);
    } finally {
      term.submitting -= 1;
      done.abort();
    }
  }

  /** Acquires the lease whenever it is free and renews it; releases it when `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    const probing = this.duties.run(signal, this.hasNoStandby ? ALONE_MS : 0);
    await Promise.all([this.compete(signal), this.watchDuties(signal), probing]);
  }

  /** A condition means that another lease, such as that of the sequencer's log, can move to a standby. */
  private get hasNoStandby(): boolean {
    return this.options.isAlone && this.condition === undefined;
  }

  private mayHold(): boolean {
    return this.condition?.() ?? true;
  }

  /** Evaluates the duties in a loop of its own, so that they can never delay a renewal. */
  private async watchDuties(signal: AbortSignal): Promise<void> {
    const { clock, isAlone, observe, observeDuties } = this.options;
    while (!signal.aborted) {
      observeDuties(await this.duties.update(async (until) => this.term?.txManager.obstacle(until), signal));
      try {
        if (!isAlone) {
          await this.announce(LEASE_MS);
          if (this.condition === undefined) await this.handOverIfDue();
        }
      } catch (error) {
        this.duties.compareWith([]);
        observe({ kind: "lease_failed", reason: describeError(error) });
      }
      await untilTick(clock, this.hasNoStandby ? ALONE_MS : RENEW_MS, signal);
    }
    // If this fails, the status expires by itself.
    if (!isAlone) await this.announce(0).catch(() => undefined);
  }

  private async announce(milliseconds: number): Promise<void> {
    const { leases, account, claimant } = this.options;
    const status = { ...claimant, ...this.duties.status, handOvers: this.handOvers };
    this.duties.compareWith(await leases.announce(account, status, milliseconds));
  }

  private async handOverIfDue(): Promise<void> {
    const { leases, observe } = this.options;
    const { term } = this;
    const { overdue } = this.duties;
    const successor = this.duties.successor();
    if (term === undefined || term.signal.aborted || successor === undefined) return;
    if (!(await leases.handOver(term.lease, successor.holder, LEASE_MS))) return;
    this.handOvers += 1;
    observe({ kind: "handed_over", duties: overdue });
    term.end(new Error("this process has handed the lease for sending from this account to a standby"));
  }

  private async compete(signal: AbortSignal): Promise<void> {
    const { clock, observe } = this.options;
    while (!signal.aborted) {
      try {
        const lease = this.mayHold() ? await this.take() : undefined;
        if (lease !== undefined) await this.hold(lease, signal);
      } catch (error) {
        if (!signal.aborted) observe({ kind: "lease_failed", reason: describeError(error) });
      }
      await clock.sleep(RENEW_MS, signal).catch(() => undefined);
    }
  }

  private async take(): Promise<SenderLease | undefined> {
    const { leases, account, claimant, isAlone, observe } = this.options;
    const taken = await leases.take(account, claimant, { milliseconds: LEASE_MS, overrule: isAlone });
    if ("term" in taken) {
      this.said = "";
      return taken;
    }
    const { heldBy } = taken;
    if (this.said === `by ${heldBy}`) return undefined;
    this.said = `by ${heldBy}`;
    if (heldBy === claimant.roles) observe({ kind: "standby" });
    else observe({ kind: "other_roles", alert: true, roles: heldBy, own: claimant.roles });
    return undefined;
  }

  private async hold(lease: SenderLease, signal: AbortSignal): Promise<void> {
    const { leases, clock, makeTxManager, observe } = this.options;
    const lost = new AbortController();
    const end = AbortSignal.any([signal, lost.signal]);
    const txManager = makeTxManager(leases.transactions(lease));
    const term: Term = {
      number: ++this.terms,
      lease,
      txManager,
      signal: end,
      joined: new WeakMap(),
      end: (reason) => lost.abort(reason),
      isReady: false,
      submitting: 0,
    };
    this.term = term;
    observe({ kind: "sending", term: lease.term });
    const recovering = this.finishEarlier(term);
    let wasAway = false;
    while (!end.aborted) {
      // Without a standby, a renewal only serves to notice an outage that has interrupted a transaction's writes.
      if (this.hasNoStandby && !wasAway) await untilSending(term);
      await clock.sleep(RENEW_MS, end).catch(() => undefined);
      if (!this.mayHold()) lost.abort(new Error("this process may no longer send from this account"));
      if (end.aborted) break;
      try {
        if (!(await leases.renew(lease, LEASE_MS))) {
          lost.abort(new Error("another process took the lease for sending from this account"));
        }
        // The store may have applied writes whose responses were lost, so start a new term from the stored state.
        if (wasAway) lost.abort(new Error("the store was unavailable, so transaction state must be reloaded"));
      } catch (error) {
        // Only the store knows whether the lease is still held. Nothing can be written until it responds.
        wasAway = true;
        observe({ kind: "lease_failed", reason: describeError(error) });
      }
    }
    this.term = undefined;
    this.duties.forgetWork();
    observe({ kind: "replaced", term: lease.term });
    await recovering;
    if (signal.aborted || !this.mayHold()) await leases.release(lease);
  }

  private async finishEarlier(term: Term): Promise<void> {
    const { clock, observe } = this.options;
    while (!term.signal.aborted) {
      try {
        await this.duties.sending("an earlier transaction", () => term.txManager.recover(term.signal), term.signal);
        term.isReady = !term.signal.aborted;
        return;
      } catch (error) {
        if (term.signal.aborted) return;
        observe({ kind: "recovery_failed", reason: describeError(error) });
        await clock.sleep(RENEW_MS, term.signal).catch(() => undefined);
      }
    }
  }
}
