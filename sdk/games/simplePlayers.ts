import { SdkError } from "../errors";
import type { SimplePlayer } from "./gameBoard";
import { heist, type HeistChoice, type HeistView } from "./heist";
import { FACES, liarsDice, ownDice, type LiarsDiceChoice, type LiarsDiceView } from "./liarsDice";
import { rockPaperScissors, type RockPaperScissorsChoice, type RockPaperScissorsView } from "./rockPaperScissors";
import { lineIn, ticTacToe, type TicTacToeChoice, type TicTacToeView } from "./ticTacToe";

/** The center and corner cells, which are part of the most winning lines. */
const GOOD_CELLS: readonly number[] = [0, 2, 4, 6, 8];

/**
 * A tic-tac-toe bot. It completes its own line if it can, and otherwise blocks the opponent's line. Failing that, it
 * picks at random and prefers the center and the corners. It loses to two simultaneous threats.
 */
export const simpleTicTacToe: SimplePlayer<TicTacToeView, TicTacToeChoice> = async (view, player, { random }) => {
  const free = ticTacToe.choices(view, player);
  const completes = (who: number): number | undefined =>
    free.find((cell) => lineIn(view.cells.map((mark, index) => (index === cell ? who : mark))) !== undefined);
  const urgent = completes(player) ?? completes(1 - player);
  if (urgent !== undefined) return urgent;
  const good = free.filter((cell) => GOOD_CELLS.includes(cell));
  return pick(good.length > 0 ? good : free, random);
};

/** A rock-paper-scissors bot. It chooses at random, which no strategy can beat in the long run. */
export const simpleRockPaperScissors: SimplePlayer<RockPaperScissorsView, RockPaperScissorsChoice> = async (
  view,
  player,
  { random },
) => pick(rockPaperScissors.choices(view, player), random);

/**
 * A Liar's Dice bot. It expects each face on one sixth of the dice that it cannot see, and challenges a bid that
 * exceeds the expected count by more than one. Otherwise, it makes a random bid within the expected count. If there is
 * no such bid, it challenges, or makes any bid if it has to open the round.
 */
export const simpleLiarsDice: SimplePlayer<LiarsDiceView, LiarsDiceChoice> = async (
  view,
  player,
  { secrets, random },
) => {
  const choices = liarsDice.choices(view, player);
  const own = (await ownDice(view, player, secrets)) ?? [];
  const hidden = view.dice.reduce((sum, count) => sum + count, 0) - own.length;
  const expected = (face: number): number => own.filter((die) => die === face).length + hidden / FACES.length;
  const canDoubt = choices.includes("doubt");
  if (canDoubt && view.bid !== undefined && view.bid.quantity > expected(view.bid.face) + 1) return "doubt";
  const likely = choices.filter((choice) => choice !== "doubt" && choice.quantity <= expected(choice.face));
  if (likely.length > 0) return pick(likely, random);
  return canDoubt ? "doubt" : pick(choices, random);
};

/**
 * A Heist bot. It ranks the current loot among the remaining safes, and sends a thief whose rank in the remaining crew
 * is within two places of that rank.
 */
export const simpleHeist: SimplePlayer<HeistView, HeistChoice> = async (view, player, { random }) => {
  const thieves = heist.choices(view, player);
  const rank = view.safes.filter((value) => value < view.loot).length + Math.round(4 * random() - 2);
  return thieves[Math.max(0, Math.min(rank, thieves.length - 1))] ?? pick(thieves, random);
};

/** Returns one of the choices at random. Throws `NOT_YOUR_TURN` if there are none. */
export function pick<Choice>(choices: readonly Choice[], random: () => number): Choice {
  const choice = choices[Math.floor(random() * choices.length)];
  if (choice === undefined) throw new SdkError("NOT_YOUR_TURN");
  return choice;
}
