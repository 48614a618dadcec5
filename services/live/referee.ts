import { randomBytes } from "node:crypto";
import type { RoomError } from "../../protocol/api/live";
import { SIT_MS, START_SECONDS } from "../../protocol/api/lobby";
import type { RoomGrant, RoomRequest } from "../../protocol/api/rooms";
import { MATCH_SUBJECT } from "../../protocol/api/tokens";
import { LIVE_TABLE } from "../../protocol/game/live";
import { subscriberOf } from "../../runtime/http/clientIp";
import { HttpError, notFound } from "../../runtime/http/httpError";
import type { Tokens } from "../../runtime/http/tokens";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import type { L2Session } from "../../sdk/layer2/sequencerApi";
import type { SessionId } from "../../sdk/layer2/terms";
import { Lock } from "../../sdk/live/lock";
import type { LiveConfig } from "./liveConfig";
import type { LiveMetrics } from "./liveMetrics";
import { Match } from "./match";
import type { SiteReads } from "./siteReads";
import type { TableWatcher } from "./tableWatcher";
import type { Ticker } from "./ticker";

/** The number of seats in unfinished matches that one client can hold, and that all clients at one IP address can. */
export const SEAT_LIMITS = { perClient: 8, perAddress: 64 } as const;
/** The time within which the lobby must bind a room to its table. */
export const BIND_MS = 2 * SIT_MS;
/** The time after a room's creation for which its table may wait. No table that the lobby accepts can start later. */
export const START_MS = BIND_MS + 2_000 * START_SECONDS;
/** A match ends this long before its table's deadline, so that a verdict always has time to be posted. */
const DEADLINE_MARGIN_SECONDS = 60;
const MAX_PLAY_MS = 1_000 * (LIVE_TABLE.moveSeconds - DEADLINE_MARGIN_SECONDS);
/** The time for which a result outlasts its table, for a player who was reconnecting when the match ended. */
export const LINGER_MS = 60_000;
/** The number of rooms in memory, including finished ones, from which new rooms are refused. */
const MAX_KEPT_ROOMS = 10_000;
/** The time for which a stopping referee waits for a verdict to be posted, or for anyone to return to a match. */
export const STOP_PATIENCE_MS = 30_000;
const TOKEN_ID_BYTES = 16;

const REFUSALS: Readonly<Record<RoomError, { readonly status: number; readonly message: string }>> = {
  NOT_REFEREED: { status: 409, message: "This site does not referee a table with this game and these settings." },
  IN_A_MATCH: { status: 409, message: "A player is in an unfinished match, which must end first." },
  TOO_MANY_MATCHES: { status: 429, message: "A player's client or IP address is in too many matches at once." },
  REFEREE_BUSY: { status: 503, message: "The referee cannot take another match. Try again in a minute." },
};

interface RefereeDeps {
  readonly config: Pick<LiveConfig, "maxRooms" | "machine">;
  readonly reads: SiteReads;
  readonly tables: TableWatcher;
  readonly ticker: Ticker;
  readonly tokens: Tokens;
  readonly keccak: (bytes: Uint8Array) => Uint8Array;
  readonly metrics: LiveMetrics;
  readonly clock: Clock;
  readonly log: Log;
}

/** What the referee tracks about a match. Times are on the monotonic clock. */
interface Entry {
  readonly match: Match;
  readonly tokens: readonly string[];
  /** When the match entered its current state, or when its table ended. */
  since: number;
  /** When a player was last known to be connected. */
  attendedAt: number;
  /** True if the lobby has given the match up, although its table can still start. */
  isAbandoned: boolean;
  /** Stops following the table. It is `undefined` before the match is bound, and after its table has ended. */
  unwatch: (() => void) | undefined;
}

/** The match and the player that a match token stands for. */
export interface Pass {
  readonly match: Match;
  readonly player: number;
}

/** Decides who gets a room, starts each match when its table has started, and forgets it when its table has ended. */
export class Referee {
  /** All matches by their ID. */
  private readonly entries = new Map<string, Entry>();
  private readonly unfinished = new Set<Entry>();
  private readonly passes = new Map<string, Pass>();
  private peakRooms = 0;
  private isStopping = false;

  constructor(private readonly deps: RefereeDeps) {}

  get hasUnfinishedMatches(): boolean {
    return this.unfinished.size > 0;
  }

