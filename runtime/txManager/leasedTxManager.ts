import { setMaxListeners } from "node:events";
import { RelayerError, describeError } from "../errors";
import type { Clock, GasMarket, GasPrices, TransactionCall, TransactionOutcome, TxManager } from "../ports";
import type { LeaseClaimant, SenderLease, SenderLeases } from "./senderLease";
import type { TransactionAccount, TransactionStore } from "./transactionStore";

/**
 * Duration and renewal interval of a lease. If the holder dies, another process can take over once the duration has
 * passed.
 */
const LEASE_MS = 5_000;
const RENEW_MS = 1_000;

/** Events for the operator. */
export type LeaseEvent =
  /** This process has acquired the lease (`sending`) or lost it (`replaced`). */
  | { readonly kind: "sending" | "replaced"; readonly term: bigint }
  /** Another process holds the lease. */
  | { readonly kind: "standby" }
  /** Another process with other roles holds the lease, so this process's transactions are not sent by anyone. */
  | { readonly kind: "other_roles"; readonly alert: true; readonly roles: string; readonly own: string }
  | { readonly kind: "lease_failed" | "recovery_failed"; readonly reason: string };

export interface LeasedTxManagerOptions {
  readonly account: TransactionAccount;
  readonly claimant: LeaseClaimant;
  readonly leases: SenderLeases;
  /** True if all earlier processes are known to have ended, so their leases can be overruled. */
  readonly isAlone: boolean;
  readonly clock: Clock;
  /** Creates a new transaction manager that uses the given store. */
  readonly makeTxManager: (store: TransactionStore) => TxManager;
  readonly market: GasMarket;
  readonly observe: (event: LeaseEvent) => void;
}

/** One uninterrupted period during which this process holds the lease. */
interface Term {
  /** Sequence number of this term within this process. */
  readonly number: number;
  readonly txManager: TxManager;
  readonly signal: AbortSignal;
  /** True once the transactions that the previous holder left open are finished. */
  isReady: boolean;
}

/**
 * A transaction manager for an account that several processes share. It sends only while this process holds the
 * account's lease.
 *
 * Each term starts with a new transaction manager, which first completes the transactions that the previous holder left
 * open. If a process loses its lease without noticing, the store rejects its writes. Transactions are stored before
 * they are broadcast, so one may be sent twice, but never with different contents.
 */
export class LeasedTxManager implements TxManager, GasMarket {
  private term: Term | undefined;
  private until: AbortSignal | undefined;
  private said = "";
  private terms = 0;
  private mayHold = (): boolean => true;

  constructor(private readonly options: LeasedTxManagerOptions) {}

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

  /** Makes this process take and keep the lease only while `condition` returns true. Call this before `run`. */
  holdOnlyWhile(condition: () => boolean): void {
    this.mayHold = condition;
  }

  prices(signal: AbortSignal): Promise<GasPrices> {
    return this.options.market.prices(signal);
  }

  async recover(signal: AbortSignal): Promise<AbortSignal | undefined> {
    signal.throwIfAborted();
    const { term } = this;
    if (term?.isReady !== true) return undefined;
    // The term's signal already aborts with the signal that was passed to `run`.
    return signal === this.until ? term.signal : AbortSignal.any([signal, term.signal]);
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
    return term.txManager.submit(call, signal === term.signal ? signal : AbortSignal.any([signal, term.signal]));
  }

  /** Acquires the lease whenever it is free and renews it; releases it when `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, observe } = this.options;
    this.until = signal;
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
    // Every pending send adds a listener.
    setMaxListeners(0, end);
    const txManager = makeTxManager(leases.transactions(lease));
    const term: Term = { number: ++this.terms, txManager, signal: end, isReady: false };
    this.term = term;
    observe({ kind: "sending", term: lease.term });
    const recovering = this.finishEarlier(term);
    let wasAway = false;
    while (!end.aborted) {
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
    observe({ kind: "replaced", term: lease.term });
    await recovering;
    if (signal.aborted || !this.mayHold()) await leases.release(lease);
  }

  private async finishEarlier(term: Term): Promise<void> {
    const { clock, observe } = this.options;
    while (!term.signal.aborted) {
      try {
        await term.txManager.recover(term.signal);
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
