/**
 * The result codes of a transaction or L1 queue entry. 0 means that it was applied, and any other code is the reason
 * why it had no effect. The Solidity implementation uses the same numbers.
 */
export const RESULT = {
  Applied: 0,
  /** A leaf that the transaction refers to has the wrong kind, asset, item or account. */
  WrongLeaf: 1,
  /** The amount is zero, or more than is available. */
  WrongAmount: 2,
  /** The resulting amount would overflow its field. */
  Overflow: 3,
  /** Not signed by the owner or a permitted session key for the current nonce. */
  NotAuthorized: 4,
  TreeFull: 5,
  /** A parameter is out of range, or does not match the offer or the table's settings. */
  WrongTerms: 6,
  /** The game session is in the wrong phase, or the player's seat does not exist. */
  WrongPhase: 7,
  /** Too early or too late. */
  WrongTime: 8,
  /** The game's rules contract rejected the move, or a settlement was attempted before the game was over. */
  RulesRejected: 9,
  /** The bytes are not a transaction. */
  Malformed: 10,
  /** The session key's budget is too small or is denominated in a different asset. */
  OverBudget: 11,
  /** The game has been retired and accepts no new wagers. */
  GameRetired: 12,
} as const;

export type Result = (typeof RESULT)[keyof typeof RESULT];
