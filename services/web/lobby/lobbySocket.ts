import { randomInt } from "node:crypto";
import { hashMessage } from "ethers";
import type { FastifyInstance } from "fastify";
import * as z from "zod";
import {
  LOBBY_PATH,
  READY_CHECK_PATH,
  admitsGuests,
  ticketMessage,
  type FromLobby,
  type MatchmakingError,
  type ToLobby,
} from "../../../protocol/api/lobby";
import { allowsWager } from "../../../protocol/api/siteNetwork";
import { isGuest } from "../../../protocol/layer2/guest";
import { MAX_PLAYERS } from "../../../protocol/layer2/transition/seats";
import type { Client } from "../../../runtime/http/client";
import { ClientRateLimit } from "../../../runtime/http/clientLimits";
import { parseRequest } from "../../../runtime/http/httpError";
import { MAX_CONNECTIONS, SocketServer } from "../../../runtime/http/socketServer";
import { toJson } from "../../../runtime/json";
import type { Log } from "../../../runtime/log/log";
import type { Clock } from "../../../runtime/ports";
import { nodeSignatures } from "../../../sdk/keys/nativeSignatures";
import type { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import { after } from "../../../sdk/site/layer1";
import { selfFor } from "../askSelf";
import { MAX_TOPICS_BYTES, type ChangeStream } from "../changeStream";
import type { WebConfig } from "../webConfig";
import { Challenges } from "./challenges";
import { LiveGames } from "./liveGames";
import { Lobby, type QueuedPlayer } from "./lobby";
import { Occupancy } from "./occupancy";
import { Ratings } from "./ratings";
import type { ClaimedInvitation } from "./readyChecks";
import { RefereeRooms } from "./refereeRooms";
import { SharedRead } from "./sharedRead";
import { sequencerFor, type Upstreams } from "./upstreams";

const SIGNATURES = nodeSignatures();
const STEP_MS = 200;
const MAX_BYTES = Math.max(2_048, MAX_TOPICS_BYTES);
/** The intervals at which the lobby reads layer 1's time and the list of games, while there are tickets. */
const READ_MS = { time: 1_000, games: 5_000 } as const;
/** Rate limit on messages. Finding a table takes three. */
const RATE = { perSecond: 5, burst: 150, clientsPerAddress: 6 } as const;
/**
 * Maximum number of rows in the list of waiting players. Anyone can add rows by choosing new table settings, so only
 * the rows with the most players are returned.
 */
const MAX_SHOWN = 30;

const whole = z
  .int()
  .min(1)
  .max(2 ** 32 - 1);
export const ticket = z.strictObject({
  gameId: whole,
  stake: z.string().regex(/^(0|[1-9]\d{0,38})$/),
  seats: z.int().min(2).max(MAX_PLAYERS),
  moveSeconds: whole,
  lifeSeconds: whole,
  allowsItems: z.boolean(),
  room: z.string().max(80).optional(),
  players: z
    .array(z.string().regex(/^0x[0-9a-f]{40}$/))
    .max(MAX_PLAYERS)
    .optional(),
  drawsOpener: z.boolean().optional(),
});
/** The fields by which a player signs a ticket. */
export const signedBy = { account: whole, signature: z.string().regex(/^0x[0-9a-f]{128}$/) };
const message = z.discriminatedUnion("type", [
  z.object({ type: z.literal("hello") }),
  z.object({ type: z.literal("ticket"), ticket, ...signedBy }),
  z.object({ type: z.literal("seated"), session: whole }),
]);
const query = z.strictObject({ game: z.coerce.number().optional(), room: z.string().optional() });
const readyCheckQuery = z.strictObject({ pool: z.string().max(MAX_BYTES) });

type SignedTicket = Extract<ToLobby, { type: "ticket" }>;

/**
 * Serves the matchmaking lobby at `LOBBY_PATH`, as a WebSocket for players and a GET route that lists who is waiting.
 * The WebSocket also serves subscriptions to `changes`, so that a player needs only one connection.
 * @param onReadyCheck Called with each invitation whose ready check has changed.
 */
export function addLobby(
  app: FastifyInstance,
  config: Upstreams & Pick<WebConfig, "proxies" | "sockets" | "live"> & Partial<Pick<WebConfig, "network">>,
  clock: Pick<Clock, "monotonic" | "now">,
  changes?: Pick<ChangeStream, "subscriptions">,
  log?: Pick<Log, "warn">,
  onReadyCheck?: (invitation: ClaimedInvitation) => void,
): void {
  const challenges = new Challenges();
  const occupancy = new Occupancy(config.sockets ?? MAX_CONNECTIONS, clock, (client) => sockets.drop(client));
  const rate = new ClientRateLimit(RATE, clock);
  const reads = new LobbyReads(app, config, clock);
  const liveGames = new LiveGames(app, config);
  const subscriptions = changes?.subscriptions((client, text) => sockets.send([client], text));
  const send = (client: number, response: FromLobby): void => {
    // A game can begin after its player's connection has closed, and nothing would remove that connection's challenge.
    const isSeated = response.type === "begun" && occupancy.begun(client);
    const challenge = isSeated ? challenges.offer(client) : undefined;
    const time = response.type === "open" || response.type === "join" ? reads.estimatedTime() : undefined;
    sockets.send([client], JSON.stringify({ time, challenge, ...response }));
  };
  const session = (index: number, source: Client) => sequencerFor(config, source).session(index);
  const chainTime = (source: Client) => reads.chainTime(source);
  const rooms = new RefereeRooms(config.live, log);
  const lobby = new Lobby({ clock, send, session, chainTime, rooms, draw: (bound) => randomInt(bound) });
  const submit = async (client: number, source: Client, challenge: string, given: SignedTicket): Promise<void> => {
    if (config.network && !allowsWager(config.network(), given.ticket.stake)) {
      return send(client, { type: "rejected", error: "WAGERS_DISABLED" });
    }
    const queuedPlayer = await check(config, source, challenge, given, clock.now() / 1_000);
    if (typeof queuedPlayer === "string") return send(client, { type: "rejected", error: queuedPlayer });
    const [error, completed] = await Promise.all([
      liveGames.checkTicket(given.ticket, source),
      reads.complete(queuedPlayer),
    ]);
    if (error === undefined) lobby.add(client, completed);
    else send(client, { type: "rejected", error });
  };
  const received = async (client: number, source: Client, text: string): Promise<void> => {
    const json: unknown = JSON.parse(text);
    if (Array.isArray(json) && subscriptions !== undefined) return subscriptions.received(client, json);
    if (!rate.allows(source)) throw new RangeError("too many messages");
    const given = message.parse(json);
    if (given.type === "seated") return lobby.seated(client, given.session);
    // A socket has one ticket at a time, and each ticket has its own challenge.
    const challenge = given.type === "hello" ? challenges.request(client) : challenges.take(client);
    if (challenge === undefined || lobby.has(client)) throw new RangeError("out of order");
    occupancy.seeks(client);
    if (given.type === "hello") return send(client, { type: "challenge", challenge });
    await submit(client, source, challenge, given);
  };
  const opened = (client: number): void => {
    occupancy.opened(client);
    subscriptions?.opened(client);
  };
  const closed = (client: number): void => {
    challenges.take(client);
    occupancy.closed(client);
    subscriptions?.closed(client);
    lobby.remove(client);
  };
  const settings = { path: LOBBY_PATH, maxBytes: MAX_BYTES, proxies: config.proxies, maxConnections: config.sockets };
  const handler = { opened, received, closed };
  const sockets: SocketServer = new SocketServer(app.server, { setting: "web.sockets", ...settings }, handler);
  const timer = setInterval(() => {
    occupancy.dropIdle((client) => lobby.has(client));
    void lobby.step();
    for (const invitation of lobby.readyChecks.takeChanges()) onReadyCheck?.(invitation);
  }, STEP_MS).unref();
  addQueueRoutes(app, lobby);
  app.addHook("preClose", async () => {
    clearInterval(timer);
    sockets.close();
  });
}

function addQueueRoutes(app: FastifyInstance, lobby: Lobby): void {
  app.get(LOBBY_PATH, async (request, reply) => {
    const { game, room } = parseRequest(query, request.query);
    const rows = lobby.waiting(room).filter(({ gameId }) => gameId === (game ?? gameId));
    return reply.header("cache-control", "no-store").send(rows.sort((a, b) => b.count - a.count).slice(0, MAX_SHOWN));
  });
  app.get(READY_CHECK_PATH, async (request, reply) => {
    const { pool } = parseRequest(readyCheckQuery, request.query);
    return reply.header("cache-control", "no-store").send(lobby.readyChecks.of(pool));
  });
}

/** Reads what every matched player needs, so that the players need not request it themselves. */
class LobbyReads {
  private readonly ratings: Ratings;
  private readonly secondsAhead: SharedRead<number>;
  private readonly games: SharedRead<Awaited<ReturnType<SequencerApi["games"]>>>;

  constructor(
    app: FastifyInstance,
    upstreams: Upstreams,
    private readonly clock: Pick<Clock, "monotonic" | "now">,
  ) {
    this.ratings = new Ratings(upstreams.indexer, clock);
    const readOffset = async (source: Client) => Number(await askChainTime(app, source)) - clock.now() / 1_000;
    this.secondsAhead = new SharedRead(readOffset, READ_MS.time, clock);
    this.games = new SharedRead((source) => sequencerFor(upstreams, source).games(), READ_MS.games, clock);
  }

  /** Returns layer 1's Unix time according to the last read, or undefined if none has succeeded. */
  estimatedTime(): number | undefined {
    const { latest } = this.secondsAhead;
    return latest === undefined ? undefined : Math.floor(this.clock.now() / 1_000 + latest);
  }

  /** Returns layer 1's Unix time. If the chain has never responded, the server's clock is the best estimate. */
  async chainTime(source: Client): Promise<bigint> {
    await this.secondsAhead.get(source);
    return BigInt(this.estimatedTime() ?? Math.floor(this.clock.now() / 1_000));
  }

  /** Adds a player's rating and game, and makes sure that layer 1's time is known when the player is matched. */
  async complete({ ticket, owner, source }: Omit<QueuedPlayer, "rating">): Promise<QueuedPlayer> {
    const [rating, game] = await Promise.all([
      this.ratings.of(owner, ticket.gameId, source),
      this.game(ticket.gameId, source),
      this.chainTime(source),
    ]);
    return { ticket, owner, source, rating, game };
  }

  /** Returns the JSON of a game's listing for BNB, or undefined if it is not known. */
  private async game(id: number, source: Client): Promise<unknown> {
    const games = await this.games.get(source);
    return toJson(games?.find(({ gameId, asset }) => gameId === BigInt(id) && asset === 0));
  }
}

/** Reads layer 1's time from this site's `/rpc` route, where the players read it too. */
function askChainTime(app: FastifyInstance, source: Client): Promise<bigint> {
  return after(selfFor(app, source), 0);
}

/** Reads layer 1's time. If the chain does not respond, the server's clock is the best estimate. */
export function readChainTime(app: FastifyInstance, source: Client, clock: Pick<Clock, "now">): Promise<bigint> {
  return askChainTime(app, source).catch(() => BigInt(Math.floor(clock.now() / 1_000)));
}

/**
 * Checks that a matchmaking ticket is signed by one of the account's keys, and that this key may play the game and can
 * pay the wager. Throws if the sequencer is unavailable.
 * @param mayBeGuest Whether the signer may be a guest. By default, that depends on the ticket.
 */
export async function check(
  upstreams: Upstreams,
  source: Client,
  challenge: string,
  { ticket, account, signature }: SignedTicket,
  nowSeconds: number,
  mayBeGuest = admitsGuests(ticket),
): Promise<Omit<QueuedPlayer, "rating"> | MatchmakingError> {
  const signed = { account, signature, gameId: ticket.gameId, digest: hashMessage(ticketMessage(challenge, ticket)) };
  const found = await findSigner(upstreams, source, signed, nowSeconds);
  if (found === undefined || ticket.players?.includes(found.holder.owner) === false) return "FORGED";
  const { holder, key } = found;
  if (isGuest(holder) && !mayBeGuest) return "ACCOUNT_REQUIRED";
  const wager = BigInt(ticket.stake);
  if (key.budget < wager || !holder.balances.some(({ asset, amount }) => asset === 0 && amount >= wager)) {
    return "UNDERFUNDED";
  }
  return { ticket, owner: holder.owner, source };
}

/** A signature that is claimed to come from a session key of the layer 2 account with the index `account`. */
interface Signed {
  readonly account: number;
  readonly gameId: number;
  readonly digest: string;
  readonly signature: string;
}

/**
 * Returns the account and the key behind a signature, or undefined unless it is an unexpired key of that account that may
 * play the game. Throws if the sequencer is unavailable.
 */
export async function findSigner(upstreams: Upstreams, source: Client, signed: Signed, nowSeconds: number) {
  const signer = SIGNATURES.recover(signed.digest, signed.signature);
  const holder = await sequencerFor(upstreams, source).account(signed.account);
  const key = holder?.keys.find(({ address }) => address === signer);
  if (holder === undefined || key === undefined || key.expiry <= nowSeconds) return undefined;
  return key.gameId === 0n || key.gameId === BigInt(signed.gameId) ? { holder, key } : undefined;
}
