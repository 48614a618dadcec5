import { bytesToHex, hexToBytes } from "../../protocol/hex";
import type { GameBoard, Secrets, SimplePlayer } from "../games/gameBoard";
import { sleep } from "../sleep";
import type { BoardTable } from "./connect";

const HASH_BYTES = 32;
/** Default delay before a bot moves, so that it appears to think. */
const THINK_MS = 700;

/**
 * Returns a read-only `Secrets` store for the one secret in a table's note. `choose` and `moveUnasked` write that note
 * as a 32-byte commitment followed by its secret. Calling `keep` on the returned store does nothing.
 */
export function secretsOf({ note }: Pick<BoardTable, "note">): Secrets {
  const isUnder = (commitment: string): boolean =>
    note !== null && bytesToHex(note.subarray(0, HASH_BYTES)) === commitment;
  return {
    keep: async () => undefined,
    find: async (commitment) =>
      note !== null && isUnder(commitment) ? bytesToHex(note.subarray(HASH_BYTES)) : undefined,
  };
}

/**
 * Plays the move that `make` returns, if any. A secret that `make` stores is saved as the move's note. Returns whether
 * a move was sent.
 */
async function playWith(
  table: BoardTable,
  make: (secrets: Secrets) => Promise<Uint8Array | undefined>,
): Promise<boolean> {
  const made = await withNote(table, make);
  if (made !== undefined) await table.play(made.move, made.options);
  return made !== undefined;
}

/** Returns the move that `make` returns, if any, with the note to store and whether the move reveals a secret. */
export async function withNote(
  table: Pick<BoardTable, "note">,
  make: (secrets: Secrets) => Promise<Uint8Array | undefined>,
) {
  const options: { note?: Uint8Array; reveals?: boolean } = {};
  const move = await make({
    keep: async (commitment, secret) => {
      options.note = hexToBytes(commitment + secret.slice(2));
    },
    find(commitment) {
      options.reveals = true;
      return secretsOf(table).find(commitment);
    },
  });
  return move && { move, options };
}

/**
 * Encodes a player's choice as a move and sends it to the host. If the move is a commitment, its secret is stored in
 * the seat's note. A rejection by the host is not reported, so use `BoardTable.play` if you need the reason.
 *
 * @param game The game's state decoder and move encoder, such as `ticTacToe`.
 * @param choice One of the values that `game.choices` returns.
 */
export async function choose<View, Choice>(
  game: GameBoard<View, Choice>,
  table: BoardTable,
  choice: Choice,
): Promise<void> {
  await playWith(table, (secrets) => game.move(game.read(table.state), table.seat ?? 0, choice, secrets));
}

/**
 * Makes any move that needs no user input. This is either a move without a choice, such as revealing a secret, or the
 * bot's move if `table.isBot` is true. Call it for every table update. It does nothing if no such move is due.
 *
 * @param bot The bot that chooses moves when the board plays without a user.
 * @param thinkMs The delay before the bot moves, in milliseconds. Defaults to 700.
 * @throws `SECRET_MISSING` if a secret has to be revealed but the player committed to it on another device.
 */
export async function moveUnasked<View, Choice>(
  game: GameBoard<View, Choice>,
  table: BoardTable,
  bot: SimplePlayer<View, Choice>,
  thinkMs = THINK_MS,
): Promise<void> {
  const { seat, canPlay, isBot } = table;
  const view = game.read(table.state);
  if (seat === null || !canPlay || (await playWith(table, (secrets) => game.followUp(view, seat, secrets)))) return;
  if (!isBot || game.choices(view, seat).length === 0) return;
  await sleep(thinkMs);
  await choose(game, table, await bot(view, seat, { secrets: secretsOf(table), random: Math.random }));
}
