/** A stored quota delegation (`Loan`). */
export interface Lent {
  /**
   * The delegation's name in its store. It is derived from the terms, so submitting the same signed delegation twice has no
   * effect.
   */
  readonly name: string;
  readonly lender: string;
  /** The recipient: an owner's address, or `game-` followed by a game ID. */
  readonly to: string;
  readonly shareBps: number;
  readonly until: number;
  /** The delegated fraction of all staked COS at the time the delegation was made. */
  readonly size: number;
}

/** Durable storage for quota delegations. Only the leader may change it. */
export interface LoanStore {
  all(): Promise<readonly Lent[]>;
  put(loan: Lent): Promise<void>;
  remove(loan: Lent): Promise<void>;
}
