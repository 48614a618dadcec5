import { BOTS_PATH } from "../../protocol/api/bots";
import {
  SIT_MS,
  START_SECONDS,
  settingsOf,
  ticketMessage,
  type FromLobby,
  type MatchmakingTicket,
} from "../../protocol/api/lobby";
import { TOKEN_PARAMETER } from "../../protocol/api/tokens";
import { isLiveTable } from "../../protocol/game/live";
import { hexToBytes } from "../../protocol/hex";
import { backoffMs } from "../backoff";
import { SdkError } from "../errors";
import { SequencerApi, parseGame, parseSession, type L2Session, type Receipt } from "../layer2/sequencerApi";
import { NO_ITEM, type ItemId, type SessionId } from "../layer2/terms";
import { Mutex } from "../mutex";
import { sleep } from "../sleep";
import { ignoreRejection, type PlayerAccount } from "./playerAccount";
import { after } from "./layer1";
import type { FoundTable } from "./seatToken";
import { ServerError, ask, type Server } from "./server";
import { visitLobby, type LobbyVisit } from "./siteSocket";
import { reservesSeats, waitsOn } from "./tableSettings";

const RETRY_MS = 700;
/** The number of attempts to read a table at which the player may have a seat. */
const READ_ATTEMPTS = 30;
const MAX_PAUSE_MS = 8_000;
/** How long a player with a wager tries to leave a table. No table that `waitsOn` accepts can start later. */
const LEAVE_MS = 2_000 * START_SECONDS;

/** A message with which the lobby asks a player to take a seat. */
export type Offer<Type extends "open" | "join" = "open" | "join"> = Extract<FromLobby, { readonly type: Type }>;

/**
 * Returns the setup that a table must have, in hex, or `undefined` if the player must not take the seat. It is called
 * before each attempt to take a seat, and `table` is the session that the player is about to join.
 */
type SetupFor = (offer: Offer, table?: L2Session) => Promise<string | undefined>;

const emptySetup: SetupFor = async () => "0x";

/** Options of `findTable`. */
export interface Seeking {
  /** The site whose lobby to use. */
  readonly server: Server;
  /** The signed-in player. */
  readonly player: PlayerAccount;
  /** The matchmaking ticket, which describes the table that the player is looking for. */
  readonly ticket: MatchmakingTicket;
  /** The item that the player brings to the game, if the table allows items. */
  readonly item?: ItemId | undefined;
  /**
   * Called when the matchmaking status changes:
   * - `waiting`: the player is in the queue.
   * - `sitting`: a match was found, and the player is joining it.
   * - `offline`: the connection was lost. The SDK reconnects automatically.
   */
  readonly onStage?: (stage: "waiting" | "sitting" | "offline") => void;
  /**
   * Called with each table that the player has opened or is about to join. From then on, the player may have a seat at
   * that table, even if the sequencer later reports otherwise.
   */
  readonly onSeat?: (table: SessionId) => void;
  /** Called with a table's session ID before the player's wager is sent to it. See `L2SessionSettings.onWager`. */
  readonly onWager?: (opening: bigint) => void;
  /** Cancels matchmaking. */
  readonly signal: AbortSignal;
}

/**
 * Waits in a site's matchmaking lobby until enough players are found, and then opens or joins a table with them.
 *
 * The player only joins a table whose settings match the ticket, and one call puts at most one wager at risk. If a
 * table fails to start, a free ticket goes back into the queue, but a ticket with a wager throws. If the player cannot
 * leave a table with a wager, the call keeps trying for up to two minutes, and returns the table if it starts meanwhile.
 *
 * This function is for turn-based games, where the lobby chooses the opponents but cannot affect the result. For a
 * real-time game, use `findMatch`, which has to trust the lobby with the wager.
 *
 * @returns The running table, or `undefined` if `signal` was aborted before a game started. Aborting while
 *   the player is joining or seated at a table with a wager leaves that table and throws `NOBODY_SAT` instead.
 * @throws `ServerError` with one of these codes:
 * - `NO_GAME`: the game is not listed on layer 2 for BNB.
 * - `NOBODY_SAT`: the table did not start. The wager's refund is reported by the sequencer and not verified.
 * - `FORGED`: the lobby did not accept the session key for this account, game or list of players.
 * - `UNDERFUNDED`: the balance or the session key's budget is below the wager.
 * - `REPLACED`: a newer ticket of the same player replaced this one.
 * - `TOO_SLOW`: the player did not take the seat in time.
 * - `WAGERS_DISABLED`: the ticket has a wager, and the site offers only free tables.
 * - `USE_FIND_MATCH`: the ticket has the settings of a real-time table.
 * - `NOT_OFFERED` or `NOT_REFEREED`: the ticket has other settings, but its game is a real-time game.
 * @throws `SdkError` if a layer 2 transaction fails. See `L2Account.send`.
 * @example
 * ```ts
 * const game = await ask<GameWithRules>(server, `/games/${gameId}`);
 * const [free] = tablesOffered(game, 2, { max: 0n, fast: 0n });
 * if (free === undefined) throw new Error("This game has no table for two players.");
 * const session = await findTable({ server, player, ticket: free, signal });
 * ```
 */
