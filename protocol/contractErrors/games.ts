import type { ErrorCatalogue } from "./explanation";

/** Errors of `GameRegistry` and `GameEngine`. */
export const GAME_ERRORS: ErrorCatalogue = {
  UnknownGame: ["there is no game of this number", "check the number and the registry"],
  GameIdMismatch: ["the game would get another number than expected", "build its rules for the next number"],
  GameIsRetired: [
    "the game is retired and takes no new sessions",
    "play another game; running sessions can be finished",
  ],
  NotAuthorizedForGame: [
    "the account does not speak for the game",
    "the game's developer can admit the account as an operator",
  ],
  NotEnoughGas: [
    "a call of the rules needs more gas than is left",
    "send with a higher gas limit: each call needs the game's callGas and 30,000 more",
  ],
  SeatsOutOfRange: ["the number of players is out of range", "give 1 to 16 that the game knows"],
  ZeroMoveTime: ["a move has no time", "give it a second at least"],
  SessionLifeOutOfRange: [
    "the session's life does not fit its moves, or is too long",
    "give it a hundred moves' time at least, and ten years at most",
  ],
  InvitedOutOfRange: ["the number of invited players does not match the seats", "invite one per other seat, or none"],
  InvalidInvitation: ["an invited account is zero, yourself or named twice", "name each other player once"],
  StartRejected: ["the rules refuse the setup or the number of players", "use a setup that the game knows"],
  StakeTokenNotAllowed: [
    "this token cannot be staked",
    "stake BNB, COS or another token that the revenue splitter allows",
  ],
  StakeValueMismatch: ["the BNB sent is not the stake", "send exactly the stake, and none for a token"],
  StakeNotReceived: ["less or more of the token arrived than the stake", "use a token without fees on transfers"],
  WrongPhase: ["the session is in another phase", "read the session again"],
  AlreadyJoined: ["this account has a seat already", "wait until the others have joined"],
  NotInvited: ["this account is not invited", "ask the creator for another session"],
  NotSeated: ["this account has no seat", "use the account that joined"],
  MoveTooLate: ["the move's deadline has passed", "anyone may have the move expired"],
  MoveRejected: [
    "the rules refuse the move: illegal, or not your turn",
    "read the state again and choose another move",
  ],
  MoveStillDue: ["the move may still be made", "wait until its deadline has passed"],
  NothingOwed: ["nothing is owed to this account", "nothing to do: it is paid already, or nothing came in"],
  ZeroReceiver: ["the receiver is the zero address", "name a receiver"],
};
