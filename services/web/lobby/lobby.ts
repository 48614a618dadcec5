import type { MatchPass } from "../../../protocol/api/live";
import {
  SIT_MS,
  poolOf,
  settingsOf,
  type FromLobby,
  type MatchmakingError,
  type TableSettings,
  type WaitingPlayers,
  type MatchmakingTicket,
} from "../../../protocol/api/lobby";
import type { RoomGrant } from "../../../protocol/api/rooms";
import { isLiveTable } from "../../../protocol/game/live";
import type { Client } from "../../../runtime/http/client";
import { toJson } from "../../../runtime/json";
import type { Clock } from "../../../runtime/ports";
import type { L2Session } from "../../../sdk/layer2/sequencerApi";
import type { SessionId } from "../../../sdk/layer2/terms";
import { waitsOn } from "../../../sdk/site/tableSettings";
import { RatingLadder } from "./ratingLadder";
import { ReadyChecks } from "./readyChecks";
import type { Rooms } from "./refereeRooms";

/**
 * Maximum rating difference between matched players. It starts at `first` and grows by `perSecond` for each second of
 * waiting.
 */
const RANGE = { first: 100, perSecond: 50 } as const;
/** Maximum difference between the layer 1 times that the lobby and a player read at the same moment. */
const CLOCK_SKEW_SECONDS = 10n;

/** A player in the matchmaking queue, whose ticket signature and funds have been verified. */
export interface QueuedPlayer {
  readonly ticket: MatchmakingTicket;
  /** The player's address, in lower case. */
  readonly owner: string;
  /** The client whose limits the lobby's requests for this player count against. */
  readonly source: Client;
  readonly rating: number;
  /** The leaf of the ticket's game, in the sequencer's JSON format, if it is known. */
  readonly game?: unknown;
}

interface LobbyPorts {
  readonly clock: Pick<Clock, "monotonic">;
  send(client: number, message: FromLobby): void;
  /** Reads a session. The request counts against the limits of `source`. */
  session(index: number, source: Client): Promise<L2Session | undefined>;
  /** Reads layer 1's time in Unix seconds. The request counts against the limits of `source`. */
  chainTime(source: Client): Promise<bigint>;
  /** Returns a random non-negative integer below `bound`. */
  draw(bound: number): number;
  readonly rooms: Rooms;
}

interface Entry extends QueuedPlayer {
  readonly client: number;
  readonly since: number;
  /** Identifies the matchmaking pool. Only tickets in the same pool are matched. */
  readonly pool: string;
  match: Match | undefined;
}

interface Match {
  /** The matched players. The first is the one who opens the table. */
  readonly entries: readonly [Entry, ...Entry[]];
  readonly seated: Set<Entry>;
  /** The table that the other players were asked to join. */
  session: SessionId | undefined;
  /** The referee's room, if the table is a real-time table. */
  room?: RoomGrant;
  /** The time at which the match times out. It is infinite while the lobby waits for a room or concludes the match. */
  until: number;
}

/**
 * Matches the tickets of connected players, and coordinates the matched players until all of them are seated at a
 * table. It holds tickets and not seats, so no wager is locked while a player waits.
 */
export class Lobby {
  readonly readyChecks: ReadyChecks;
  /** Queue entries by client ID, longest waiting first. */
  private readonly entries = new Map<number, Entry>();
  /** The newest entry of each player. */
  private readonly owners = new Map<string, Entry>();
  private readonly matches = new Set<Match>();
  /** The failed matches whose rooms are being discarded. Until then, the referee would give their players no other. */
  private readonly discarding = new Set<Match>();

  constructor(private readonly ports: LobbyPorts) {
    this.readyChecks = new ReadyChecks(ports.clock);
  }

  /**
   * Adds a matchmaking ticket to the queue. It replaces the same player's earlier ticket. If that one is already
   * matched, the new ticket waits until the match has concluded.
   */
  add(client: number, queuedPlayer: QueuedPlayer): void {
    const { ticket, owner } = queuedPlayer;
    const earlier = this.owners.get(owner);
    if (earlier !== undefined && earlier.match === undefined) this.reject(earlier, "REPLACED");
    const pool = poolOf(ticket);
    const entry = { client, pool, since: this.ports.clock.monotonic(), match: undefined, ...queuedPlayer };
    this.entries.set(client, entry);
    this.owners.set(owner, entry);
    this.readyChecks.add(entry);
    this.ports.send(client, { type: "waiting" });
  }

  has(client: number): boolean {
    return this.entries.has(client);
  }

