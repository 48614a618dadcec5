import type { WorkRates } from "../../../../protocol/layer2/batches/batchRateLimiter";
import { RUNNING, type Leaf, type LeafOf, type SessionLeaf } from "../../../../protocol/layer2/ledger/leaves";
import type { Change } from "../execution/draft";
import { WHOLE_CLOCK, gasMicros, segmentMicros } from "./costs";
import { bucketsOf, type Quota } from "./quotas";

/** Part of the clock that all tables together may reserve. */
const ALL = WHOLE_CLOCK / 2;
/** Reservations from which only sponsored games, and then only stakers, get further ones. */
const [FREE, SPONSORED] = [0.25 * WHOLE_CLOCK, 0.4 * WHOLE_CLOCK];
const IP_QUOTA = 0.025 * WHOLE_CLOCK;
/**
 * A table counts as if its seats moved at least this often. So all reserved moves at once take a minute of the clock,
 * which `WorkBudget` keeps for them, and their number is bounded.
 */
const SLOWEST_MS = 120_000;
/** Longest time for which a table may wait, and hold its reservation; with an hour for clocks that differ. */
export const MAX_WAIT_SECONDS = 25n * 3_600n;

/** Terms of a table that decide what it reserves. */
export type TableSettings = Pick<SessionLeaf, "game" | "players" | "moveSeconds">;

/** Party that asks for a reservation. */
export interface Applicant {
  /** Network address. */
  readonly source: string;
  readonly isSponsored: boolean;
  /** Quotas by stake: each may reserve as much as it gains. */
  readonly stakes: readonly Quota[];
}

/** Microseconds of each second that a table reserves, and the parties that they count for. */
export interface Reservation {
  readonly load: number;
  readonly parties: readonly string[];
}

/** Time between two reserved moves of a seat: half a turn, so that the next one is there well before any deadline. */
export const reservedEveryMs = ({ moveSeconds }: TableSettings): number => moveSeconds * 500;

/** Time of layer 1's work clock that is kept for the moves of tables. */
export class Reservations {
  private readonly tables = new Map<number, Reservation>();
  private readonly parties = new Map<string, number>();
  private total = 0;

  /** @param leaf Reads the pending state. */
  constructor(
    private readonly leaf: (index: number) => Leaf | undefined,
    private readonly rates: WorkRates,
  ) {}

  has(session: number): boolean {
    return this.tables.has(session);
  }

  /** Returns the reservation that a table would get; undefined if there is no room for it. */
  offer(settings: TableSettings, { source, isSponsored, stakes }: Applicant): Reservation | undefined {
    const load = this.loadOf(settings);
    const fits = ([party, max]: Quota): boolean => (this.parties.get(party) ?? 0) + load <= max;
    const isPublic = this.total + load <= (isSponsored ? SPONSORED : FREE);
    const quotas: readonly Quota[] = isPublic ? [[`address ${source}`, IP_QUOTA], ...stakes] : stakes;
    const parties = quotas
      .map(bucketsOf)
      .find((buckets) => buckets.every(fits))
      ?.map(([party]) => party);
    return parties === undefined || this.total + load > ALL ? undefined : { load, parties };
  }

  book(session: number, reservation: Reservation): void {
    this.tables.set(session, reservation);
    this.count(reservation, 1);
  }

  /** Releases the reservations of sessions that have ended. */
  update(changes: readonly Pick<Change, "index" | "after">[]): void {
    for (const { index, after } of changes) {
      const reservation = after?.kind === "Session" ? undefined : this.tables.get(index);
      if (reservation === undefined) continue;
      this.tables.delete(index);
      this.count(reservation, -1);
    }
  }

  /**
   * Starts over with these sessions: running ones first, then the lightest. Waiting ones count too, since a forced join
   * may start them. Forced ones may be among them, so the stakers' part stays free. @param now Unix seconds.
   */
  restore(sessions: ReadonlyMap<number, SessionLeaf>, now: bigint): void {
    this.update([...this.tables.keys()].map((index) => ({ index, after: undefined })));
    const tables = [...sessions]
      .filter(([, { phase, startBy }]) => phase === RUNNING || startBy <= now + MAX_WAIT_SECONDS)
      .map(([index, session]) => ({ index, phase: session.phase, load: this.loadOf(session) }));
    for (const { index, load } of tables.sort((a, b) => b.phase - a.phase || a.load - b.load)) {
      if (this.total + load <= SPONSORED) this.book(index, { load, parties: [] });
    }
  }

  /** In whole microseconds, so that sums return to zero. */
  private loadOf(settings: TableSettings): number {
    const { callGas } = this.leaf(settings.game) as LeafOf<"Game">;
    const move = segmentMicros(this.rates, "SessionMove") + gasMicros(this.rates, callGas);
    return Math.ceil((settings.players * move * 1_000) / Math.min(reservedEveryMs(settings), SLOWEST_MS));
  }

  private count({ load, parties }: Reservation, sign: 1 | -1): void {
    for (const party of parties) {
      const sum = (this.parties.get(party) ?? 0) + sign * load;
      if (sum === 0) this.parties.delete(party);
      else this.parties.set(party, sum);
    }
    this.total += sign * load;
  }
}
