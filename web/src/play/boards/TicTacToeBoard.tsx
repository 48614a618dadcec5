import type { TicTacToeChoice, TicTacToeView } from "../../../../sdk/games/ticTacToe";
import { t } from "../../ui/language";
import type { BoardProps } from "./BoardProps";

const NAMES = ["cross", "ring"] as const;

function Mark({ player }: { readonly player: number }) {
  return (
    <svg viewBox="0 0 24 24" aria-hidden="true" class={`mark ${NAMES[player] ?? ""}`}>
      {player === 0 ? <path d="M5 5 19 19M19 5 5 19" /> : <circle cx="12" cy="12" r="7.4" />}
    </svg>
  );
}

export function TicTacToeBoard({ game, seat, canChoose, choose, pending }: BoardProps<TicTacToeView, TicTacToeChoice>) {
  const { cells, line } = game;
  const winning: readonly number[] = line ?? [];
  return (
    <div class="tic-tac-toe" role="group" aria-label={t("Board")}>
      {cells.map((mark, cell) => {
        const place = t("Row {row}, column {cell}", { row: Math.floor(cell / 3) + 1, cell: (cell % 3) + 1 });
        const side = mark === seat ? t("yours") : t("theirs");
        const holder = mark === undefined ? t("free") : seat === undefined ? [t("cross"), t("ring")][mark] : side;
        return (
          <button
            key={cell}
            class={winning.includes(cell) ? "winning" : ""}
            aria-label={`${place}: ${holder}`}
            aria-disabled={!canChoose || mark !== undefined}
            onClick={() => canChoose && mark === undefined && choose(cell)}
          >
            {mark !== undefined && <Mark player={mark} />}
            {mark === undefined && cell === pending && (
              <span class="pending">
                <Mark player={seat ?? 0} />
              </span>
            )}
          </button>
        );
      })}
    </div>
  );
}
