import type { LaneExcerpt } from "../store/repositories/evidenceRepository";
import type { Statement } from "../store/statement";
import type { Proof } from "./proofs";

/** A proof that the contracts accept, with the data that it was built from. */
export interface Offense {
  readonly proof: Proof;
  readonly statements: readonly Statement[];
  readonly excerpt?: LaneExcerpt;
}

/**
 * The result of checking one statement on its own. It is either an offense, or one of:
 * - `cleared`: it can never be proven false.
 * - `pending`: it is not an offense now, but may become one.
 * - `unknown`: this relayer lacks the lane history that is needed to decide.
 */
export type Verdict = Offense | "cleared" | "pending" | "unknown";

/** The validator that a signing key belongs to. */
export interface Validator {
  readonly account: string;
  /** The validator's current signing key. */
  readonly signer: string;
  /** `none` means that the key has never been in a signer set, or that its validator has no collateral left. */
  readonly collateral: "slashable" | "slashed" | "none";
}

/** Applies the rules of the slashing contracts to one verified state. No single RPC endpoint is trusted. */
export interface Verifier {
  /** The time of that state, in Unix seconds. */
  readonly time: bigint;
  validatorOf(signer: string): Promise<Validator>;
  /**
   * Returns whether the signer had the authority to sign the statement, without which it is not an offense. The result
   * is `later` if the statement's epoch has not been published yet.
   */
  isLiable(statement: Statement): Promise<"yes" | "no" | "later">;
  /**
   * Checks a statement for which its signer is liable.
   * @param known Lane history from an earlier check of the same statement, which the store may have pruned since.
   */
  verify(statement: Statement, known: LaneExcerpt | undefined): Promise<Verdict>;
}