  /**
   * Removes a client's ticket. A match that is waiting for this client continues until it times out, because the player
   * may already have taken a seat.
   */
  remove(client: number): void {
    const entry = this.entries.get(client);
    if (entry === undefined) return;
    this.entries.delete(client);
    this.readyChecks.remove(entry);
    if (this.owners.get(entry.owner) === entry) this.owners.delete(entry.owner);
  }

  /**
   * Handles a client's report that it has taken a seat at a table. If the client opened the table, the lobby verifies
   * the table, binds the referee's room to it if there is one, and asks the other players to join.
   */
  async seated(client: number, index: number): Promise<void> {
    const entry = this.entries.get(client);
    const match = entry?.match;
    if (entry === undefined || match === undefined || match.seated.has(entry)) return;
    const { room } = match;
    if (isLiveTable(entry.ticket) && room === undefined) return;
    match.seated.add(entry);
    const [opener, ...others] = match.entries;
    if (entry !== opener) return match.seated.size === match.entries.length ? this.conclude(match, false) : undefined;
    const session = await this.ports.session(index, entry.source).catch(() => undefined);
    if (session?.players[0]?.owner !== entry.owner || `${session.guests}` !== `${others.map(({ owner }) => owner)}`) {
      return;
    }
    // The other players run the same check a little later, so it must hold for their whole time to join.
    const now = await this.ports.chainTime(entry.source);
    const times = [now - CLOCK_SKEW_SECONDS, now + BigInt(SIT_MS / 1_000) + CLOCK_SKEW_SECONDS];
    if (!times.every((time) => waitsOn(session, entry.ticket, time, room?.lock)) || !this.matches.has(match)) return;
    const id = { index, opening: session.opening };
    if (room !== undefined) {
      const isBound = await this.ports.rooms.bind(room.lock, id);
      // The opener may have caused the failure, so the other players keep their place.
      if (!isBound) await this.abandon(match, "REFEREE_BUSY", [opener.owner]);
      if (!this.matches.has(match)) return;
    }
    match.session = id;
    match.until = this.ports.clock.monotonic() + SIT_MS;
    const table = toJson(session);
    for (const other of others) {
      this.ports.send(other.client, { type: "join", session: index, table, ...passFor(match, other) });
    }
  }

  /** Matches compatible players, and ends the matches that have timed out. */
  async step(): Promise<void> {
    const now = this.ports.clock.monotonic();
    // A player is in at most one pending match, even if the connection of the matched ticket has closed.
    const pending = [...this.matches, ...this.discarding];
    const matched = new Set(pending.flatMap(({ entries }) => entries.map(({ owner }) => owner)));
    const pools = new Map<string, Set<Entry>>();
    for (const entry of this.entries.values()) {
      if (!matched.has(entry.owner)) pools.getOrInsert(entry.pool, new Set()).add(entry);
    }
    const starting = [...pools.values()].flatMap((pool) => this.pair(pool, now)).map((match) => this.start(match));
    const ending = [...this.matches].filter(({ until }) => until <= now).map((match) => this.conclude(match, true));
    await Promise.all([...starting, ...ending]);
  }

  /**
   * Counts the waiting players, grouped by table settings. It counts those in `room` if one is given, and otherwise
   * those who accept any opponent.
   */
  waiting(room?: string): readonly WaitingPlayers[] {
    const found = new Map<string, TableSettings & { count: number; seconds: number }>();
    const now = this.ports.clock.monotonic();
    for (const { ticket, match, since } of this.entries.values()) {
      if (match !== undefined || ticket.room !== room || (room === undefined && ticket.players)) continue;
      const key = JSON.stringify(settingsOf(ticket));
      const row = found.get(key) ?? { ...settingsOf(ticket), count: 0, seconds: Math.floor((now - since) / 1_000) };
      found.set(key, { ...row, count: row.count + 1 });
    }
    return [...found.values()];
  }

  /** Makes as many matches in a pool as possible, and returns them. */
  private pair(pool: Set<Entry>, now: number): readonly Match[] {
    const made: Match[] = [];
    const ladder = new RatingLadder(pool);
    for (const first of pool) {
      if (!ladder.has(first)) continue;
      const { seats, room, players, drawsOpener } = first.ticket;
      const range =
        (room ?? players) === undefined ? RANGE.first + (RANGE.perSecond * (now - first.since)) / 1_000 : Infinity;
      const others = ladder.takeWithNearest(first, seats - 1, range);
      if (others.length < seats - 1) continue;
      const all = [first, ...others];
      const named = drawsOpener ? undefined : players?.[0];
      const opener = all.find(({ owner }) => owner === named) ?? (all[this.ports.draw(seats)] as Entry);
      const joiners = all.filter((each) => each !== opener);
      const match: Match = { entries: [opener, ...joiners], seated: new Set(), session: undefined, until: Infinity };
      for (const entry of all) entry.match = match;
      this.matches.add(match);
      this.readyChecks.matched(opener.ticket);
      made.push(match);
    }
    return made;
  }

