import { concat, getBytes, hexlify, keccak256, randomBytes } from "ethers";
import { SdkError } from "../errors";
import type { GameBoard } from "./gameBoard";

/**
 * The strength of each thief by position, for each crew: the default crew, the crew of item 1 (Giant), and the crew of
 * item 2 (Twins).
 */
export const CREWS = [
  [1, 2, 3, 4, 5, 6, 7],
  [1, 2, 3, 4, 5, 5, 8],
  [1, 1, 3, 4, 6, 6, 7],
] as const;
const PLAYERS = [0, 1] as const;
const PLACES = [0, 1, 2, 3, 4, 5, 6] as const;
/** Half of the total loot. A player whose score exceeds this wins immediately. */
export const HALF_THE_LOOT = 14;

export interface HeistPlayer {
  /** Index into `CREWS`. */
  readonly crew: number;
  /** The crew positions of the thieves who have not been sent to a safe yet. */
  readonly thieves: readonly number[];
  readonly score: number;
  /** The strength of the thief that the player sent to the previous safe, or 0 in the first round. */
  readonly last: number;
  /** The player's commitment for this round, or `undefined` if the player has not chosen yet. */
  readonly commitment: string | undefined;
  readonly hasOpened: boolean;
}

export interface HeistView {
  readonly players: readonly HeistPlayer[];
  /** The values of the safes that remain for later rounds. */
  readonly safes: readonly number[];
  /** The value of the current safe, plus any loot carried over from tied rounds. */
  readonly loot: number;
  /** The players who missed the deadline or resigned, which ended the game. */
  readonly late: readonly number[];
}

/** A thief's position in the crew, from 0 to 6. */
export type HeistChoice = number;

const placesIn = (bits = 0): number[] => PLACES.filter((place) => (bits >> place) & 1);
const haveAllChosen = ({ players }: HeistView): boolean => players.every(({ commitment }) => commitment !== undefined);

/**
 * The state decoder and move encoder for Heist, a sample game for two players. In each round, both players secretly
 * send one of their seven thieves to a safe and then reveal their choices. A choice is the thief's position in the
 * crew, from 0 to 6.
 */
export const heist: GameBoard<HeistView, HeistChoice> = {
  read(state) {
    const players = PLAYERS.map((player): HeistPlayer => {
      const [crew = 0, thieves, score = 0, opened, last = 0] = state.slice(5 * player);
      const seal = state.slice(13 + 32 * player, 45 + 32 * player);
      const commitment = seal.some(Boolean) ? hexlify(seal) : undefined;
      return { crew, thieves: placesIn(thieves), score, last, commitment, hasOpened: opened !== 0 };
    });
    const [safes, loot = 0, late] = state.slice(10);
    return { players, safes: placesIn(safes).map((bit) => bit + 1), loot, late: placesIn(late) };
  },

  waitingFor(view) {
    if (heist.result(view) !== undefined) return [];
    const isDue = ({ commitment, hasOpened }: HeistPlayer) => (haveAllChosen(view) ? !hasOpened : !commitment);
    return PLAYERS.filter((player) => isDue(view.players[player] as HeistPlayer));
  },

  choices(view, player) {
    return !haveAllChosen(view) && heist.waitingFor(view).includes(player) ? (view.players[player]?.thieves ?? []) : [];
  },

  async move({ safes }, player, place, secrets) {
    const opening = concat([Uint8Array.of(place), randomBytes(32)]);
    const closed = safes.reduce((bits, value) => bits | (1 << (value - 1)), 0);
    const commitment = keccak256(concat([Uint8Array.of(player, closed), opening]));
    await secrets.keep(commitment, opening);
    return getBytes(commitment);
  },

  async followUp(view, player, secrets) {
    if (!haveAllChosen(view) || !heist.waitingFor(view).includes(player)) return undefined;
    const opening = await secrets.find(view.players[player]?.commitment ?? "");
    if (opening === undefined) throw new SdkError("SECRET_MISSING", { context: { player } });
    return getBytes(opening);
  },

  result({ players, late }) {
    const isDecided = players.some(({ thieves, score }) => thieves.length === 0 || score > HALF_THE_LOOT);
    if (late.length === 0 && !isDecided) return undefined;
    const [first = 0, second = 0] = players.map(({ score }, at) => (late.length === 0 ? score : +!late.includes(at)));
    if (first === second) return [5_000, 5_000];
    return first > second ? [10_000, 0] : [0, 10_000];
  },
};
