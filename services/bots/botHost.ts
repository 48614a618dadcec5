import { randomUUID } from "node:crypto";
import { LRUCache } from "lru-cache";
import { hasBots } from "../../protocol/api/bots";
import type { GameWithRules } from "../../protocol/api/hostedGames";
import { CLIENT_SUBJECT } from "../../protocol/api/tokens";
import { isGuest } from "../../protocol/layer2/guest";
import { orAborted } from "../../runtime/async/abort";
import { Operations } from "../../runtime/async/operations";
import { describeError } from "../../runtime/errors";
import { anonymousClient, type Client } from "../../runtime/http/client";
import { subscriberOf } from "../../runtime/http/clientIp";
import { fetchFor, serviceFetch } from "../../runtime/http/fetchFor";
import { HttpError, notFound } from "../../runtime/http/httpError";
import { Tokens, loadTokenSecret } from "../../runtime/http/tokens";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import { SequencerApi, type L2Session } from "../../sdk/layer2/sequencerApi";
import { rulesOfCode } from "../../sdk/rules/ruleBook";
import type { Rules } from "../../sdk/rules/rules";
import { ServerError, ask } from "../../sdk/site/server";
import { requestAccount } from "../../sdk/site/sponsor";
import { tablesOffered, waitsOn } from "../../sdk/site/tableSettings";
import { SequencerFeed } from "../web/sequencerFeed";
import { TableDuties, type BotDuty } from "./botDuties";
import { BotGame } from "./botGame";
import type { Bot } from "./botKeys";
import type { BotsConfig } from "./botsConfig";
import { MAX_GAME_MS, type BotTable, type BotTables, type OfferedTable } from "./botTables";

/** A seat whose moves are found by searching the rules counts as this many seats, because it needs more CPU time. */
const SEARCH_WEIGHT = 10;
/** Concurrent requests share one lookup of a game, so all of them fail if the first client is rate-limited. */
const GAME_CACHE = { max: 50, ttl: 60_000 } as const;
const LOOPBACK = "127.0.0.1";

const notForBots = (why: string): HttpError => new HttpError(409, "NOT_FOR_BOTS", why);
export const botsUnavailable = (): HttpError =>
  new HttpError(503, "BOTS_BUSY", "The bots could not take their seats. Try again in a minute.");

interface HostDeps {
  readonly config: BotsConfig;
  readonly bots: ReadonlyMap<string, Bot>;
  readonly tables: BotTables;
  readonly clock: Clock;
  readonly log: Log;
}

interface Running {
  readonly game: BotGame;
  readonly stop: AbortController;
  /** Resolves to true once the bots are seated and the game has started. */
  readonly started: Promise<boolean>;
  readonly ended: Promise<void>;
}

/** Decides which tables the bots join, and runs the games that are leased to this process. */
export class BotHost {
  /** The running games by session ID. */
  private readonly running = new Map<string, Running>();
  /** The running games by their topic in `feed`. */
  private readonly topics = new Map<string, BotGame>();
  /** The duties of the tables that are leased to this process, by session ID. They outlast a game's restarts. */
  private duties = new Map<string, TableDuties>();
  private readonly probes: Operations;
  private readonly feed: SequencerFeed;
  private readonly tokens: Tokens;
  private readonly games: LRUCache<number, GameWithRules & { readonly rules?: Rules }, Client>;

  constructor(private readonly deps: HostDeps) {
    const { sequencer, tokenSecretFile, web } = deps.config;
    this.feed = new SequencerFeed(sequencer, this.topics, (topics, pushed) => this.poll(topics, pushed));
    this.probes = new Operations(deps.clock);
    this.tokens = new Tokens(loadTokenSecret(tokenSecretFile));
    this.games = new LRUCache({
      ...GAME_CACHE,
      ignoreFetchAbort: true,
      async fetchMethod(id, _stale, { context }) {
        const game = await ask<GameWithRules>({ origin: web, fetcher: fetchFor(context) }, `/games/${id}`);
        return hasBots(game) ? { ...game, rules: await rulesOfCode(game.code, game.callGas) } : game;
      },
    });
  }

