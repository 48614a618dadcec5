import type { WorkRates } from "../../../../protocol/layer2/batches/batchRateLimiter";
import { HEAVIEST_MOVE_WORK } from "../../../../protocol/layer2/work";
import { RUNNING, type Leaf, type LeafOf, type SessionLeaf } from "../../../../protocol/layer2/ledger/leaves";
import { subscriberOf } from "../../../../runtime/http/clientIp";
import type { Change } from "../execution/draft";
import { WHOLE_CLOCK, chargeOf } from "./costs";
import { bucketsOf, type Quota } from "./quotas";

/** The share of the L1 batch rate limit that all tables together may reserve. */
const ALL = WHOLE_CLOCK / 2;
/** Above this total reserved capacity, only sponsored games and stakers get new reservations. */
const FREE = 0.25 * WHOLE_CLOCK;
/** Above this total reserved capacity, only stakers get new reservations. */
const SPONSORED = 0.4 * WHOLE_CLOCK;
/** The capacity that the anonymous clients at one IP address may reserve together. */
const ANONYMOUS = 0.031 * WHOLE_CLOCK;
/** The number of tables that a client token may reserve without a stake. */
const TABLES_PER_CLIENT = 3;
/** The part of the `FREE` or `SPONSORED` capacity that all clients at one IPv4 address or IPv6 /48 may reserve together. */
const ADDRESS_SHARE = 1 / 4;
/**
 * Reservations assume that each seat moves at least once in this interval, even at slower tables. This bounds the
 * number of reserved moves. If all of them arrive at once, they use one minute of the batch rate limit, which
 * `WorkBudget` sets aside for them.
 */
const SLOWEST_MS = 120_000;
/** The time for which the sequencer sets gas aside for the reserved moves of each running table. */
const FUNDED_SECONDS = 3_600;
/**
 * Maximum time that a table may wait for players while holding its reservation: one day, plus one hour for clock skew.
 */
export const MAX_WAIT_SECONDS = 25n * 3_600n;

/** The table settings that determine how much capacity the table reserves. */
export type TableSettings = Pick<SessionLeaf, "game" | "players" | "moveSeconds">;

/** The party that requests a reservation. */
export interface Applicant {
  /** The applicant's IP address. */
  readonly source: string;
  /** The subject of the applicant's client token, if it has one. */
  readonly client?: string | undefined;
  readonly isSponsored: boolean;
  /** The applicant's stake-based quotas. Each one may reserve capacity up to its refill rate. */
  readonly stakes: readonly Quota[];
}

/**
 * The capacity that a table reserves (`load`, in microseconds per second), and the parties whose limits it counts
 * against.
 */
export interface Reservation {
  readonly load: number;
  readonly parties: readonly string[];
  /** The client that counts this table as one of its own. */
  readonly client?: string;
}

/**
 * Returns the minimum interval between two reserved moves of a seat. It is half a turn, so the next reserved move
 * becomes available well before any deadline.
 */
export const reservedEveryMs = ({ moveSeconds }: TableSettings): number => moveSeconds * 500;

/** Tracks the capacity of the L1 batch rate limit that is reserved for moves at game tables. */
export class Reservations {
  private readonly tables = new Map<number, Reservation>();
  private readonly parties = new Map<string, number>();
  /** The number of tables that each client token has reserved. */
  private readonly clients = new Map<string, number>();
  /** The number of moves for which gas is set aside, by running table. */
  private readonly running = new Map<number, number>();
  private total = 0;
  private moves = 0;

  /** @param leaf Reads the pending state. */
  constructor(
    private readonly leaf: (index: number) => Leaf | undefined,
    private readonly rates: WorkRates,
  ) {}

  /** The number of reserved moves that the running tables can make within `FUNDED_SECONDS`. */
  get comingMoves(): number {
    return this.moves;
  }

  has(session: number): boolean {
    return this.tables.has(session);
  }

  /**
   * Returns the reservation that a table would get, or undefined if there is not enough capacity. A client that has
   * used up its own tables is treated like an anonymous one, so a token never makes it worse off.
   */
  offer(settings: TableSettings, { source, client, isSponsored, stakes }: Applicant): Reservation | undefined {
    const load = this.loadOf(settings);
    if (this.total + load > ALL) return undefined;
    const fits = ([party, max]: Quota): boolean => (this.parties.get(party) ?? 0) + load <= max;
    const pool = isSponsored ? SPONSORED : FREE;
    const address: Quota = [`address ${subscriberOf(source)}`, ADDRESS_SHARE * pool];
    const isPublic = this.total + load <= pool && fits(address);
    if (isPublic && client !== undefined && (this.clients.get(client) ?? 0) < TABLES_PER_CLIENT) {
      if (fits([client, ANONYMOUS])) return { load, parties: [client, address[0]], client };
    }
    const quotas: readonly Quota[] = isPublic ? [[`anonymous ${source}`, ANONYMOUS, address], ...stakes] : stakes;
    const parties = quotas
      .map(bucketsOf)
      .find((buckets) => buckets.every(fits))
      ?.map(([party]) => party);
    return parties && { load, parties };
  }

  book(session: number, reservation: Reservation): void {
    this.tables.set(session, reservation);
    this.count(reservation, 1);
    this.countMoves(session, this.leaf(session));
  }

  /** Notes which reserved tables have started, and releases the reservations of those that have ended. */
  update(changes: readonly Pick<Change, "index" | "after">[]): void {
    for (const { index, after } of changes) {
      const reservation = this.tables.get(index);
      if (reservation === undefined) continue;
      this.countMoves(index, after);
      if (after?.kind === "Session") continue;
      this.tables.delete(index);
      this.count(reservation, -1);
    }
  }

  /**
   * Replaces all reservations with new ones for the given sessions, booking running sessions first and then those with
   * the smallest load.
   *
   * Sessions that are waiting for players are included, because a force-included join may start them. Some sessions may
   * themselves have been force-included, so the capacity set aside for stakers is left free.
   * @param now The current time in Unix seconds.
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

  /**
   * Returns a table's load, rounded up to whole microseconds per second so that running totals return to exactly zero.
   */
  private loadOf(settings: TableSettings): number {
    const { callGas } = this.leaf(settings.game) as LeafOf<"Game">;
    // Any move may use all of its gas, so a reservation cannot count on a lower limit.
    const move = chargeOf(this.rates, "SessionMove", HEAVIEST_MOVE_WORK + callGas);
    return Math.ceil((settings.players * move * 1_000) / Math.min(reservedEveryMs(settings), SLOWEST_MS));
  }

  private countMoves(index: number, leaf: Leaf | undefined): void {
    const moves = leaf?.kind === "Session" && leaf.phase === RUNNING ? fundedMovesOf(leaf) : 0;
    const change = moves - (this.running.get(index) ?? 0);
    add(this.running, index, change);
    this.moves += change;
  }

  private count({ load, parties, client }: Reservation, sign: 1 | -1): void {
    for (const party of parties) add(this.parties, party, sign * load);
    if (client !== undefined) add(this.clients, client, sign);
    this.total += sign * load;
  }
}

function fundedMovesOf(session: SessionLeaf): number {
  const seconds = Math.min(session.lifeSeconds, FUNDED_SECONDS);
  return session.players * Math.ceil((1_000 * seconds) / reservedEveryMs(session));
}

function add<Key>(sums: Map<Key, number>, key: Key, amount: number): void {
  const sum = (sums.get(key) ?? 0) + amount;
  if (sum === 0) sums.delete(key);
  else sums.set(key, sum);
}
