/**
 * State decoders, move encoders and simple bots for the multiplayer sample games. See `GameBoard`.
 *
 * @packageDocumentation
 */
export type { GameBoard, Secrets, SimplePlayer } from "../games/gameBoard";
export { botMove, type BotMove, type BotOptions } from "../bots/botMove";
export type { BotLevel } from "../../protocol/api/bots";
export { heist } from "../games/heist";
export { liarsDice } from "../games/liarsDice";
export { rockPaperScissors } from "../games/rockPaperScissors";
export { simpleHeist, simpleLiarsDice, simpleRockPaperScissors, simpleTicTacToe } from "../games/simplePlayers";
export { ticTacToe } from "../games/ticTacToe";
