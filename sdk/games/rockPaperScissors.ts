import { concat, getBytes, hexlify, keccak256, randomBytes } from "ethers";
import { SdkError } from "../errors";
import type { GameBoard, Secrets } from "./gameBoard";

/** The three hands. Each beats the one before it, and rock beats scissors. The rules contract numbers them from 1. */
export const HANDS = ["rock", "paper", "scissors"] as const;
const PLAYERS = [0, 1] as const;
const HEAD_BYTES = 7;
const HASH_BYTES = 32;

export type RockPaperScissorsChoice = (typeof HANDS)[number];

export interface RockPaperScissorsView {
  /** The maximum number of rounds in the game. */
  readonly rounds: number;
  readonly played: number;
  /** The number of rounds that each player has won. */
  readonly wins: readonly number[];
  /** Each player's commitment in the current round, or `undefined` for a player who has not chosen yet. */
  readonly commitments: readonly (string | undefined)[];
  /**
   * Each player's choice in the current round, or `undefined` until it is revealed. The next round begins as soon as
   * both players have revealed.
   */
  readonly choices: readonly (RockPaperScissorsChoice | undefined)[];
  /** The players who missed the deadline or resigned, which ended the game. */
  readonly late: readonly number[];
}

export interface RockPaperScissorsRound {
  /** The player who won the round, or `undefined` for a draw. */
  readonly winner: number | undefined;
  /** Each player's choice, or `undefined` if the earlier view contained neither choice. */
  readonly choices: readonly RockPaperScissorsChoice[] | undefined;
}

/**
 * The state decoder and move encoder for the rock-paper-scissors sample game. A choice is `"rock"`, `"paper"` or
 * `"scissors"`. `move` commits to the choice, and `followUp` reveals it once both players have committed.
 */
export const rockPaperScissors: GameBoard<RockPaperScissorsView, RockPaperScissorsChoice> = {
  read(state) {
    const at = (index: number): number => state[index] ?? 0;
    return {
      rounds: at(0),
      played: at(1),
      wins: [at(2), at(3)],
      late: PLAYERS.filter((player) => (at(4) >> player) & 1),
      choices: PLAYERS.map((player) => HANDS[at(5 + player) - 1]),
      commitments: PLAYERS.map((player) => {
        const from = HEAD_BYTES + HASH_BYTES * player;
        const hash = state.slice(from, from + HASH_BYTES);
        return hash.some((byte) => byte !== 0) ? hexlify(hash) : undefined;
      }),
    };
  },

  waitingFor(view) {
    if (isOver(view)) return [];
    const moved = haveAllCommitted(view) ? view.choices : view.commitments;
    return PLAYERS.filter((player) => moved[player] === undefined);
  },

  choices(view, player) {
    return !haveAllCommitted(view) && rockPaperScissors.waitingFor(view).includes(player) ? HANDS : [];
  },

  async move({ played }, player, choice, secrets) {
    const opening = concat([Uint8Array.of(HANDS.indexOf(choice) + 1), randomBytes(HASH_BYTES)]);
    const commitment = keccak256(concat([Uint8Array.of(played, player), opening]));
    await secrets.keep(commitment, opening);
    return getBytes(commitment);
  },

  async followUp(view, player, secrets) {
    if (!haveAllCommitted(view) || !rockPaperScissors.waitingFor(view).includes(player)) return undefined;
    const opening = await openingOf(view, player, secrets);
    if (opening === undefined) throw new SdkError("SECRET_MISSING", { context: { player } });
    return getBytes(opening);
  },

  result(view) {
    if (!isOver(view)) return undefined;
    const { wins, late } = view;
    // A missed deadline loses the game regardless of earlier rounds.
    const [first = 0, second = 0] = late.length === 0 ? wins : PLAYERS.map((player) => (late.includes(player) ? 0 : 1));
    if (first === second) return [5_000, 5_000];
    return first > second ? [10_000, 0] : [0, 10_000];
  },
};

/**
 * Returns a player's choice in the current round from their stored secret. Returns `undefined` if the player has not
 * chosen yet, or chose on another device.
 */
export async function ownChoice(
  view: RockPaperScissorsView,
  player: number,
  secrets: Secrets,
): Promise<RockPaperScissorsChoice | undefined> {
  const opening = await openingOf(view, player, secrets);
  return opening === undefined ? undefined : HANDS[(getBytes(opening)[0] ?? 0) - 1];
}

/**
 * Reconstructs the round that ended between two views. Returns `undefined` unless exactly one round ended.
 *
 * The later view no longer contains that round's choices. To recover them, `before` must contain one choice, either
 * revealed in the game or filled in by the caller. The other choice is deduced from the winner.
 */
export function endedRound(
  before: RockPaperScissorsView,
  after: RockPaperScissorsView,
): RockPaperScissorsRound | undefined {
  if (after.played !== before.played + 1) return undefined;
  const winner = PLAYERS.find((player) => after.wins[player] !== before.wins[player]);
  const known = PLAYERS.find((player) => before.choices[player] !== undefined);
  if (known === undefined) return { winner, choices: undefined };
  const hand = HANDS.indexOf(before.choices[known] as RockPaperScissorsChoice);
  const ahead = winner === undefined ? 0 : winner === known ? -1 : 1;
  const other = (hand + ahead + HANDS.length) % HANDS.length;
  const choices = PLAYERS.map((player) => HANDS[player === known ? hand : other] as RockPaperScissorsChoice);
  return { winner, choices };
}

async function openingOf(
  { commitments }: RockPaperScissorsView,
  player: number,
  secrets: Secrets,
): Promise<string | undefined> {
  const commitment = commitments[player];
  return commitment === undefined ? undefined : secrets.find(commitment);
}

function haveAllCommitted({ commitments }: RockPaperScissorsView): boolean {
  return !commitments.includes(undefined);
}

/** True after the last round, or earlier once the remaining rounds cannot change the result. */
function isOver({ rounds, played, wins, late }: RockPaperScissorsView): boolean {
  const [first = 0, second = 0] = wins;
  return late.length > 0 || played === rounds || Math.abs(first - second) > rounds - played;
}