  /** True if stopping now would end a match, or lose a verdict that a player may be about to post. */
  get isNeeded(): boolean {
    const now = this.deps.clock.monotonic();
    const awaitsPosting = ({ match, unwatch, since }: Entry): boolean =>
      match.result?.type === "verdict" && unwatch !== undefined && now < since + STOP_PATIENCE_MS;
    return this.hasUnfinishedMatches || [...this.entries.values()].some(awaitsPosting);
  }

  /**
   * Creates a room with a new lock.
   * @throws An `HttpError` whose code is a `RoomError`.
   */
  async open(request: RoomRequest): Promise<RoomGrant> {
    const { reads, keccak, metrics, clock, log } = this.deps;
    const rules = await reads.rulesFor(request.settings).catch((error: unknown) => {
      log.warn({ gameId: request.settings.gameId, error }, "failed to read a real-time game or the wager limit");
      throw this.refusal("REFEREE_BUSY");
    });
    if (rules === undefined) throw this.refusal("NOT_REFEREED");
    // Nothing is awaited from here on, so two requests cannot both pass the limits.
    this.requireCapacity(request);
    const match = new Match(request, rules, new Lock(request.players.length, keccak), this.events);
    const tokens = request.players.map(() => this.issueToken());
    const now = clock.monotonic();
    const entry: Entry = { match, tokens, since: now, attendedAt: now, isAbandoned: false, unwatch: undefined };
    this.entries.set(match.id, entry);
    this.unfinished.add(entry);
    this.peakRooms = Math.max(this.peakRooms, this.unfinished.size);
    metrics.roomsPeak.set(this.peakRooms);
    tokens.forEach((token, player) => this.passes.set(token, { match, player }));
    return { lock: match.id, tokens };
  }

  /**
   * Binds a room to its table. From then on, the match needs nothing more from the lobby.
   * @throws UNKNOWN_MATCH or ALREADY_BOUND.
   */
  bind(id: string, table: SessionId): void {
    const entry = this.entries.get(id);
    if (entry === undefined) throw notFound("UNKNOWN_MATCH", "The referee has no room with this lock.");
    if (entry.match.table !== undefined) throw new HttpError(409, "ALREADY_BOUND", "This room already has a table.");
    entry.match.table = table;
    entry.unwatch = this.deps.tables.watch(table, (session) => this.tableChanged(entry, session));
  }

  /**
   * Frees the owners of a room that has not started. A room with a table is kept until that table has ended, because
   * the last player's join may already be on its way, and the match must then be played.
   */
  abandon(id: string): void {
    const entry = this.entries.get(id);
    if (entry?.match.state !== "waiting") return;
    entry.isAbandoned = true;
    if (entry.match.table === undefined) entry.match.cancel("NOT_STARTED");
  }

  passOf(token: string): Pass | undefined {
    return this.passes.get(token);
  }

  /** Refuses new rooms from now on, and discards those that have no table. */
  stop(): void {
    this.isStopping = true;
    for (const { match } of this.unfinished) if (match.table === undefined) match.cancel("NOT_STARTED");
  }

  /** Applies the time limits, and tells waiting players that they still wait. Call it once a second. */
  sweep(): void {
    const now = this.deps.clock.monotonic();
    const counts = { waiting: 0, playing: 0, finished: 0 };
    for (const entry of this.entries.values()) {
      const { match, since, unwatch } = entry;
      if (match.isAttended) entry.attendedAt = now;
      if (match.state === "playing") {
        if (this.isOutOfTime(entry)) match.cancel("OUT_OF_TIME");
      } else if (match.state === "waiting") {
        // While the sequencer is unavailable, a bound table may have started unnoticed.
        if (now >= since + (match.table === undefined ? BIND_MS : MAX_PLAY_MS)) match.cancel("NOT_STARTED");
        else match.announceWaiting();
      } else if (now >= since + (unwatch === undefined ? LINGER_MS : 1_000 * LIVE_TABLE.lifeSeconds)) {
        this.forget(entry);
      }
      if (this.entries.has(match.id)) counts[match.state] += 1;
    }
    for (const [state, count] of Object.entries(counts)) this.deps.metrics.rooms.set({ state }, count);
  }

