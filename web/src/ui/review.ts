import type { Amount, Unit } from "./text";

/**
 * Every review states how much it is about. It has at least one of these fields, so that leaving out the amount is a
 * decision: `amount: null` says that the action concerns no funds or items.
 */
export type ReviewAmount =
  | { readonly pays: Amount }
  | { readonly budget: Amount }
  | { readonly moves: string }
  | { readonly arrives: string }
  | { readonly amount: string | null };

/** A payment or another action that the user is asked to confirm. */
export type Review = ReviewDetails & ReviewAmount;

/** The rows of a review. Every value is derived from the data that will be signed. */
export interface ReviewDetails {
  readonly title: string;
  /** Describes what the call does, apart from any payment. */
  readonly effect?: string | undefined;
  /** The amount of one payment. It is not a text, so that the review can add up its total. See `reviewTotal`. */
  readonly pays?: Amount | undefined;
  /** The most that each payment costs in addition to `pays` and gas. `fee` describes it. */
  readonly surcharge?: Amount | undefined;
  /** The number of payments. The default is one. */
  readonly times?: number;
  /** The most that a session key may spend without another review, including `pays`. */
  readonly budget?: Amount | undefined;
  /** Funds that are moved between the user's own balances. They are not paid in addition to `pays`. */
  readonly moves?: string | undefined;
  readonly arrives?: string | undefined;
  /** The funds or items that the action concerns, if it neither pays nor receives them now. */
  readonly amount?: string | null;
  /** The name that the user entered for the recipient. */
  readonly name?: string;
  /** The recipient's full address. */
  readonly to?: string | undefined;
  readonly when?: string | undefined;
  readonly fee?: string | undefined;
  /** The maximum gas cost, in the chain's native token. */
  readonly gas?: { readonly wei: bigint; readonly nativeToken: Unit };
  /** A warning about a likely mistake. */
  readonly warning?: string;
}

/** Throws if a review names its recipient without the complete address, because names can be imitated. */
export function requireAddress({ name, to = "" }: Review): void {
  if (name !== undefined && !/^0x[0-9a-f]{40}$/i.test(to)) throw new Error(`The review of ${name} has no address.`);
}

/** Asks a person to confirm a payment. Rejects with UserFacingError `CANCELLED` if they do not. */
export type Reviewer = (review: Review) => Promise<void>;

/**
 * A reviewer that approves everything without prompting. Use it for automated callers, and for the individual steps of
 * a payment that the user has already reviewed as a whole.
 */
export const NO_REVIEW: Reviewer = async () => undefined;
