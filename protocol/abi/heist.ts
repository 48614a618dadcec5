// Written by `npm run snapshot` from the build.
import { Interface } from "ethers";

export const HEIST = new Interface([
  "error GameIsOver()",
  "error IllegalMove(bytes move)",
  "error IllegalSetup(bytes setup)",
  "error IllegalState(bytes state)",
  "error NotYourTurn(uint256 player, uint256 turn)",
  "error PlayersOutOfRange(uint256 players, uint256 least, uint256 most)",
  "function expire(bytes state) pure returns (bytes next)",
  "function outcome(bytes state) pure returns (bool over, uint256[] shareBps)",
  "function play(bytes state, uint256 player, bytes move) pure returns (bytes next)",
  "function start(bytes setup, uint256 players) pure returns (bytes state)",
  "function startWithItems(bytes setup, uint256[] items) pure returns (bytes state)",
  "function turn(bytes state) pure returns (uint256 player)",
]);