  /** Asks the first player of a new match to open the table. A real-time table first needs a room at the referee. */
  private async start(match: Match): Promise<void> {
    const [opener, ...others] = match.entries;
    if (isLiveTable(opener.ticket)) {
      const players = match.entries.map(({ owner, source: { id, address } }) => ({ owner, client: { id, address } }));
      const response = await this.ports.rooms.open({ settings: settingsOf(opener.ticket), players });
      if ("error" in response) return this.abandon(match, response.error, response.owners);
      match.room = response;
    }
    match.until = this.ports.clock.monotonic() + SIT_MS;
    const guests = others.map(({ owner }) => owner);
    this.ports.send(opener.client, { type: "open", guests, game: opener.game, ...passFor(match, opener) });
  }

  /**
   * Ends a match that the referee has not accepted. It rejects the players in `owners`, and the others keep their place
   * in the queue. If `owners` has none of the players, it rejects them all, or else they would be matched again forever.
   */
  private async abandon(match: Match, error: MatchmakingError, owners: readonly string[] = []): Promise<void> {
    if (!this.matches.delete(match)) return;
    this.readyChecks.concluded(match.entries[0].ticket, false);
    const named = match.entries.filter(({ owner }) => owners.includes(owner));
    const rejected = named.length > 0 ? named : match.entries;
    for (const entry of match.entries) {
      entry.match = undefined;
      if (this.owners.get(entry.owner) !== entry) this.reject(entry, "REPLACED");
      else if (rejected.includes(entry)) this.reject(entry, error);
    }
    await this.discardRoom(match);
  }

  private async discardRoom(match: Match): Promise<void> {
    if (match.room === undefined) return;
    this.discarding.add(match);
    await this.ports.rooms.discard(match.room.lock);
    this.discarding.delete(match);
  }

  /**
   * Completes a match if its game is running. Otherwise, if the match has timed out, it rejects the players who failed
   * to take their seat, and the others keep their place in the queue.
   */
  private async conclude(match: Match, isLate: boolean): Promise<void> {
    const [opener] = match.entries;
    if (isLate) match.until = Infinity;
    const session =
      match.session === undefined
        ? undefined
        : await this.ports.session(match.session.index, opener.source).catch(() => undefined);
    const sits = ({ owner }: Entry): boolean => session?.players.some((seat) => seat.owner === owner) === true;
    const isSameTable = session?.opening === match.session?.opening;
    // A room referees only the table that it is bound to.
    const isPlayable = isSameTable || match.room === undefined;
    const hasBegun = session?.phase === "running" && match.entries.every(sits) && isPlayable;
    if (!(hasBegun || isLate) || !this.matches.delete(match)) return;
    this.readyChecks.concluded(opener.ticket, hasBegun);
    // Nobody could join if the opener left, or replaced the table with another one at the same leaf.
    const wasOpen = sits(opener) && isSameTable;
    const table = toJson(session);
    for (const entry of match.entries) {
      entry.match = undefined;
      if (hasBegun) this.remove(entry.client);
      if (!hasBegun && this.owners.get(entry.owner) !== entry) this.reject(entry, "REPLACED");
      else if (hasBegun) this.ports.send(entry.client, { type: "begun", table });
      else if (entry === opener ? wasOpen : sits(entry) || !wasOpen) this.ports.send(entry.client, { type: "waiting" });
      else this.reject(entry, "TOO_SLOW");
    }
    if (!hasBegun) await this.discardRoom(match);
  }

  private reject({ client }: Entry, error: MatchmakingError): void {
    this.remove(client);
    this.ports.send(client, { type: "rejected", error });
  }
}

/** Returns the field that gives a player of a real-time match the lock and that player's own token. */
function passFor({ room, entries }: Match, entry: Entry): { readonly match?: MatchPass } {
  const token = room?.tokens[entries.indexOf(entry)];
  return room === undefined || token === undefined ? {} : { match: { lock: room.lock, token } };
}
