import type { ErrorCatalogue } from "./explanation";

/** Errors of `GameRegistry` and `GameEngine`. */
export const GAME_ERRORS: ErrorCatalogue = {
  UnknownGame: ["no game has this ID", "check the game ID and the registry address"],
  GameIdMismatch: [
    "the game would be assigned a different ID than expected",
    "deploy its rules contract for the next available ID",
  ],
  GameIsRetired: [
    "the game is retired, so it accepts no new sessions and pays no quests, and if the guardian retired it, its items cannot be minted",
    "choose another game (sessions in progress can still finish)",
  ],
  GameNotReinstatable: ["only a game that the guardian has retired can be reinstated", "check the game ID"],
  NotAuthorizedForGame: [
    "the account is not the game's developer or one of its operators",
    "ask the developer to add the account as a game operator",
  ],
  NotEnoughGas: [
    "not enough gas is left to call the game rules",
    "raise the gas limit, because each call needs the game's callGas plus 30,000",
  ],
  SeatsOutOfRange: ["the number of players is out of range", "use a number from 1 to 16 that the game supports"],
  ZeroMoveTime: ["the time limit per move is zero", "allow at least one second"],
  SessionLifeOutOfRange: [
    "the session's maximum duration is too short or too long",
    "allow at least 100 times the time limit per move, and at most ten years",
  ],
  InvitedOutOfRange: [
    "the number of invited players does not match the seats",
    "invite one player for every other seat, or invite nobody",
  ],
  InvalidInvitation: [
    "an invited account is the zero address, your own account or a duplicate",
    "list each of the other players once",
  ],
  StartRejected: ["the game rules rejected the setup or the number of players", "use a setup that the game supports"],
  StakeTokenNotAllowed: [
    "this token cannot be wagered",
    "use BNB, COS or another token that the revenue splitter allows",
  ],
  StakeValueMismatch: ["the BNB sent does not match the wager", "send exactly the wager, or no BNB for a token wager"],
  StakeNotReceived: ["the token amount received does not match the wager", "use a token without transfer fees"],
  WrongPhase: ["this action is not allowed in the session's current phase", "check the session's status"],
  AlreadyJoined: ["this account has already joined the session", "wait for the other players to join"],
  NotInvited: ["this account is not invited", "ask the creator for another session"],
  NotSeated: ["this account is not a player in the session", "use the account that joined"],
  MoveTooLate: ["the move's deadline has passed", "anyone can now expire the move"],
  MoveRejected: [
    "the game rules rejected the move because it is illegal or out of turn",
    "fetch the current state and choose another move",
  ],
  MoveStillDue: ["the move's deadline has not passed yet", "wait until it has passed"],
  NothingOwed: ["nothing is owed to this account", "it has already been paid, or has not earned anything"],
  ZeroReceiver: ["the receiver is the zero address", "specify a receiver"],
};
