import type { GameName } from "../../../protocol/api/siteNetwork";

/** Names and texts of the sample games on the pages. */
export const GAME_PAGES = [
  { name: "TicTacToe", slug: "tic-tac-toe", title: "Tic-tac-toe", line: "Three in a row takes it all." },
  {
    name: "RockPaperScissors",
    slug: "rock-paper-scissors",
    title: "Rock, paper, scissors",
    line: "Both choose in secret. Best of three.",
  },
  { name: "LiarsDice", slug: "liars-dice", title: "Liar’s dice", line: "Hidden dice. Bid, bluff, doubt." },
] as const satisfies readonly {
  readonly name: GameName;
  readonly slug: string;
  readonly title: string;
  readonly line: string;
}[];

export type GamePageInfo = (typeof GAME_PAGES)[number];