export async function findTable(seeking: Seeking): Promise<FoundTable | undefined> {
  if (isLiveTable(seeking.ticket)) throw new ServerError("USE_FIND_MATCH");
  return seekTable(seeking, emptySetup);
}

/** Does the work of `findTable` and `findMatch`, which differ in the setup that they require. */
export async function seekTable(seeking: Seeking, setupFor: SetupFor): Promise<FoundTable | undefined> {
  const seat = new Seat(seeking, setupFor);
  for (let failures = 0; !seeking.signal.aborted; failures++) {
    const failure = await visit(seeking, seat).catch((error: unknown) => error);
    const table = await seat.resolve();
    if (table !== undefined) return table;
    if (failure !== undefined) throw failure;
    seeking.onStage?.("offline");
    await sleep(backoffMs(failures, { firstMs: RETRY_MS, maxMs: MAX_PAUSE_MS }), seeking.signal);
  }
  return undefined;
}

/**
 * Opens a free table, and asks a site's bots to take the other seats. Such a game is not rated, and does not count
 * toward tournaments or the quests that the site claims for its players.
 *
 * @param seeking As for `findTable`. The ticket's `players` are the bots, one for each other seat. See `botsOf`.
 * @returns The running table.
 * @throws `ServerError` with `NOT_FOR_BOTS` if the table has a wager, is a real-time table or has a game that the bots
 *   do not play, `BOTS_BUSY` if they could not take their seats, or `TOO_MANY_BOT_GAMES` if the player has three such
 *   games running. The player has left the table by then.
 * @example
 * ```ts
 * const players = botsOf(network, "hard").slice(0, free.seats - 1);
 * const session = await playBots({ server, player, ticket: { ...free, players } });
 * ```
 */
export async function playBots(seeking: Omit<Seeking, "signal">): Promise<FoundTable> {
  const { server, player, ticket, onStage } = seeking;
  if (ticket.stake !== "0" || isLiveTable(ticket)) throw new ServerError("NOT_FOR_BOTS");
  // The caller has chosen the bots, so there is no offer from a lobby to check against the list of players.
  const { signal } = new AbortController();
  const seat = new Seat({ ...seeking, ticket: settingsOf(ticket), signal }, emptySetup);
  onStage?.("sitting");
  const failure = await seat
    .open({ type: "open", guests: ticket.players?.filter((owner) => owner !== player.address.toLowerCase()) ?? [] })
    .then(async (session) => void (await ask(server, BOTS_PATH, { session })))
    .catch((error: unknown) => error);
  const table = await seat.resolve();
  if (table === undefined) throw failure ?? new ServerError("BOTS_BUSY");
  return table;
}