  /**
   * Seats the bots that are invited to the table at a leaf. Resolves once the game has started. Anyone can call this.
   * @throws UNKNOWN_TABLE, NOT_FOR_BOTS, BOTS_BUSY or TOO_MANY_BOT_GAMES.
   */
  async request(leaf: number, client: Client): Promise<void> {
    const asker = { client: client.id, address: subscriberOf(client.address), ip: client.ip };
    const session = await this.apiFor(asker).session(leaf);
    if (session === undefined) throw notFound("UNKNOWN_TABLE", "There is no table at this leaf.");
    const weight = await this.weightOf(session, client);
    const opener = session.players[0] && (await this.apiFor(asker).account(session.players[0].account));
    if (opener && isGuest(opener)) throw notForBots("Bots do not play against guests. Sign up first.");
    const row = await this.deps.tables.add({ ...asker, opening: `${session.opening}`, leaf: BigInt(leaf), weight });
    const running = row === undefined ? this.running.get(`${session.opening}`) : this.start(row);
    if ((await running?.started) !== true) throw botsUnavailable();
  }

  /** True if a duty is failing at any of this process's tables. */
  isFailing(duty: BotDuty): boolean {
    return [...this.duties.values()].some(({ failing }) => failing.includes(duty));
  }

  /**
   * Starts the games that are leased to this process, and stops those that no longer are. It offers the tables at which
   * a duty is overdue to the other processes.
   */
  async claim(): Promise<void> {
    const { tables, clock } = this.deps;
    const before = new Map(this.running);
    const unreachable = this.probes.trouble();
    for (const [opening, duties] of this.duties) duties.update(before.get(opening)?.game.status, unreachable);
    const failing = [...this.duties].filter(([, { overdue }]) => overdue.length > 0);
    const rows = await tables.claim(failing.map(([opening]) => opening));
    this.duties = new Map(rows.map(({ opening }) => [opening, this.duties.get(opening) ?? new TableDuties(clock)]));
    for (const [opening, { stop }] of before) if (!rows.some((row) => row.opening === opening)) stop.abort();
    for (const row of rows) if (!before.has(row.opening)) this.start(row);
  }

  /**
   * Checks that the sequencer responds while this process plays. A game that waits for its player sends no requests, so
   * it would not notice that the notifications have stopped.
   */
  async probe(signal: AbortSignal): Promise<void> {
    if (this.duties.size === 0) return this.probes.clear();
    this.probes.begin("the sequencer");
    const asked = orAborted(new SequencerApi(this.deps.config.sequencer, serviceFetch).info(), signal);
    this.probes.end("the sequencer", await asked.then(() => undefined, describeError));
  }

  /** Takes over each table that another process offers, if this process can read the table and load its rules. */
  async relieve(signal: AbortSignal): Promise<void> {
    const { tables, log } = this.deps;
    const load = async (offer: BotTable): Promise<void> => {
      const session = await this.apiFor(offer).session({ index: Number(offer.leaf), opening: BigInt(offer.opening) });
      if (session !== undefined) await this.games.forceFetch(Number(session.game.gameId), { context: this.as(offer) });
    };
    const takeOver = async (offer: OfferedTable): Promise<void> => {
      await orAborted(load(offer), signal);
      const row = await tables.accept(offer);
      if (row === undefined) return;
      log.warn({ leaf: row.leaf }, "bot game taken over from a failing process");
      this.start(row);
    };
    const onError = (error: unknown): void => log.warn({ error }, "bot game not taken over");
    await Promise.all((await tables.offered()).map((offer) => takeOver(offer).catch(onError)));
  }

  /** Keeps the subscriptions at the sequencer up to date, and polls the tables that have none. */
  follow(): void {
    if (this.topics.size > 0) this.feed.connect();
    this.feed.subscribe();
    this.poll(this.feed.unfollowedTables());
  }

  /** Stops all games, and leaves them to the next process. */
  async close(): Promise<void> {
    const all = [...this.running.values()];
    for (const { stop } of all) stop.abort();
    await Promise.all(all.map(({ ended }) => ended));
    this.feed.close();
    await this.deps.tables.release();
  }

