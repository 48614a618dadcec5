import "./board.css";
import { render, type ComponentType } from "preact";
import type { GameSummary } from "../../../protocol/game/tableProtocol";
import { choose, moveUnasked } from "../../../sdk/board/choices";
import { connect, type BoardTable } from "../../../sdk/board/connect";
import type { GameBoard, SimplePlayer } from "../../../sdk/games/gameBoard";
import { setMuted } from "./sound";

export interface BoardProps<View, Choice> {
  readonly table: BoardTable;
  readonly view: View;
  /** The views that this board has been shown, the present one last. */
  readonly seen: readonly View[];
  /** Empty while the player cannot choose. */
  readonly choices: readonly Choice[];
  readonly choose: (choice: Choice) => void;
}

/** Picks a text by the player's language. */
export const say = (english: string, chinese: string): string =>
  document.documentElement.lang.startsWith("zh") ? chinese : english;

/** Names a seat as the player at `seat` would. */
export function nameOf(player: number, { seat, seats, names }: BoardTable): string {
  if (player === seat) return say("You", "你");
  if (names?.[player]) return names[player];
  return seats === 2 && seat !== null ? say("Opponent", "对方") : say(`Player ${player + 1}`, `${player + 1} 号玩家`);
}

/**
 * Renders every table update with a component, and makes the moves that need no decision.
 * @param summaryOf Returns the scores of a finished game, for the host's result card.
 */
export function mount<View, Choice>(
  game: GameBoard<View, Choice>,
  bot: SimplePlayer<View, Choice>,
  Board: ComponentType<BoardProps<View, Choice>>,
  summaryOf?: (view: View) => GameSummary,
): void {
  const seen: View[] = [];
  /** True until the host has answered a choice. It would ignore a second one, so the board offers none meanwhile. */
  let isChoosing = false;
  let draw = (): void => undefined;
  connect((table) => {
    document.documentElement.lang = table.language;
    moveUnasked(game, table, bot).catch(() => {
      const text = say(
        "You made this move on another device. Reveal it from that device.",
        "你的选择是在另一台设备上做出的，只能在那里揭示。",
      );
      render(<p role="alert">{text}</p>, document.body);
    });
    if (table.isBot) return;
    const view = game.read(table.state);
    seen.push(view);
    setMuted(table.isMuted === true);
    if (table.shares !== null && summaryOf !== undefined) void table.summarize(summaryOf(view));
    const send = async (choice: Choice): Promise<void> => {
      isChoosing = true;
      draw();
      await choose(game, table, choice).finally(() => {
        isChoosing = false;
        draw();
      });
    };
    draw = () => {
      const choices = table.canPlay && !isChoosing ? game.choices(view, table.seat ?? -1) : [];
      const props = { table, view, seen, choices };
      render(<Board {...props} choose={(choice) => void send(choice)} />, document.body);
    };
    draw();
  });
}
