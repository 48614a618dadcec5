import type { TableSettings } from "../../../../protocol/api/lobby";

const KEY = "signed-seats";
const MAX_SEATS = 50;
/**
 * How long to keep searching the posted batches for a seat that the player signed for but the sequencer does not
 * report.
 */
const DOUBT_MS = 86_400_000;

/** A seat that this browser has signed for, with the table settings that the player agreed to. */
export interface SignedSeat extends Pick<TableSettings, "stake" | "moveSeconds"> {
  /** The table's name, as returned by `tableName`. */
  readonly table: string;
  /**
   * When the seat was signed for, in Unix milliseconds. Set only for a protected table, and only until the game is
   * known to have started.
   */
  readonly doubtedSince?: number | undefined;
  /**
   * CID of the board that the game started with. It is stored so that a manifest update cannot replace the board during
   * the game.
   */
  readonly board?: string;
  /** In a real-time match, the credential with which this browser connects to the referee. */
  readonly matchToken?: string;
}

const all = (): readonly SignedSeat[] => JSON.parse(localStorage.getItem(KEY) ?? "[]") as SignedSeat[];

export const signedSeat = (table: string): SignedSeat | undefined => all().find((each) => each.table === table);

export function keepSeat(seat: SignedSeat): void {
  localStorage.setItem(
    KEY,
    JSON.stringify([seat, ...all().filter(({ table }) => table !== seat.table)].slice(0, MAX_SEATS)),
  );
}

/**
 * Returns the names of tables whose games may be running even though the sequencer has not confirmed that they started.
 */
export const doubtedTables = (): readonly string[] =>
  all().flatMap(({ table, doubtedSince = 0 }) => (Date.now() < doubtedSince + DOUBT_MS ? [table] : []));
