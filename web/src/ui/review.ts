import type { Unit } from "./text";

/** A payment as its sender is asked to confirm it. Each value is made from what is signed. */
export interface Review {
  readonly title: string;
  /** Sentences on what a call does, beside a payment. */
  readonly effect?: string | undefined;
  readonly leaves?: string | undefined;
  readonly arrives?: string | undefined;
  /** The name that the receiver was typed as. */
  readonly name?: string;
  /** The receiver's whole address. */
  readonly to?: string | undefined;
  readonly when?: string | undefined;
  readonly fee?: string | undefined;
  /** The most that gas costs, in a chain's coin. */
  readonly gas?: { readonly wei: bigint; readonly nativeToken: Unit };
  /** A likely mistake. */
  readonly warning?: string;
}

/** Asks a person to confirm a payment. Rejects with UserFacingError `CANCELLED` if they do not. */
export type Reviewer = (review: Review) => Promise<void>;

/** Confirms everything: for programs, and for the steps of a payment that was reviewed as a whole. */
export const NO_REVIEW: Reviewer = async () => undefined;
