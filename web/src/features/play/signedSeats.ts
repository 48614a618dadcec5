import type { TableSettings } from "../../../../protocol/api/lobby";

const KEY = "signed-seats";
const MAX_SEATS = 50;
/** Time for which the posted batches are searched for a seat that the sequencer has denied. */
const DOUBT_MS = 86_400_000;

/** A seat that this browser has signed for, with the terms that the player saw. */
export interface SignedSeat extends Pick<TableSettings, "stake" | "moveSeconds"> {
  /** As `tableName` gives it. */
  readonly table: string;
  /** Unix milliseconds of the signature, while it is not known whether a protected game has begun. */
  readonly doubtedSince?: number | undefined;
  /** CID of the board with which the table has begun: a new manifest must not change it. */
  readonly board?: string;
}

const all = (): readonly SignedSeat[] => JSON.parse(localStorage.getItem(KEY) ?? "[]") as SignedSeat[];

export const signedSeat = (table: string): SignedSeat | undefined => all().find((each) => each.table === table);

export function keepSeat(seat: SignedSeat): void {
  localStorage.setItem(
    KEY,
    JSON.stringify([seat, ...all().filter(({ table }) => table !== seat.table)].slice(0, MAX_SEATS)),
  );
}

/** Returns the names of the tables that may run although the sequencer has not said so. */
export const doubtedTables = (): readonly string[] =>
  all().flatMap(({ table, doubtedSince = 0 }) => (Date.now() < doubtedSince + DOUBT_MS ? [table] : []));
