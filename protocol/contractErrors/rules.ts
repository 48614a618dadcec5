import type { ErrorCatalogue } from "./explanation";

/** Errors of a game's rules contract, and of its registration in `GameRegistry`. */
export const RULES_ERRORS: ErrorCatalogue = {
  PlayersOutOfRange: ["the game does not support this number of players", "use a setup that the game supports"],
  IllegalSetup: ["the game does not support this setup", "use a setup that the game supports"],
  IllegalState: ["this is not a valid state of the game", "fetch the current state and choose another move"],
  IllegalMove: ["the game's rules do not allow this move", "choose another move"],
  NotYourTurn: ["it is not this player's turn", "wait for your turn"],
  GameIsOver: ["the game is already over", "start a new game"],
  OnlyOnLayer2: ["a real-time game can only be played on layer 2", "open a table there"],
  NoCode: ["there is no contract at the rules address", "check the address"],
  CodeTooLarge: ["the rules contract is too large", "make its bytecode smaller"],
  ImpureCode: [
    "the rules contract contains an instruction that game rules may not use",
    "remove any access to storage, other contracts or the block",
  ],
  NotDeveloper: ["only the game's developer can do this", "send from that account"],
  NotOfferedDeveloper: ["the game has not been offered to this account", "ask its developer to offer it first"],
  RakeTooHigh: ["the game's fee cannot exceed 10% of the pot", "choose a lower fee"],
  CallGasOutOfRange: [
    "the gas limit for the game's rules (callGas) is out of range",
    "choose a value within the registry's limits",
  ],
  NotAGameFunction: ["this function is not part of a game's rules", "call a function of the rules interface"],
  GameCallFailed: [
    "the game's rules failed without a reason, possibly because they ran out of gas",
    "tell the game's developer",
  ],
};
