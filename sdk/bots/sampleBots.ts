import type { BotLevel } from "../../protocol/api/bots";
import type { SimplePlayer } from "../games/gameBoard";
import { CREWS, heist, type HeistChoice, type HeistView } from "../games/heist";
import {
  FACES,
  liarsDice,
  ownDice,
  type LiarsDiceBid,
  type LiarsDiceChoice,
  type LiarsDiceView,
} from "../games/liarsDice";
import { HANDS, type RockPaperScissorsChoice, type RockPaperScissorsView } from "../games/rockPaperScissors";
import { pick, simpleHeist, simpleLiarsDice, simpleRockPaperScissors, simpleTicTacToe } from "../games/simplePlayers";
import { lineIn, ticTacToe, type TicTacToeChoice, type TicTacToeView } from "../games/ticTacToe";

type Bots<View, Choice> = Readonly<Record<BotLevel, SimplePlayer<View, Choice>>>;

/** Returns one of the choices with the highest value, at random. */
function best<Choice>(choices: readonly Choice[], valueOf: (choice: Choice) => number, random: () => number): Choice {
  const values = choices.map(valueOf);
  const max = Math.max(...values);
  return pick(
    choices.filter((_, at) => values[at] === max),
    random,
  );
}

/** The results of `markValue` by position. Tic-tac-toe has fewer than 6,000 positions. */
const markValues = new Map<string, number>();

/** Returns the value of marking a cell if both players then play perfectly: 1 to win, 0 to draw and -1 to lose. */
function markValue(before: TicTacToeView["cells"], player: number, cell: number): number {
  const cells = before.map((mark, at) => (at === cell ? player : mark));
  const known = markValues.get(cells.join());
  if (known !== undefined) return known;
  const replies = (): number[] =>
    cells.flatMap((mark, at) => (mark === undefined ? [markValue(cells, 1 - player, at)] : []));
  const value = lineIn(cells) ? 1 : cells.includes(undefined) ? -Math.max(...replies()) : 0;
  markValues.set(cells.join(), value);
  return value;
}

/** The easy bot marks cells at random. The medium bot wins and blocks in one move. The hard bot never loses. */
export const TIC_TAC_TOE_BOTS: Bots<TicTacToeView, TicTacToeChoice> = {
  easy: async (view, player, { random }) => pick(ticTacToe.choices(view, player), random),
  medium: simpleTicTacToe,
  hard: async (view, player, { random }) =>
    best(ticTacToe.choices(view, player), (cell) => markValue(view.cells, player, cell), random),
};

/** Returns a bot that follows the cycle rock, paper, scissors with the given probability, and otherwise guesses. */
const withHabit =
  (probability: number): SimplePlayer<RockPaperScissorsView, RockPaperScissorsChoice> =>
  async (view, player, tools) =>
    (tools.random() < probability ? HANDS[view.played % HANDS.length] : undefined) ??
    simpleRockPaperScissors(view, player, tools);

/** No strategy beats random choices, so the levels differ in how much of a habit an attentive player can exploit. */
export const ROCK_PAPER_SCISSORS_BOTS: Bots<RockPaperScissorsView, RockPaperScissorsChoice> = {
  easy: withHabit(0.8),
  medium: withHabit(0.35),
  hard: simpleRockPaperScissors,
};

/** Returns the probability that at least `wanted` of `dice` dice show a given face. */
function chanceOf(wanted: number, dice: number): number {
  const chance = 1 / FACES.length;
  let below = 0;
  let term = (1 - chance) ** dice;
  for (let count = 0; count < wanted && count <= dice; count++) {
    below += term;
    term *= ((dice - count) / (count + 1)) * (chance / (1 - chance));
  }
  return Math.max(0, 1 - below);
}

/** The probability that the hard bot gives to a bidder having chosen a face because of a die in their own hand. */
const TRUST = 0.6;
/** How often the hard bot opens a round with a face that it may not have, so that its bids do not reveal its dice. */
const BLUFFS = 0.2;

