import { useRef } from "preact/hooks";
import {
  HANDS,
  endedRound,
  type RockPaperScissorsChoice,
  type RockPaperScissorsView,
} from "../../../../sdk/games/rockPaperScissors";
import { t } from "../../ui/language";
import type { BoardProps } from "./BoardProps";

const SHAPES: Readonly<Record<RockPaperScissorsChoice, string>> = {
  rock: "M8 30 12 16 24 9 37 14 41 28 33 38 16 39Z M24 9 22 22 12 16 M22 22 33 38 M22 22 41 28",
  paper: "M12 7H30L37 14V41H12Z M30 7V14H37 M17 20H32 M17 26H32 M17 32H26",
  scissors: "M14 8 30 32 M34 8 18 32 M17 37a5 5 0 1 1-10 0a5 5 0 1 1 10 0 M41 37a5 5 0 1 1-10 0a5 5 0 1 1 10 0",
};

function Hand({ hand }: { readonly hand: RockPaperScissorsChoice }) {
  return (
    <svg viewBox="0 0 48 48" aria-hidden="true" class="hand">
      <path d={SHAPES[hand]} />
    </svg>
  );
}

export function RockPaperScissorsBoard({
  game,
  earlier = game,
  seat,
  canChoose,
  choose,
}: BoardProps<RockPaperScissorsView, RockPaperScissorsChoice>) {
  const own = seat ?? 0;
  const other = 1 - own;
  const chosen = useRef<RockPaperScissorsChoice | undefined>(undefined);
  const before = useRef(earlier);
  const last = useRef<ReturnType<typeof endedRound>>(undefined);
  if (before.current !== game) {
    if (game.played !== before.current.played) {
      const choices = before.current.choices.map((choice, index) => (index === seat ? chosen.current : choice));
      last.current = endedRound({ ...before.current, choices }, game);
      chosen.current = undefined;
    }
    before.current = game;
  }
  const wins = (player: number): number => game.wins[player] ?? 0;
  const round = last.current;
  return (
    <div class="hands">
      <dl class="score">
        <div>
          <dt>{seat === undefined ? t("Player 1") : t("You")}</dt>
          <dd>{wins(own)}</dd>
        </div>
        <div>
          <dt>{seat === undefined ? t("Player 2") : t("Them")}</dt>
          <dd>{wins(other)}</dd>
        </div>
      </dl>
      {seat === undefined && <ShownHands game={game} ended={round?.choices} />}
      <p class="last-round" aria-live="polite">
        {round?.choices === undefined
          ? t("Round {round} of {rounds}", { round: Math.min(game.played + 1, game.rounds), rounds: game.rounds })
          : t("{choices} against {choices2}: {winner}", {
              choices: name(round.choices[own]),
              choices2: name(round.choices[other]).toLowerCase(),
              winner: outcome(round.winner, seat),
            })}
      </p>
      <div class="hand-buttons" role="group" aria-label={t("Choose")}>
        {HANDS.map((hand) => (
          <button
            key={hand}
            aria-disabled={!canChoose}
            aria-pressed={chosen.current === hand}
            onClick={() => {
              if (!canChoose) return;
              chosen.current = hand;
              choose(hand);
            }}
          >
            <Hand hand={hand} />
            {name(hand)}
          </button>
        ))}
      </div>
    </div>
  );
}

interface ShownHandsProps {
  readonly game: RockPaperScissorsView;
  /** The hands of the round that has just ended. */
  readonly ended: readonly RockPaperScissorsChoice[] | undefined;
}

/** Both hands as a spectator sees them. */
function ShownHands({ game: { commitments, choices }, ended }: ShownHandsProps) {
  const hands = ended !== undefined && commitments.every((each) => each === undefined) ? ended : choices;
  return (
    <ul class="shown-hands">
      {hands.map((hand, player) => (
        <li key={player}>
          {hand && <Hand hand={hand} />}
          {name(hand) || (commitments[player] === undefined ? t("Not chosen") : t("Hidden"))}
        </li>
      ))}
    </ul>
  );
}

const name = (hand: RockPaperScissorsChoice | undefined): string =>
  hand ? { rock: t("Rock"), paper: t("Paper"), scissors: t("Scissors") }[hand] : "";

function outcome(winner: number | undefined, seat: number | undefined): string {
  if (winner === undefined) return t("a draw");
  if (seat === undefined) return t("player {winner} wins it", { winner: winner + 1 });
  return winner === seat ? t("yours") : t("theirs");
}