/** Submits the ticket on one connection to the lobby, until that closes, the game starts or a step fails. */
async function visit({ server, player, ticket, onStage, signal }: Seeking, seat: Seat): Promise<void> {
  const mutex = new Mutex();
  let lobby: LobbyVisit | undefined;
  let isOver = false;
  let hasBegun = false;
  let end = (): void => undefined;
  let fail = (_error: unknown): void => undefined;
  const ended = new Promise<void>((resolve, reject) => {
    end = resolve;
    fail = (error) => {
      isOver = true;
      reject(error);
    };
  });
  const take = async (message: FromLobby): Promise<void> => {
    if (isOver) return;
    if (message.type === "rejected") throw new ServerError(message.error);
    if (message.type === "challenge") {
      const signature = await player.signText(ticketMessage(message.challenge, ticket));
      lobby?.send({ type: "ticket", ticket, account: player.account.index, signature });
    } else if (message.type === "open" || message.type === "join") {
      onStage?.("sitting");
      const session = await (message.type === "open" ? seat.open(message) : seat.join(message));
      if (session !== undefined) lobby?.send({ type: "seated", session });
    } else {
      hasBegun = message.type === "begun";
      const offered = message.type === "begun" ? message.table : undefined;
      // The connection is still in use while the seat is confirmed, so it stays open for the game.
      if ((await seat.resolve(offered)) !== undefined || hasBegun) end();
      else onStage?.("waiting");
    }
  };
  try {
    signal.addEventListener("abort", end);
    lobby = await visitLobby(server, {
      // A failure is recorded before the next message is taken, which could otherwise use up a `NONCE_MOVED` unseen.
      onMessage: (message) => void mutex.runExclusive(() => take(message).catch(fail)),
      onClose: () => void mutex.waitForUnlock().then(end),
    });
    await ended;
  } finally {
    isOver = true;
    signal.removeEventListener("abort", end);
    lobby?.end(hasBegun);
    await mutex.waitForUnlock();
  }
}

/** Manages the seat for one matchmaking ticket, and ensures that the player takes at most one seat at a time. */
class Seat {
  /**
   * The table that the player has opened or tried to join, and at which the player may therefore have a seat. While it
   * is set, every offer is ignored. That includes one for the same table, at which an owner can take several seats.
   */
  private table: SessionId | undefined;
  /** The seat token and the session that came with the acknowledgement. */
  private issued: Receipt["seat"];
  /** The table, once it is known to be running with this player. */
  private found: FoundTable | undefined;
  /** The request to leave the table, unless it has failed. */
  private leaving: Promise<Receipt> | undefined;
  /** The time after which a failed request to leave is not repeated, as by `performance.now`. */
  private leaveUntil: number | undefined;

  constructor(
    private readonly seeking: Seeking,
    private readonly setupFor: SetupFor,
  ) {}

  /**
   * Opens a table for the given invited players, and returns its leaf index. Returns `undefined` if the player already
   * has a table, if the ticket does not allow those players, or if there is no setup for the offer.
   */
  async open(offer: Offer<"open">): Promise<number | undefined> {
    const { guests } = offer;
    const { player, ticket, item = NO_ITEM, onWager } = this.seeking;
    if (this.table !== undefined || !reservesSeats(ticket, player.address.toLowerCase(), guests)) return undefined;
    const offered = parseGame(offer.game);
    const [games, now] = await Promise.all([offered ? [offered] : player.api.games(), this.timeOf(offer)]);
    const startBy = now + BigInt(START_SECONDS);
    const game = games.find(({ asset, gameId }) => asset === 0 && gameId === BigInt(ticket.gameId));
    if (game === undefined) throw new ServerError("NO_GAME");
    const setup = await this.setupFor(offer);
    if (setup === undefined) return undefined;
    const settings = { ...ticket, game, stake: BigInt(ticket.stake), players: ticket.seats, setup: hexToBytes(setup) };
    const receipt = await player.account.openSession(player.balance, { ...settings, startBy, guests, item, onWager });
    this.table = receipt.session;
    this.issued = receipt.seat;
    this.seeking.onSeat?.(this.table);
    return this.table.index;
  }

  /**
   * Joins the table at a leaf index if its settings match the matchmaking ticket. Returns the index, or `undefined` if
   * the player did not join.
   */
  async join(offer: Offer<"join">): Promise<number | undefined> {
    const index = offer.session;
    const { player, ticket, item, signal, onSeat, onWager } = this.seeking;
    if (this.table !== undefined) return undefined;
    const now = await this.timeOf(offer);
    // The signature covers the table's terms, but not its opener. A wager does not rest on the lobby's word for that.
    let offered = ticket.stake === "0" ? parseSession(offer.table) : undefined;
    const validUntil = now + BigInt(START_SECONDS);
    for (const until = performance.now() + SIT_MS; performance.now() < until; await sleep(RETRY_MS, signal)) {
      const found = offered?.index === index ? offered : await player.api.session(index);
      offered = undefined;
      if (found === undefined || signal.aborted || (this.table ?? found).opening !== found.opening) return undefined;
      const setup = await this.setupFor(offer, found);
      if (setup === undefined || !waitsOn(found, ticket, now, setup)) return undefined;
      this.table = found;
      onSeat?.(found);
      if (found.stake > 0n) onWager?.(found.opening);
      try {
        const receipt = await player.account.joinSession(found, player.balance, validUntil, item, setup);
        this.issued = receipt.seat;
        return index;
      } catch (error) {
        // Retry, because another player's item changes the signed terms, and a game cannot start while the L1 queue
        // lags.
        const code = error instanceof SdkError ? (error.context.error ?? error.code) : undefined;
        if (["TERMS_CHANGED", "FORGED", "WRONG_TIME"].includes(String(code))) continue;
        // The opener can leave or replace the table at any moment. Ignore an error that was caused by this.
        if ((await player.api.session(index))?.opening === found.opening) throw error;
        return undefined;
      }
    }
    return undefined;
  }