/**
 * The easy bot makes any small raise, and challenges at random once a bid exceeds its own dice by two. The medium bot goes by the
 * expected count. The hard bot computes the odds of each choice, takes the last bid as a hint, and sometimes bluffs.
 */
export const LIARS_DICE_BOTS: Bots<LiarsDiceView, LiarsDiceChoice> = {
  async easy(view, player, { secrets, random }) {
    const choices = liarsDice.choices(view, player);
    const own = (await ownDice(view, player, secrets)) ?? [];
    const unseen = (view.bid?.quantity ?? 0) - own.filter((die) => die === view.bid?.face).length;
    const raises = choices.filter((choice) => choice !== "doubt").slice(0, FACES.length);
    const isDoubtful = unseen > 1 && random() < 0.2 * unseen;
    return pick(isDoubtful || raises.length === 0 ? choices.slice(-1) : raises, random);
  },
  medium: simpleLiarsDice,
  async hard(view, player, { secrets, random }) {
    const choices = liarsDice.choices(view, player);
    const own = (await ownDice(view, player, secrets)) ?? [];
    const hidden = view.dice.reduce((sum, count) => sum + count, 0) - own.length;
    const holds = ({ quantity, face }: LiarsDiceBid): number => {
      const wanted = quantity - own.filter((die) => die === face).length;
      const trust = face === view.bid?.face ? TRUST : 0;
      return trust * chanceOf(wanted - 1, hidden - 1) + (1 - trust) * chanceOf(wanted, hidden);
    };
    const { bid } = view;
    if (bid === undefined && random() < BLUFFS) return pick(choices.slice(0, FACES.length), random);
    // Among bids that are about equally safe, a higher one leaves the next player fewer safe bids.
    const valueOf = (choice: LiarsDiceChoice): number =>
      choice === "doubt" ? 1 - (bid ? holds(bid) : 1) : holds(choice) + 0.1 * choice.quantity + 0.005 * choice.face;
    return best(choices, (choice) => valueOf(choice) - (choice === "doubt" || !bid ? 0 : 0.1 * bid.quantity), random);
  },
};

/** The number of games that the hard Heist bot simulates for each of its thieves. */
const HEISTS = 120;

/**
 * Simulates the rest of a Heist after `player` sends the thief at `place`. Both crews send thieves that roughly match
 * the loot, the opponent less carefully. Returns 1 if `player` wins, 0 for a draw, and -1 otherwise.
 */
function simulateHeist(view: HeistView, player: number, place: number, random: () => number): number {
  const [own = [], other = []] = [player, 1 - player].map((seat) => {
    const { crew = 0, thieves = [] } = view.players[seat] ?? {};
    return thieves.map((each): number => CREWS[crew]?.[each] ?? 0);
  });
  const take = (from: number[], at: number): number =>
    from.splice(Math.max(0, Math.min(at, from.length - 1)), 1)[0] ?? 0;
  const safes = [...view.safes];
  let lead = (view.players[player]?.score ?? 0) - (view.players[1 - player]?.score ?? 0);
  let first = view.players[player]?.thieves.indexOf(place);
  for (let { loot } = view; own.length > 0; first = undefined) {
    const rank = safes.filter((value) => value < loot).length;
    const won = Math.sign(take(own, first ?? rank) - take(other, rank + Math.round(4 * random() - 2)));
    lead += won * loot;
    loot = (won === 0 ? loot : 0) + take(safes, Math.floor(random() * safes.length));
  }
  return Math.sign(lead);
}

/**
 * The easy bot sends thieves at random. The medium bot roughly matches the thief to the loot. The hard bot counts both
 * crews, and simulates the rest of the game for each of its thieves.
 */
export const HEIST_BOTS: Bots<HeistView, HeistChoice> = {
  easy: async (view, player, { random }) => pick(heist.choices(view, player), random),
  medium: simpleHeist,
  async hard(view, player, { random }) {
    const valueOf = (place: number): number =>
      Array.from({ length: HEISTS }, () => simulateHeist(view, player, place, random)).reduce((sum, won) => sum + won);
    return best(heist.choices(view, player), valueOf, random);
  },
};
