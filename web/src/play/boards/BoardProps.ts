import type { Secrets } from "../../../../sdk/games/gameBoard";

/** Properties of every board. */
export interface BoardProps<View, Choice> {
  readonly game: View;
  /** The position before `game`, for a board that has not shown it. */
  readonly earlier?: View;
  /** The player's seat; undefined for a spectator. */
  readonly seat: number | undefined;
  /** True while the player may choose. */
  readonly canChoose: boolean;
  readonly choose: (choice: Choice) => void;
  /** A choice that is being sent. */
  readonly pending: Choice | undefined;
  readonly secrets: Secrets;
}
