import {
  HANDS,
  endedRound,
  rockPaperScissors,
  type RockPaperScissorsChoice as Choice,
  type RockPaperScissorsView,
} from "../../../sdk/games/rockPaperScissors";
import { simpleRockPaperScissors } from "../../../sdk/games/simplePlayers";
import { mount, nameOf, say, type BoardProps } from "../shell/mount";
import "./board.css";

const SHAPES = {
  rock: "M8 30 12 16 24 9 37 14 41 28 33 38 16 39Z M24 9 22 22 12 16 M22 22 33 38 M22 22 41 28",
  paper: "M12 7H30L37 14V41H12Z M30 7V14H37 M17 20H32 M17 26H32 M17 32H26",
  scissors: "M14 8 30 32 M34 8 18 32 M17 37a5 5 0 1 1-10 0a5 5 0 1 1 10 0 M41 37a5 5 0 1 1-10 0a5 5 0 1 1 10 0",
};
/** The note is the commitment, then the hand from 1, then the salt. */
const HAND_AT = 32;

const Hand = ({ hand }: { readonly hand: Choice | undefined }) => (
  <svg viewBox="0 0 48 48" aria-hidden="true" class="hand">
    {hand && <path d={SHAPES[hand]} />}
  </svg>
);

const wordFor = (hand: Choice): string =>
  ({ rock: say("Rock", "石头"), paper: say("Paper", "布"), scissors: say("Scissors", "剪刀") })[hand];

function Board({ table, view, seen, choices, choose }: BoardProps<RockPaperScissorsView, Choice>) {
  const own = table.seat ?? 0;
  const before = seen.findLast(({ played }) => played === view.played - 1);
  const { choices: hands, winner } = (before && endedRound(before, view)) ?? {};
  const chosen = view.commitments[own] && table.note ? HANDS[(table.note[HAND_AT] ?? 0) - 1] : undefined;
  const round = Math.max(1, view.played + Number(table.shares === null));
  const words = hands && [own, 1 - own].map((player) => wordFor(hands[player] as Choice));
  const verdict =
    winner === undefined
      ? say("draw", "平局")
      : say(`point to ${winner === table.seat ? "you" : nameOf(winner, table)}`, `${nameOf(winner, table)}得分`);
  return (
    <div class="hands">
      <p>{say(`Round ${round} of ${view.rounds}`, `第 ${round} 局，共 ${view.rounds} 局`)}</p>
      <div class="sides">
        {[own, 1 - own].map((player) => (
          <div class={player === winner ? "side winner" : "side"}>
            {nameOf(player, table)}
            <strong>{view.wins[player]}</strong>
            <Hand key={view.played} hand={hands?.[player]} />
          </div>
        ))}
      </div>
      <p aria-live="polite">
        <span key={view.played}>
          {words
            ? say(`${words[0]} vs. ${words[1]?.toLowerCase()}: ${verdict}`, `${words.join("对")}：${verdict}`)
            : "\u00a0"}
        </span>
      </p>
      {table.seat !== null && (
        <div class="choices">
          {HANDS.map((hand) => (
            <button
              aria-disabled={choices.length === 0}
              aria-pressed={chosen === hand}
              onClick={() => choices.length > 0 && choose(hand)}
            >
              <Hand hand={hand} />
              {wordFor(hand)}
            </button>
          ))}
        </div>
      )}
    </div>
  );
}

mount(rockPaperScissors, simpleRockPaperScissors, Board, ({ wins }) => ({ scores: wins, animationMs: 1_500 }));
