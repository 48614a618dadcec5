import { bytesToHex, hexToBytes } from "../../protocol/hex";
import type { GameBoard, Secrets, SimplePlayer } from "../games/gameBoard";
import type { BoardTable } from "./connect";

const HASH_BYTES = 32;
/** Time that a program seems to think. */
const THINK_MS = 700;

/** Reads the one secret in a table's note, which is a commitment and its opening. */
export function secretsOf({ note }: Pick<BoardTable, "note">): Secrets {
  const isUnder = (commitment: string): boolean =>
    note !== null && bytesToHex(note.subarray(0, HASH_BYTES)) === commitment;
  return {
    keep: async () => undefined,
    find: async (commitment) =>
      note !== null && isUnder(commitment) ? bytesToHex(note.subarray(HASH_BYTES)) : undefined,
  };
}

/** Plays the move that `make` returns, if any, with the secret that it keeps as the note. */
async function playWith(
  table: BoardTable,
  make: (secrets: Secrets) => Promise<Uint8Array | undefined>,
): Promise<boolean> {
  const options: { note?: Uint8Array; reveals?: boolean } = {};
  const move = await make({
    keep: async (commitment, secret) => void (options.note = hexToBytes(commitment + secret.slice(2))),
    find(commitment) {
      options.reveals = true;
      return secretsOf(table).find(commitment);
    },
  });
  if (move !== undefined) await table.play(move, options);
  return move !== undefined;
}

/** Makes a player's choice in a game that has a `GameBoard`. */
export async function choose<View, Choice>(
  game: GameBoard<View, Choice>,
  table: BoardTable,
  choice: Choice,
): Promise<void> {
  await playWith(table, (secrets) => game.move(game.read(table.state), table.seat ?? 0, choice, secrets));
}

/**
 * Makes the move that needs no person, if one is due: one without a choice, or the program's. Call it for each table.
 * Throws SECRET_MISSING if the player committed on another device.
 */
export async function moveUnasked<View, Choice>(
  game: GameBoard<View, Choice>,
  table: BoardTable,
  program: SimplePlayer<View, Choice>,
  thinkMs = THINK_MS,
): Promise<void> {
  const [{ seat, canPlay, isProgram }, view] = [table, game.read(table.state)];
  if (seat === null || !canPlay || (await playWith(table, (secrets) => game.followUp(view, seat, secrets)))) return;
  if (!isProgram || game.choices(view, seat).length === 0) return;
  await new Promise((resolve) => setTimeout(resolve, thinkMs));
  await choose(game, table, await program(view, seat, { secrets: secretsOf(table), random: Math.random }));
}
