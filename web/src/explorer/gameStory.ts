import { bytesToHex } from "../../../protocol/hex";
import type { Secrets } from "../../../sdk/games/gameBoard";
import { liarsDice, ownDice } from "../../../sdk/games/liarsDice";
import { endedRound, rockPaperScissors } from "../../../sdk/games/rockPaperScissors";
import type { GameName } from "../../../protocol/api/siteNetwork";
import type { Frame } from "./gameFrames";
import { t } from "../ui/language";

/** A replayed game in words, and the secrets that its players revealed. */
export interface Story {
  /** A sentence for each frame. */
  readonly steps: readonly string[];
  readonly secrets: Secrets;
}

interface Step {
  readonly before: Uint8Array;
  readonly after: Uint8Array;
  readonly seat: number;
  readonly move: Uint8Array;
  readonly secrets: Secrets;
}

const player = (seat: number): string => t("Player {seat}", { seat: seat + 1 });

/** Tells what each move of a game did. `name` is undefined for a game that this site has no board for. */
export async function storyOf(name: GameName | undefined, frames: readonly Frame[]): Promise<Story> {
  const revealed = name === "LiarsDice" ? revealedDice(frames) : new Map<string, string>();
  const secrets: Secrets = { keep: async () => undefined, find: async (commitment) => revealed.get(commitment) };
  const steps = frames.map(async ({ state: after, seat, move }, at) => {
    const before = frames[at - 1]?.state;
    if (before === undefined) return t("The game begins.");
    if (seat === undefined) return t("A move was missed.");
    return `${player(seat)} ${name === undefined ? t("moves.") : await TELL[name]({ before, after, seat, move, secrets })}`;
  });
  return { steps: await Promise.all(steps), secrets };
}

const TELL: Readonly<Record<GameName, (step: Step) => string | Promise<string>>> = {
  TicTacToe: ({ move: [cell = 0] }) =>
    t("marks row {row}, column {cell}.", { row: Math.floor(cell / 3) + 1, cell: (cell % 3) + 1 }),
  RockPaperScissors: tellHands,
  LiarsDice: tellDice,
};

function tellHands({ before, after, move }: Step): string {
  const view = rockPaperScissors.read(before);
  if (view.commitments.includes(undefined)) return t("chooses a hand in secret.");
  const shows = t("shows {value}.", { value: [t("rock"), t("paper"), t("scissors")][(move[0] ?? 0) - 1] });
  const round = endedRound(view, rockPaperScissors.read(after));
  if (round === undefined) return shows;
  return [
    shows,
    round.winner === undefined
      ? t("The round is a draw.")
      : t("{player} wins the round.", { player: player(round.winner) }),
  ].join(" ");
}

async function tellDice({ before, after, seat, move, secrets }: Step): Promise<string> {
  const [view, next] = [liarsDice.read(before), liarsDice.read(after)];
  if (view.phase === "commit") return t("commits to a secret.");
  if (view.phase === "mix") return t("mixes it into the dice.");
  if (view.phase === "bid")
    return move.length === 0 ? t("doubts the bid.") : t("bids {move} × {move2}.", { move: move[0], move2: move[1] });
  const dice = (await ownDice(view, seat, secrets)) ?? [];
  const shows = t("shows {dice}.", { dice: dice.join(", ") });
  const loser = view.dice.findIndex((count, each) => count !== next.dice[each]);
  if (loser < 0 || view.bid === undefined) return shows;
  const { quantity, face } = view.bid;
  const found = view.found + dice.filter((die) => die === face).length;
  return t("{shows} The bid was {quantity} × {face}, and the table has {found}: {player} loses a die.", {
    shows,
    quantity,
    face,
    found,
    player: player(loser),
  });
}

/** Collects the secrets that were shown after a doubt, each under its commitment. */
function revealedDice(frames: readonly Frame[]): Map<string, string> {
  const commitments: string[] = [];
  const revealed = new Map<string, string>();
  for (const [at, { seat, move }] of frames.entries()) {
    const before = frames[at - 1]?.state;
    if (before === undefined || seat === undefined) continue;
    const { phase } = liarsDice.read(before);
    if (phase === "commit") commitments[seat] = bytesToHex(move);
    if (phase === "show") revealed.set(commitments[seat] ?? "", bytesToHex(move));
  }
  return revealed;
}