  /** Returns the number of seats that a table counts as. Throws NOT_FOR_BOTS unless the bots may join it. */
  private async weightOf(session: L2Session, client: Client): Promise<bigint> {
    const { bots } = this.deps;
    const { stake, guests, players, seats, startBy, game: listing } = session;
    if (stake !== 0n) throw notForBots("Bots play only at free tables.");
    const isAllBots = new Set(guests.filter((guest) => bots.has(guest))).size === seats - 1;
    if (!isAllBots || bots.has(players[0]?.owner ?? "")) {
      throw notForBots("The table must be waiting for players, and invite a different bot to each of the other seats.");
    }
    const game = await this.games.forceFetch(Number(listing.gameId), { context: client }).catch((error: unknown) => {
      if (error instanceof ServerError && ["UNKNOWN", "SAMPLES_ONLY"].includes(error.code)) return undefined;
      throw error;
    });
    if (game?.rules === undefined) throw notForBots("This site's bots do not play this game.");
    const [free] = tablesOffered(game, seats, { max: 0n, fast: 0n });
    // The start deadline does not matter here, because the bots either join at once or give up.
    if (free === undefined || !waitsOn(session, free, startBy)) {
      throw notForBots("The table must have the settings of this site's free tables.");
    }
    return BigInt((seats - 1) * (game.path === `${game.id}` ? SEARCH_WEIGHT : 1));
  }

  private start(row: BotTable): Running {
    const known = this.running.get(row.opening);
    if (known !== undefined) return known;
    const { config, bots, tables, clock, log } = this.deps;
    const stop = new AbortController();
    const topic = `table:${row.leaf}`;
    const deps = { api: this.apiFor(row), bots, venue: config.venue, clock, openAccount: this.openAccount };
    const game = new BotGame(deps, { index: Number(row.leaf), opening: BigInt(row.opening) });
    const seated = game.seat(stop.signal);
    const play = async (): Promise<void> => {
      const session = await seated;
      const hosted = session && (await this.games.forceFetch(Number(session.game.gameId), { context: this.as(row) }));
      if (session !== undefined && hosted?.rules !== undefined) {
        await game.play(
          session,
          { path: hosted.path, rules: hosted.rules },
          await tables.storeOf(row.opening),
          stop.signal,
        );
      }
      if (!stop.signal.aborted) await tables.remove(row.opening);
    };
    // A table that fails keeps its lease, so the next `claim` starts it again.
    const ended = play()
      .catch((error: unknown) => void (stop.signal.aborted || log.warn({ leaf: row.leaf, error }, "bot game failed")))
      .finally(() => {
        this.running.delete(row.opening);
        if (this.topics.get(topic) === game) this.topics.delete(topic);
      });
    const running = { game, stop, ended, started: seated.then(Boolean, () => false) };
    this.running.set(row.opening, running);
    this.topics.set(topic, game);
    return running;
  }

  private poll(topics: readonly string[], pushed?: unknown): void {
    for (const topic of topics) this.topics.get(topic)?.poll(pushed);
  }

  /** Returns the client that asked for a table's bots. Their requests count against that client's limits and quota. */
  private as({ client, ip }: Pick<BotTable, "client" | "ip">): Client {
    const anonymous = anonymousClient(ip);
    if (!client.startsWith(CLIENT_SUBJECT)) return anonymous;
    return { ...anonymous, id: client, token: this.tokens.issue(client, MAX_GAME_MS / 1_000) };
  }

  private apiFor(asker: Pick<BotTable, "client" | "ip">): SequencerApi {
    const { sequencer, ownsSequencer } = this.deps.config;
    return new SequencerApi(sequencer, fetchFor(ownsSequencer ? this.as(asker) : anonymousClient(asker.ip)));
  }

  /** The sponsor opens one account per client token, so each request gets a new one. */
  private readonly openAccount = (owner: string): Promise<void> => {
    const fetcher = fetchFor(this.as({ client: CLIENT_SUBJECT + randomUUID(), ip: LOOPBACK }));
    return requestAccount({ origin: this.deps.config.sponsor, fetcher, isAnonymous: true }, owner);
  };
}
