import type { TransactionAccount, TransactionStore } from "./transactionStore";

/**
 * The exclusive right of one process to send from an account. `term` increases whenever the lease changes hands, so the
 * store can reject a former holder that has not noticed the loss yet.
 */
export interface SenderLease extends TransactionAccount {
  /** Id of the process that holds the lease. */
  readonly holder: string;
  readonly term: bigint;
}

/** A process that requests a lease. */
export interface LeaseClaimant {
  /** Unique for each start of a process. */
  readonly holder: string;
  /**
   * The process's roles. All processes that share an account should have the same roles, so they are compared to detect
   * a misconfiguration.
   */
  readonly roles: string;
}

/** What a process tells the other processes that share its account. */
export interface SenderStatus extends LeaseClaimant {
  /** The duties at which it is failing. A newer version may name duties that this one does not know. */
  readonly failing: readonly string[];
  /** The newest final block that it has verified, or undefined if it has not verified one yet. */
  readonly block: bigint | undefined;
  /** The number of times that it has handed this account's lease over. */
  readonly handOvers: number;
}

/** Leases of sender accounts, shared by all processes of an operator. Expiry is measured by the database's clock. */
export interface SenderLeases {
  /**
   * Takes the lease if it is free or expired, or unconditionally if `overrule` is set. Otherwise, returns the roles of
   * the process that holds it.
   */
  take(
    account: TransactionAccount,
    claimant: LeaseClaimant,
    options: { readonly milliseconds: number; readonly overrule: boolean },
  ): Promise<SenderLease | { readonly heldBy: string }>;
  /** Extends the lease; false if another process holds it by now. */
  renew(lease: SenderLease, milliseconds: number): Promise<boolean>;
  /** Releases the lease, so that another process can take it at once. */
  release(lease: SenderLease): Promise<void>;
  /**
   * Publishes a process's status for the given time. A time of 0 withdraws it.
   * @returns The current status of each other process that has the same roles.
   */
  announce(account: TransactionAccount, status: SenderStatus, milliseconds: number): Promise<readonly SenderStatus[]>;
  /**
   * Ends a term, and reserves the lease for the process `successor` for the given time.
   * @returns False, without any change, if the backoff after the previous handover is still running.
   * @throws `SENDING_ELSEWHERE` if the term is already over.
   */
  handOver(lease: SenderLease, successor: string, milliseconds: number): Promise<boolean>;
  /** Transactions of the account; writes are rejected (SENDING_ELSEWHERE) once another process holds the lease. */
  transactions(lease: SenderLease): TransactionStore;
}
