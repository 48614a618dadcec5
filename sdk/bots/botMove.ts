import type { BotLevel } from "../../protocol/api/bots";
import { bytesToHex, hexToBytes } from "../../protocol/hex";
import { withNote } from "../board/choices";
import type { Move, Position } from "../board/host";
import type { Rules } from "../rules/rules";
import type { GameBoard, SimplePlayer } from "../games/gameBoard";
import { heist } from "../games/heist";
import { liarsDice } from "../games/liarsDice";
import { rockPaperScissors } from "../games/rockPaperScissors";
import { ticTacToe } from "../games/ticTacToe";
import { HEIST_BOTS, LIARS_DICE_BOTS, ROCK_PAPER_SCISSORS_BOTS, TIC_TAC_TOE_BOTS } from "./sampleBots";
import { searchMove } from "./searchMove";

/** Options of `botMove`. */
export interface BotOptions {
  /** The game's `path` on the site, such as `heist`. Any game but a sample is played by searching its rules. */
  readonly path: string;
  /** The game's rules. */
  readonly rules: Rules;
  /** How well the bot plays. */
  readonly level: BotLevel;
  /** Returns a number of at least 0 and below 1. Defaults to the platform's cryptographic generator. */
  readonly random?: () => number;
}

/** A bot's move, which `Table.play` and `LocalTable.play` accept. */
export interface BotMove extends Move {
  /** False if the move needs no decision, such as revealing a secret. Send such a move without a pause. */
  readonly isChoice: boolean;
}

type Turn = Required<BotOptions> & { readonly seat: number; readonly state: Uint8Array; note: Uint8Array | null };

const sample =
  <View, Choice>(game: GameBoard<View, Choice>, bots: Readonly<Record<BotLevel, SimplePlayer<View, Choice>>>) =>
  async ({ seat, state, note, level, random }: Turn): Promise<BotMove | undefined> => {
    const view = game.read(state);
    const isChoice = game.choices(view, seat).length > 0;
    const made = await withNote({ note }, async (secrets) =>
      isChoice
        ? game.move(view, seat, await bots[level](view, seat, { secrets, random }), secrets)
        : game.followUp(view, seat, secrets),
    );
    if (made === undefined) return undefined;
    const { note: kept, reveals = false } = made.options;
    return { move: bytesToHex(made.move), note: kept && bytesToHex(kept), reveals: reveals && !isChoice, isChoice };
  };

const SAMPLES = new Map([
  ["tic-tac-toe", sample(ticTacToe, TIC_TAC_TOE_BOTS)],
  ["rock-paper-scissors", sample(rockPaperScissors, ROCK_PAPER_SCISSORS_BOTS)],
  ["liars-dice", sample(liarsDice, LIARS_DICE_BOTS)],
  ["heist", sample(heist, HEIST_BOTS)],
]);

/** An opponent could predict `Math.random` from a bot's earlier choices. */
const secureRandom = (): number => (crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) / 2 ** 32;

/**
 * Chooses a bot's move. It runs in browsers and in Node.js. Its only input is the position of the bot's own seat, which
 * is what a person in that seat would see, so a bot cannot know another player's dice or sealed choice.
 *
 * @returns The move, or `undefined` if the seat has no move to make in this position.
 * @throws `SECRET_MISSING` if the seat has to reveal a secret that is not in the position's note.
 * @example
 * ```ts
 * const move = await botMove(positions[1], { path: "heist", rules, level: "medium" });
 * if (move !== undefined) await table.play(1, move);
 * ```
 */
export async function botMove(position: Position, options: BotOptions): Promise<BotMove | undefined> {
  const { seat, seats, nonce, canPlay } = position;
  if (seat === null || !canPlay) return undefined;
  const state = hexToBytes(position.state);
  const note = position.note === null ? null : hexToBytes(position.note);
  const turn = { ...options, random: options.random ?? secureRandom, seat, seats, state, note };
  const search = async (): Promise<BotMove | undefined> => {
    const byte = await searchMove(turn);
    return byte === undefined ? undefined : { move: bytesToHex(Uint8Array.of(byte)), isChoice: true };
  };
  const move = await (SAMPLES.get(options.path) ?? search)(turn);
  return move && { ...move, ...(nonce !== undefined && { nonce }) };
}
