import { existsSync, readFileSync } from "node:fs";
import { RelayerError } from "../errors";
import { documentLink } from "../hints";

/** Returns the guide that explains the move from files to PostgreSQL. */
const moveGuide = (): string => documentLink("docs/guides/operate/postgresql.md#move-to-postgresql");

/**
 * Returns the path of the marker that `move-to-postgres` leaves next to a file whose data it has moved. The marker's
 * text completes the sentence "The file was moved ...".
 */
export const movedMarker = (path: string): string => `${path}.moved`;

/** Returns when and where a file's data was moved, or undefined if it was not. */
export const whereMoved = (path: string): string | undefined =>
  existsSync(movedMarker(path)) ? readFileSync(movedMarker(path), "utf8").trim() : undefined;

/**
 * Keeps a program from starting on a file whose data now lives in PostgreSQL, even if the file has been deleted.
 * @throws DATA_MOVED
 */
export function requireNotMoved(path: string): void {
  const where = whereMoved(path);
  if (where === undefined) return;
  throw new RelayerError(
    "DATA_MOVED",
    `${path} was moved ${where}, so it is out of date. Configure that database instead. See ${moveGuide()}`,
    { context: { path } },
  );
}

/**
 * Keeps a program from starting on PostgreSQL while the files that the database replaces have not been moved.
 * @throws DATA_NOT_MOVED
 */
export function requireMoved(paths: readonly string[]): void {
  const left = paths.filter((path) => existsSync(path) && whereMoved(path) === undefined);
  if (left.length === 0) return;
  throw new RelayerError(
    "DATA_NOT_MOVED",
    `The configuration uses PostgreSQL, but there is still data in ${left.join(", ")}. Run the move-to-postgres ` +
      `command first, or put these files elsewhere if you no longer need their data. See ${moveGuide()}`,
    { context: { paths: left } },
  );
}