  private readonly events = {
    onEnd: (match: Match): void => {
      const { ticker, metrics, clock, log } = this.deps;
      const entry = this.entries.get(match.id) as Entry;
      const result = match.result?.type === "cancelled" ? match.result.reason : "VERDICT";
      ticker.remove(match);
      this.unfinished.delete(entry);
      entry.since = clock.monotonic();
      metrics.matches.inc({ result });
      if (result === "NOT_STARTED") return this.forget(entry);
      const fields = { gameId: match.request.settings.gameId, leaf: match.table?.index, result };
      if (result !== "VERDICT") log.warn(fields, "real-time match ended without a verdict");
    },
    onError: (match: Match, error: unknown): void => {
      this.deps.log.error({ gameId: match.request.settings.gameId, error }, "real-time match failed");
    },
  };

  private tableChanged(entry: Entry, session: L2Session | undefined): void {
    const { match } = entry;
    const now = this.deps.clock.monotonic();
    if (session === undefined) {
      entry.unwatch?.();
      entry.unwatch = undefined;
      entry.since = now;
      match.cancel(match.state === "waiting" ? "NOT_STARTED" : "OUT_OF_TIME");
    } else if (match.state === "waiting" && session.phase === "running") {
      this.start(entry, session);
    } else if (match.state === "waiting" && now >= entry.since + START_MS) {
      match.cancel("NOT_STARTED");
    }
  }

  private start(entry: Entry, session: L2Session): void {
    const { match } = entry;
    entry.since = this.deps.clock.monotonic();
    entry.attendedAt = entry.since;
    entry.isAbandoned = false;
    match.start(session);
    if (match.state !== "playing") return;
    if (this.isOutOfTime(entry)) match.cancel("OUT_OF_TIME");
    else this.deps.ticker.add(match);
  }

  /** The limit on the monotonic clock applies even if layer 1's time cannot be read, or if the chain has stalled. */
  private isOutOfTime({ match, since, attendedAt }: Entry): boolean {
    const { clock, reads } = this.deps;
    const now = clock.monotonic();
    if (this.isStopping && now >= attendedAt + STOP_PATIENCE_MS) return true;
    return now >= since + MAX_PLAY_MS || reads.chainTime() >= (match.deadline ?? 0) - DEADLINE_MARGIN_SECONDS;
  }

  private forget({ match, tokens, unwatch }: Entry): void {
    unwatch?.();
    this.entries.delete(match.id);
    for (const token of tokens) this.passes.delete(token);
  }

  private requireCapacity({ players }: RoomRequest): void {
    const { config, ticker } = this.deps;
    const isFull = this.unfinished.size >= config.maxRooms || this.entries.size >= MAX_KEPT_ROOMS;
    if (this.isStopping || isFull || ticker.isOverloaded) throw this.refusal("REFEREE_BUSY");

    const entries = [...this.unfinished];
    const engaged = entries.flatMap(({ match, isAbandoned }) => (isAbandoned ? [] : match.request.players));
    const inMatch = players.filter(({ owner }) => engaged.some((other) => other.owner === owner));
    if (inMatch.length > 0) throw this.refusal("IN_A_MATCH", inMatch);

    // An abandoned room lasts as long as its opener keeps the table open, so it counts only against that player.
    const openers = entries.flatMap(({ match, isAbandoned }) => (isAbandoned ? match.request.players.slice(0, 1) : []));
    const clients = [...engaged, ...openers, ...players].map(({ client }) => client);
    const addresses = clients.map(({ address }) => subscriberOf(address));
    const overLimit = players.filter(({ client }) => {
      const subscriber = subscriberOf(client.address);
      const ofClient = clients.filter(({ id }) => id === client.id).length;
      const ofAddress = addresses.filter((address) => address === subscriber).length;
      return ofClient > SEAT_LIMITS.perClient || ofAddress > SEAT_LIMITS.perAddress;
    });
    if (overLimit.length > 0) throw this.refusal("TOO_MANY_MATCHES", overLimit);
  }

  private refusal(reason: RoomError, players?: RoomRequest["players"]): HttpError {
    const { status, message } = REFUSALS[reason];
    this.deps.metrics.refusals.inc({ reason });
    return new HttpError(status, reason, message, players && { owners: players.map(({ owner }) => owner) });
  }

  /** The token is signed and names this machine, so that the reverse proxy can verify and route it. */
  private issueToken(): string {
    const { config, tokens } = this.deps;
    const subject = `${MATCH_SUBJECT}${config.machine ?? 1}:${randomBytes(TOKEN_ID_BYTES).toString("hex")}`;
    return tokens.issue(subject, LIVE_TABLE.lifeSeconds);
  }
}
