import type { TypedDataField } from "ethers";

/**
 * A staker's statement that another owner, or the players of a game, may use a part of its quota (CPS paper: lending
 * resources). It is signed over the rollup's EIP-712 domain, and binds sequencers only.
 */
export interface Loan {
  /** Owner that may use it; the zero address if it is for a game. */
  readonly borrower: string;
  /** Game whose players may use it; 0 if it is for an owner. */
  readonly gameId: bigint;
  /** Part of the lender's stake, whatever that is at the time. */
  readonly shareBps: number;
  /** Unix second at which it ends. It cannot be ended sooner. */
  readonly until: bigint;
}

export const LOAN_TYPES: Record<string, TypedDataField[]> = {
  Loan: [
    { name: "borrower", type: "address" },
    { name: "gameId", type: "uint64" },
    { name: "shareBps", type: "uint16" },
    { name: "until", type: "uint64" },
  ],
};
