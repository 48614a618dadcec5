import type { TableSettings } from "../../../../protocol/api/lobby";
import { parseStored } from "../../ui/storedJson";

const KEY = "signed-seats";
const DOUBTS_KEY = "doubted-sessions";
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
   * CID of the board that the game started with. It is stored so that a manifest update cannot replace the board during
   * the game.
   */
  readonly board?: string;
  /** In a real-time match, the credential with which this browser connects to the referee. */
  readonly matchToken?: string;
}

const all = (): readonly SignedSeat[] => parseStored(localStorage.getItem(KEY) ?? "[]");

export const signedSeat = (table: string): SignedSeat | undefined => all().find((each) => each.table === table);

export function keepSeat(seat: SignedSeat): void {
  localStorage.setItem(
    KEY,
    JSON.stringify([seat, ...all().filter(({ table }) => table !== seat.table)].slice(0, MAX_SEATS)),
  );
}

/** A wager at a protected table whose game is not known to have started. */
interface Doubt {
  /** The session ID in decimal. The leaf index is not stored, because the sequencer can withhold or invent it. */
  readonly opening: string;
  /** When the search for the table ends, in Unix milliseconds. */
  readonly until: number;
}

/** Returns the wagers whose games may be running although the sequencer has not confirmed it, newest first. */
export const doubts = (): readonly Doubt[] =>
  parseStored<Doubt[]>(localStorage.getItem(DOUBTS_KEY) ?? "[]").filter(({ until }) => Date.now() < until);

/** Starts or ends the search for a session in the posted batches. */
export function setDoubted(session: bigint, isDoubted: boolean): void {
  const opening = `${session}`;
  const others = doubts().filter((each) => each.opening !== opening);
  const kept = isDoubted ? [{ opening, until: Date.now() + DOUBT_MS }, ...others] : others;
  localStorage.setItem(DOUBTS_KEY, JSON.stringify(kept));
}
