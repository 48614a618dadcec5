import type { GameName } from "../../../protocol/api/siteNetwork";
import { t } from "../ui/language";

/** Names and texts of the sample games on the pages. */
export const GAME_PAGES = [
  { name: "TicTacToe", slug: "tic-tac-toe", title: t("Tic-tac-toe"), line: t("Three in a row takes it all.") },
  {
    name: "RockPaperScissors",
    slug: "rock-paper-scissors",
    title: t("Rock, paper, scissors"),
    line: t("Both choose in secret. Best of three."),
  },
  { name: "LiarsDice", slug: "liars-dice", title: t("Liar’s dice"), line: t("Hidden dice. Bid, bluff, doubt.") },
] as const satisfies readonly {
  readonly name: GameName;
  readonly slug: string;
  readonly title: string;
  readonly line: string;
}[];

export type GamePageInfo = (typeof GAME_PAGES)[number];
