import { existsSync } from "node:fs";
import { nodeFileSystem, replaceFile } from "../../sdk/store/fileSystem";
import { checkData } from "../backup/checkData";
import { RelayerError, describeError } from "../errors";
import { movedMarker, whereMoved } from "../files/movedData";
import { parsePostgresUrl } from "../sql/postgresUrl";

/** Data on this machine, and the PostgreSQL database that the configuration now uses for it. */
export interface Move {
  /** The file that a program opens first when it uses the data. If it does not exist, there is nothing to move. */
  readonly path: string;
  readonly postgres: string;
  /** Keeps all other processes from using the data. Throws if one is using it. */
  lock(): LockedData;
}

export interface LockedData {
  /** Throws if this release cannot serve the data or its new database, and changes neither. */
  check(): Promise<unknown>;
  /**
   * Copies the data in one transaction, and compares the copy with the original. It accepts a database that already has
   * exactly this data, and never replaces any other.
   * @returns A summary for the operator, such as "12 rows".
   */
  copy(): Promise<string>;
  release(): void;
}

export const moveFailed = (message: string, cause?: unknown): RelayerError =>
  new RelayerError("MOVE_FAILED", message, { cause });

export const stillRunning = (path: string, cause: unknown): RelayerError =>
  moveFailed(`Another process is using ${path}. Stop the site or relayer, and run this command again.`, cause);

export const notEmpty = ({ path, postgres }: Pick<Move, "path" | "postgres">): RelayerError =>
  moveFailed(
    `${parsePostgresUrl(postgres).name} already has data that differs from ${path}. Neither was changed. Configure an ` +
      "empty database. If the data in that database is the newer one, put the file elsewhere instead.",
  );

export const copyDiffers = (path: string): RelayerError =>
  moveFailed(`The copy of ${path} differs from the original. Check that the database has the encoding UTF8.`);

/**
 * Moves data from files to PostgreSQL. No file is marked as moved until all copies are verified, and none is deleted, so
 * the command can be interrupted and repeated at any point.
 * @param say Receives a line of progress for the operator.
 * @throws MOVE_FAILED if there is no database to move to, if the program is running, or if a copy fails. Also
 * throws the errors of `checkData`.
 */
export async function moveToPostgres(
  moves: readonly Move[],
  say: (line: string) => void,
  fs = nodeFileSystem,
): Promise<void> {
  if (moves.length === 0) throw moveFailed("The configuration has no PostgreSQL database. Set one, and try again.");
  const pending = moves.filter(({ path }) => {
    const where = whereMoved(path);
    if (where !== undefined) say(`${path} was already moved ${where}.`);
    else if (!existsSync(path)) say(`! ${path} does not exist, so there is nothing to move from it.`);
    return where === undefined && existsSync(path);
  });
  const locked = new Map<Move, LockedData>();
  try {
    for (const move of pending) locked.set(move, move.lock());
    await checkData([...locked.values()]);
    for (const [move, data] of locked) say(`${move.path}: copied and verified ${await copy(move, data)}.`);
    for (const { path, postgres } of pending) {
      const where = `to ${parsePostgresUrl(postgres).name} at ${new Date().toISOString()}\n`;
      await replaceFile(fs, movedMarker(path), where);
    }
  } finally {
    for (const data of locked.values()) data.release();
  }
  say(pending.length === 0 ? "Nothing was moved." : "The move is complete. The old files can no longer be started.");
}

async function copy({ path, postgres }: Move, data: LockedData): Promise<string> {
  try {
    return await data.copy();
  } catch (cause) {
    if (cause instanceof RelayerError && !cause.retriable) throw cause;
    const what = `${path} could not be copied to ${parsePostgresUrl(postgres).name}: ${describeError(cause)}`;
    throw moveFailed(`${what}. Nothing is lost. Fix the cause, and run this command again.`, cause);
  }
}
