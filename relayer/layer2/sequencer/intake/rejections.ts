import { RESULT, type Result } from "../../../../protocol/layer2/transition/result";

/** Reasons for which a transaction is rejected, as clients see them. */
export type RejectionCode =
  | "MALFORMED"
  | "OVERSIZED"
  | "FORGED"
  | "NONCE_USED"
  | "NONCE_AHEAD"
  | "KEY_EXPIRED"
  | "WRONG_SCOPE"
  | "OVER_BUDGET"
  | "UNKNOWN_LEAF"
  | "UNDERFUNDED"
  | "WRONG_AMOUNT"
  | "OVERFLOW"
  | "TREE_FULL"
  | "WRONG_TERMS"
  | "WRONG_PHASE"
  | "WRONG_TIME"
  | "RULES_REJECTED"
  | "GAME_RETIRED"
  | "STAKE_TOO_HIGH"
  | "TABLES_FULL"
  | "RATE_LIMITED"
  | "BUSY";

/** A rejected transaction, with a remedy for its signer. */
export interface RejectedTransaction {
  readonly code: RejectionCode;
  readonly message: string;
  /** The next nonce, if the given one was wrong. */
  readonly nonce?: bigint;
}

/** Remedies by code. */
export const REMEDIES: Readonly<Record<RejectionCode, string>> = {
  MALFORMED: "these bytes are no signed transaction: encode it again",
  OVERSIZED: "it is longer than any transaction: submit transactions one by one, or several as a batch",
  FORGED:
    "neither the account's owner nor its session key signed this for the current leaves: read them, and sign with the right key",
  NONCE_USED: "this nonce was used: sign again with the next one",
  NONCE_AHEAD: "a transaction with an earlier nonce is missing or was refused: sign again with the next one",
  KEY_EXPIRED: "the session key has expired: grant a new one, or let the owner sign",
  WRONG_SCOPE:
    "the session key may not do this: grant one with this scope and game, give it the seat, or let the owner sign",
  OVER_BUDGET: "the session key's budget is too small, or in another asset: let the owner grant it again",
  UNKNOWN_LEAF: "a named leaf is missing, or has the wrong kind, asset or account: read it again",
  UNDERFUNDED: "there is less than this amount: read the balance again",
  WRONG_AMOUNT: "the amount must be above zero",
  OVERFLOW: "the receiver can hold no such sum",
  TREE_FULL: "layer 2 has no capacity for another leaf",
  WRONG_TERMS: "the terms are out of range, or not those of the offer or the session: see contracts/layer2/DESIGN.md",
  WRONG_PHASE: "the session is not in the phase for this, or there is no such player: read it again",
  WRONG_TIME: "it is too late for this, or too early",
  RULES_REJECTED: "the game's rules refuse it, or the game is not over",
  GAME_RETIRED: "the game is retired, and takes no new stakes",
  STAKE_TOO_HIGH: "this sequencer takes no such stake at a fast table: stake less, or give each move an hour",
  TABLES_FULL: "no further table can be promised its moves now: wait, give each move more time, or stake COS",
  RATE_LIMITED: "the quota is used up: wait, or stake COS; a seat has a move again within half a turn",
  BUSY: "nothing can be accepted right now: try again in a second",
};

export function rejected(code: RejectionCode, nonce?: bigint): RejectedTransaction {
  return { code, message: REMEDIES[code], ...(nonce !== undefined && { nonce }) };
}

/** Codes for the ledger's results; wrong amounts and signatures are diagnosed further. */
export const LEDGER_REJECTIONS: Readonly<Record<Exclude<Result, 0>, RejectionCode>> = {
  [RESULT.WrongLeaf]: "UNKNOWN_LEAF",
  [RESULT.WrongAmount]: "UNDERFUNDED",
  [RESULT.Overflow]: "OVERFLOW",
  [RESULT.NotAuthorized]: "FORGED",
  [RESULT.TreeFull]: "TREE_FULL",
  [RESULT.WrongTerms]: "WRONG_TERMS",
  [RESULT.WrongPhase]: "WRONG_PHASE",
  [RESULT.WrongTime]: "WRONG_TIME",
  [RESULT.RulesRejected]: "RULES_REJECTED",
  [RESULT.Malformed]: "MALFORMED",
  [RESULT.OverBudget]: "OVER_BUDGET",
  [RESULT.GameRetired]: "GAME_RETIRED",
};
