import type { ComponentType } from "preact";
import type { GameBoard, SimplePlayer } from "../../../../sdk/games/gameBoard";
import { liarsDice } from "../../../../sdk/games/liarsDice";
import { rockPaperScissors } from "../../../../sdk/games/rockPaperScissors";
import { simpleLiarsDice, simpleRockPaperScissors, simpleTicTacToe } from "../../../../sdk/games/simplePlayers";
import { ticTacToe } from "../../../../sdk/games/ticTacToe";
import type { GameName } from "../../../../protocol/api/siteNetwork";
import type { BoardProps } from "./BoardProps";
import { LiarsDiceBoard } from "./LiarsDiceBoard";
import { RockPaperScissorsBoard } from "./RockPaperScissorsBoard";
import { TicTacToeBoard } from "./TicTacToeBoard";

/** A game that the pages can show. */
export interface KnownGame<View, Choice> {
  readonly name: GameName;
  readonly board: GameBoard<View, Choice>;
  readonly Board: ComponentType<BoardProps<View, Choice>>;
  readonly program: SimplePlayer<View, Choice>;
}

const KNOWN = {
  TicTacToe: { name: "TicTacToe", board: ticTacToe, Board: TicTacToeBoard, program: simpleTicTacToe },
  RockPaperScissors: {
    name: "RockPaperScissors",
    board: rockPaperScissors,
    Board: RockPaperScissorsBoard,
    program: simpleRockPaperScissors,
  },
  LiarsDice: { name: "LiarsDice", board: liarsDice, Board: LiarsDiceBoard, program: simpleLiarsDice },
} as const;

/** Calls `use` with a game, typed for any view and choice. */
export function withGame<Result>(name: GameName, use: <View, Choice>(game: KnownGame<View, Choice>) => Result): Result {
  if (name === "TicTacToe") return use(KNOWN.TicTacToe);
  if (name === "RockPaperScissors") return use(KNOWN.RockPaperScissors);
  return use(KNOWN.LiarsDice);
}
