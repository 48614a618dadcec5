import { simpleTicTacToe } from "../../../sdk/games/simplePlayers";
import { ticTacToe } from "../../../sdk/games/ticTacToe";
import { mount, say } from "../shell/mount";
import "./board.css";

const Mark = ({ player }: { readonly player: number }) => (
  <svg viewBox="0 0 24 24" aria-hidden="true" class={player === 0 ? "mark cross" : "mark ring"}>
    {player === 0 ? <path d="M5 5 19 19M19 5 5 19" /> : <circle cx="12" cy="12" r="7.4" />}
  </svg>
);

function holderOf(mark: number | undefined, seat: number | null): string {
  if (mark === undefined) return say("empty", "空");
  if (seat === null) return mark === 0 ? say("X", "叉") : say("O", "圈");
  return mark === seat ? say("yours", "你的") : say("theirs", "对方的");
}

mount(ticTacToe, simpleTicTacToe, ({ table, view, choices, choose }) => (
  <>
    <div class="tic-tac-toe">
      {view.cells.map((mark, cell) => {
        const row = Math.floor(cell / 3) + 1;
        const column = (cell % 3) + 1;
        return (
          <button
            class={view.line?.includes(cell) ? "winning" : ""}
            aria-label={`${say(`Row ${row}, column ${column}`, `第 ${row} 行第 ${column} 列`)}: ${holderOf(mark, table.seat)}`}
            aria-disabled={!choices.includes(cell)}
            onClick={() => choices.includes(cell) && choose(cell)}
          >
            {mark !== undefined && <Mark player={mark} />}
          </button>
        );
      })}
    </div>
    {table.seat !== null && (
      <p>{say(`You play ${holderOf(table.seat, null)}.`, `你执${holderOf(table.seat, null)}。`)}</p>
    )}
  </>
));
