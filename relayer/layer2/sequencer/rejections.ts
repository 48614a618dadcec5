import { RESULT, type Result } from "../../../protocol/layer2/transition/result";

/** Error codes that clients receive when a transaction is rejected. */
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
  | "WAGERS_DISABLED"
  | "TABLES_FULL"
  | "RATE_LIMITED"
  | "L1_UNAVAILABLE"
  | "BUSY";

/** The reason why a transaction was rejected, with a message that tells the signer what to do. */
export interface RejectedTransaction {
  readonly code: RejectionCode;
  readonly message: string;
  /** The expected nonce, included if the signature did not match it. */
  readonly nonce?: bigint;
}

/** The message for each rejection code, which explains the cause and the remedy. */
export const REMEDIES: Readonly<Record<RejectionCode, string>> = {
  MALFORMED: "The data is not a valid signed transaction. Encode it again.",
  OVERSIZED: "The data exceeds the maximum transaction size. Submit transactions one at a time, or as a batch.",
  FORGED:
    "The signature is not from the account's owner or its session key, or it was made for outdated leaves. " +
    "Fetch the current leaves and sign with the right key.",
  NONCE_USED: "This nonce has already been used. Sign again with the account's next nonce.",
  NONCE_AHEAD:
    "A transaction with an earlier nonce is missing or was rejected. Sign again with the account's next nonce.",
  KEY_EXPIRED: "The session key has expired. Grant a new one, or sign with the owner's key.",
  WRONG_SCOPE:
    "The session key is not authorized for this action. Grant a key with this scope and game, assign the seat " +
    "to it, or sign with the owner's key.",
  OVER_BUDGET: "The session key's budget is too small or is in a different asset. The owner must grant the key again.",
  UNKNOWN_LEAF:
    "The transaction refers to a leaf that is missing or has the wrong kind, asset or account. Fetch the leaf " +
    "again.",
  UNDERFUNDED: "The balance is too low for this amount. Check the current balance.",
  WRONG_AMOUNT: "The amount must be greater than zero.",
  OVERFLOW: "The amount would overflow the recipient's balance.",
  TREE_FULL: "The layer 2 state tree is full, so no new leaf can be created.",
  WRONG_TERMS:
    "The terms are out of range or do not match the offer or session. See the specification of the rollup's state.",
  WRONG_PHASE:
    "The session's current phase does not allow this action, or the player does not exist. Fetch the session again.",
  WRONG_TIME: "It is too early or too late for this action.",
  RULES_REJECTED: "The game's rules rejected this action, or the game is not over yet.",
  GAME_RETIRED: "The game is retired and accepts no new wagers.",
  STAKE_TOO_HIGH:
    "The wager exceeds this sequencer's limit for fast tables. Lower the wager, or allow at least an hour per move.",
  WAGERS_DISABLED: "This sequencer's operator has turned wagers off. Play at a table with a wager of 0.",
  TABLES_FULL:
    "The sequencer cannot reserve capacity for another table right now. Wait, allow more time per move, or " +
    "stake COS.",
  RATE_LIMITED:
    "The transaction quota is used up. Wait, or stake COS to raise it. A seated player can move again within " +
    "half a turn.",
  L1_UNAVAILABLE:
    "The sequencer cannot reach layer 1, so it accepts no transactions and times nobody out. Send the same " +
    "transaction again in a few seconds.",
  BUSY: "The sequencer cannot accept transactions right now. Try again in a second.",
};

/** The rejection of a transaction for which the sequencer has no gas to spare. */
export const ON_RESERVE: RejectedTransaction = {
  code: "RATE_LIMITED",
  message:
    "The sequencer is low on gas, so it accepts only withdrawals and games in progress, at a limited rate. Try again " +
    "later, or force the transaction through layer 1.",
};

export function rejected(code: RejectionCode, nonce?: bigint): RejectedTransaction {
  return { code, message: REMEDIES[code], ...(nonce !== undefined && { nonce }) };
}

/**
 * Maps execution result codes to rejection codes. `diagnose` refines the codes for wrong amounts and invalid
 * signatures.
 */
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
