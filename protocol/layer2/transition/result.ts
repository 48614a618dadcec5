/**
 * Result of a transaction or entry: 0 if applied, otherwise the reason why it changed nothing. Same numbers as in
 * Solidity.
 */
export const RESULT = {
  Applied: 0,
  /** A named leaf has the wrong kind, asset, item or account. */
  WrongLeaf: 1,
  /** The amount is zero, or more than is available. */
  WrongAmount: 2,
  /** The sum would exceed the field. */
  Overflow: 3,
  /** Not signed by the owner or a permitted session key for the current nonce. */
  NotAuthorized: 4,
  TreeFull: 5,
  /** Terms are out of range, or not those of the offer or the table. */
  WrongTerms: 6,
  /** The session is in another phase, or the player's seat does not exist. */
  WrongPhase: 7,
  /** Too early or too late. */
  WrongTime: 8,
  /** The rules rejected the move, or the game is not over. */
  RulesRejected: 9,
  /** The bytes are not a transaction. */
  Malformed: 10,
  /** The session key's budget is too small, or in another asset. */
  OverBudget: 11,
  /** The game takes no new stakes. */
  GameRetired: 12,
} as const;

export type Result = (typeof RESULT)[keyof typeof RESULT];
