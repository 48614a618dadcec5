import type { Token } from "./site";

/** The funds that an action needs in one place, and how much of them the account has there. */
export interface Need {
  readonly token: Token;
  /** The amount that the action needs, in the token's smallest unit. */
  readonly amount: bigint;
  readonly held: bigint;
  /** True if the funds are needed in the game balance, instead of on the token's chain. */
  readonly isLayer2?: true;
  /** True if the account lacks only the gas or a fee. */
  readonly isForFees?: true;
  /** Wei that the action pays in addition to `amount` of an ERC-20 token, not counting gas. */
  readonly feeWei?: bigint | undefined;
  /** The word that completes the label of the button that fixes a shortfall, as in "Move 0.1 BNB and swap". */
  readonly verb?: string | undefined;
}

/** A need that is not covered, with a sentence that says so. */
export interface Shortfall extends Need {
  readonly message: string;
}

/**
 * Offers the user ways to cover a shortfall, and resolves once the funds have arrived. Rejects with `CANCELLED` if the
 * user declines, and with `NOT_FUNDED` if funds may be on their way but have not arrived. It never rejects with an
 * error for which `mayHaveGone` is true, because the action that needs the funds has not been sent.
 */
export type Funder = (shortfall: Shortfall) => Promise<void>;