  /**
   * Returns the table if its game has started with this player in it. Otherwise, it leaves the table and returns
   * `undefined`.
   * @param offered The running session according to the lobby. It saves a request if the table is free.
   * @throws `NOBODY_SAT` if the table did not start and the ticket has a wager, because that wager has been at risk.
   */
  async resolve(offered?: unknown): Promise<FoundTable | undefined> {
    const { player, ticket } = this.seeking;
    const { table, issued } = this;
    if (table === undefined || this.found !== undefined) return this.found;
    const isSeated = (session: L2Session | undefined): session is L2Session =>
      session?.index === table.index &&
      session.opening === table.opening &&
      session.players.some(({ account }) => account === player.account.index);
    const reports = [issued?.session, ticket.stake === "0" ? parseSession(offered) : undefined];
    const running = reports.find((session) => isSeated(session) && session.phase === "running");
    for (let isLast = false; ; isLast = await this.leave(table)) {
      const session = running ?? (await this.read(table));
      if (!isSeated(session)) break;
      if (session.phase === "running") {
        const seat = issued && { key: player.key, token: issued.token, session };
        this.found = { index: table.index, opening: table.opening, ...(seat && { seat }) };
        return this.found;
      }
      if (isLast) break;
    }
    // The wager's refund is only reported by the sequencer and not verified, so do not risk another one.
    if (ticket.stake !== "0") throw new ServerError("NOBODY_SAT");
    this.issued = undefined;
    this.table = undefined;
    this.leaving = undefined;
    return undefined;
  }

  /**
   * Tries to leave the table for at most `RETRY_MS`. Returns false if the caller must read the table and call this again.
   * A player with a wager keeps trying while the table can start. Otherwise, an opponent could block the request with a
   * flood, join after the player has given up, and win against an empty seat.
   */
  private async leave(table: SessionId): Promise<boolean> {
    const { player, ticket } = this.seeking;
    this.leaving ??= player.account.leaveSession(table, player.balance);
    this.leaveUntil ??= performance.now() + LEAVE_MS;
    const delay = sleep(RETRY_MS).then(() => false);
    try {
      return await Promise.race([this.leaving.then(() => true), delay]);
    } catch (error) {
      this.leaving = undefined;
      if (ticket.stake !== "0" && error instanceof SdkError && performance.now() < this.leaveUntil) return delay;
      // The sequencer rejects the request if the last player has just joined.
      ignoreRejection(error);
      return true;
    }
  }

  /** Returns layer 1's time. The lobby's is as trustworthy as that of the `/rpc` route, which the same server serves. */
  private async timeOf({ time }: { readonly time?: number }): Promise<bigint> {
    return Number.isSafeInteger(time) ? BigInt(time as number) : after(this.seeking.server, 0);
  }

  /**
   * Reads a session with retries, so that a single failed request does not cause the player to abandon a running game.
   */
  private async read(table: SessionId, attempt = 1): Promise<L2Session | undefined> {
    const seen = await this.readInLane(table).catch(() => undefined);
    if (seen !== undefined) return seen;
    return this.seeking.player.api.session(table).catch(async (error: unknown) => {
      if (attempt === READ_ATTEMPTS) throw error;
      await sleep(RETRY_MS);
      return this.read(table, attempt + 1);
    });
  }

  /** Reads a session with the seat token, because an opponent could flood the public routes once the clock runs. */
  private async readInLane(table: SessionId): Promise<L2Session | undefined> {
    const { origin, fetcher } = this.seeking.server;
    if (this.issued === undefined) return undefined;
    const query = `?${TOKEN_PARAMETER}=${encodeURIComponent(this.issued.token)}`;
    return new SequencerApi(origin, (url, init) => fetcher(url + query, init)).session(table);
  }
}
