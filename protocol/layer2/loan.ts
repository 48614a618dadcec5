import type { TypedDataField } from "ethers";

/**
 * A quota delegation. It lets another address, or the players of one game, use part of the layer 2 quota that a COS
 * staker gets. No money is lent.
 *
 * The staker signs it in the rollup's EIP-712 domain. Only sequencers apply it, and the contracts do not enforce it.
 */
export interface Loan {
  /** The address that may use the quota, or the zero address if the delegation is for a game. */
  readonly borrower: string;
  /** The ID of the game whose players may use the quota, or 0 if the delegation is for an address. */
  readonly gameId: bigint;
  /** The delegated share of the staker's stake, in basis points. It applies to the current stake, which can change. */
  readonly shareBps: number;
  /** The Unix second at which the delegation expires. It cannot be revoked earlier. */
  readonly until: bigint;
}

/** A quota delegation that a sequencer has accepted. */
export interface AcceptedLoan extends Loan {
  /** The staker who signed it. */
  readonly lender: string;
}

/** The unexpired quota delegations of one address. */
export interface OwnerLoans {
  readonly given: readonly AcceptedLoan[];
  readonly received: readonly AcceptedLoan[];
}

export const LOAN_TYPES: Record<string, TypedDataField[]> = {
  Loan: [
    { name: "borrower", type: "address" },
    { name: "gameId", type: "uint64" },
    { name: "shareBps", type: "uint16" },
    { name: "until", type: "uint64" },
  ],
};
