import { createHash } from "node:crypto";
import type { FastifyInstance, FastifyRequest } from "fastify";
import * as z from "zod";
import type { HostedGame } from "../../../protocol/api/hostedGames";
import { INVITATIONS_PATH, INVITATION_ID, MAX_INVITATIONS, actionTicket } from "../../../protocol/api/invitations";
import { settingsOf, type TableSettings } from "../../../protocol/api/lobby";
import { maxWager, type ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { tableName } from "../../../protocol/layer2/tableName";
import { clientOf, type Client } from "../../../runtime/http/client";
import { subscriberOf } from "../../../runtime/http/clientIp";
import { ClientRateLimit } from "../../../runtime/http/clientLimits";
import { HttpError, parseRequest, rateLimited } from "../../../runtime/http/httpError";
import type { Log } from "../../../runtime/log/log";
import type { Clock } from "../../../runtime/ports";
import { openEngine } from "../../../runtime/sql/openEngine";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { tablesOffered } from "../../../sdk/site/tableSettings";
import { LiveGames } from "../lobby/liveGames";
import { check, signedBy, ticket } from "../lobby/lobbySocket";
import { sequencerFor } from "../lobby/upstreams";
import { askSelf } from "../askSelf";
import type { WebConfig } from "../webConfig";
import { InvitationStore, invitationOf, playersOf, type InvitationTables } from "./invitationStore";

const WRITES = { perSecond: 0.5, burst: 40, clientsPerAddress: 10 } as const;
const READS = { perSecond: 5, burst: 100, clientsPerAddress: 10 } as const;
const MAX_BODY_BYTES = 1_024;
const SWEEP_MS = 60_000;
/** How often other machines' changes are read, and how far back. The window allows for differences between clocks. */
const CHANGES = { everyMs: 1_000, windowMs: 10_000 } as const;

const id = z.string().regex(INVITATION_ID, "expected an invitation's ID, which is the end of its link");
const ids = z.strictObject({
  ids: z
    .string()
    .transform((text) => text.split(","))
    .pipe(z.array(id).max(2 * MAX_INVITATIONS)),
});
const body = z.strictObject({
  ...signedBy,
  action: z.discriminatedUnion("type", [
    z.strictObject({
      type: z.literal("create"),
      settings: ticket.omit({ room: true, players: true, drawsOpener: true }),
      nonce: z.string().regex(/^[\w-]{16,64}$/, "expected 16 to 64 random letters and digits"),
      language: z.string().regex(/^[\w-]{2,16}$/, "expected a language tag such as en"),
    }),
    z.strictObject({ type: z.enum(["join", "leave"]), id }),
    z.strictObject({ type: z.literal("start"), id, table: z.string().regex(/^\d{1,10}-\w{1,13}$/) }),
  ]),
});

type Config = Pick<WebConfig, "store" | "network" | "sequencer" | "ownsSequencer" | "indexer">;

interface InvitationDeps {
  readonly clock: Pick<Clock, "monotonic" | "now">;
  readonly log: Log;
  /** Notifies the pages that subscribe to these addresses in the change stream. */
  readonly notify: (players: readonly string[]) => void;
}

/** Serves invitations at `INVITATIONS_PATH`, and returns their store. Does nothing if no database is configured. */
export function addInvitations(
  app: FastifyInstance,
  config: Config,
  deps: InvitationDeps,
): InvitationStore | undefined {
  if (config.store === undefined) return undefined;
  const { clock, log, notify } = deps;
  const engine = openEngine<InvitationTables>(config.store, (error) => log.warn({ error }, "store connection failed"));
  const store = new InvitationStore(engine, clock, notify);
  const liveGames = new LiveGames(app, config);
  const reads = new ClientRateLimit(READS, clock);
  const writes = new ClientRateLimit(WRITES, clock);
  const limited = (request: FastifyRequest, limit: ClientRateLimit): Client => {
    if (limit.allows(clientOf(request))) return clientOf(request);
    throw rateLimited();
  };
  app.get(INVITATIONS_PATH, async (request, reply) => {
    limited(request, reads);
    const rows = await store.find(parseRequest(ids, request.query).ids);
    return reply.header("cache-control", "no-store").send(rows.map(invitationOf));
  });
  app.post(INVITATIONS_PATH, { bodyLimit: MAX_BODY_BYTES }, async (request) => {
    const client = limited(request, writes);
    const { action, ...signed } = parseRequest(body, request.body);
    const network = config.network();
    if (network.state !== "ready") throw new HttpError(503, "BUSY", "The site is starting. Try again in a moment.");
    const { settings } = action.type === "create" ? action : invitationOf(await store.get(action.id));
    const { challenge, ticket } = actionTicket(network.id, action, settings);
    const message = { type: "ticket", ticket, ...signed } as const;
    const mayBeGuest = action.type !== "create" && settings.stake === "0";
    const player = await check(config, client, challenge, message, clock.now() / 1_000, mayBeGuest).catch(unavailable);
    if (player === "ACCOUNT_REQUIRED") {
      throw new HttpError(403, player, "A guest can only accept invitations to free games. Sign up first.");
    }
    if (typeof player === "string") {
      throw new HttpError(
        409,
        player,
        "Sign with a session key of the account that may play this game for this wager.",
      );
    }
    const seated = action.type === "start" ? await playersAt(config, client, action.table, settings) : [];
    if (action.type !== "create") return invitationOf(await store.apply(action, player.owner, seated));
    await requireOffered(app, client, network, settings);
    if ((await liveGames.checkSettings(settings, client).catch(unavailable)) !== undefined) throw notOffered();
    const row = { id: idOf(player.owner, challenge, settings), host: player.owner, language: action.language };
    return invitationOf(await store.create({ ...row, address: subscriberOf(client.address) }, settings));
  });
  maintain(app, engine, store, deps);
  return store;
}

const notOffered = (): HttpError => new HttpError(409, "NOT_OFFERED", "This site offers no table with these settings.");

function unavailable(): never {
  throw new HttpError(503, "SEQUENCER_UNAVAILABLE", "The sequencer is unavailable. Try again later.");
}

/** Returns the owners at a table, or none unless it has started with the game and the wager of `settings`. */
async function playersAt(config: Config, client: Client, table: string, { gameId, stake }: TableSettings) {
  const session = await sequencerFor(config, client).session(Number.parseInt(table)).catch(unavailable);
  if (session === undefined || tableName(session) !== table || session.phase === "waiting") return [];
  const isSame = session.game.gameId === BigInt(gameId) && session.stake === BigInt(stake);
  return isSame ? session.players.map(({ owner }) => owner) : [];
}

/** Derives an invitation's ID from its request, so that repeating the request creates no second invitation. */
function idOf(host: string, challenge: string, settings: TableSettings): string {
  const digest = createHash("sha256").update(JSON.stringify([host, challenge, settingsOf(settings)]));
  return BigInt(`0x${digest.digest("hex")}`)
    .toString(36)
    .slice(-12);
}

/** Throws NOT_OFFERED unless the site offers a table with these settings. */
async function requireOffered(app: FastifyInstance, client: Client, network: ReadyNetwork, settings: TableSettings) {
  const game = await askSelf<HostedGame>(app, client, `/games/${settings.gameId}`);
  // The sequencer enforces its own limit on the wager of a fast table.
  const limits = { max: maxWager(network), fast: BigInt(settings.stake) };
  const text = (each: TableSettings): string => JSON.stringify(settingsOf(each));
  if (game && tablesOffered(game, settings.seats, limits).map(text).includes(text(settings))) return;
  throw notOffered();
}

/** Deletes expired invitations, and passes on the changes that other machines have made, until the server closes. */
function maintain(
  app: FastifyInstance,
  engine: SqlEngine<InvitationTables>,
  store: InvitationStore,
  { log, notify }: InvitationDeps,
): void {
  const sweep = (): void => void store.sweep().catch((error: unknown) => log.warn({ error }, "invitations not swept"));
  let seen = new Set<string>();
  let isReading = false;
  const readChanges = async (): Promise<void> => {
    if (isReading) return;
    isReading = true;
    // The sweep reports a database that is down.
    const rows = await store.changedWithin(CHANGES.windowMs).catch(() => []);
    const changes = new Map(rows.map((row) => [`${row.id} ${row.version}`, row]));
    for (const [change, row] of changes) if (!seen.has(change)) notify(playersOf(row));
    seen = new Set(changes.keys());
    isReading = false;
  };
  const timers = [setInterval(sweep, SWEEP_MS).unref()];
  if (engine.kind === "postgres") timers.push(setInterval(() => void readChanges(), CHANGES.everyMs).unref());
  app.addHook("onClose", async () => {
    for (const timer of timers) clearInterval(timer);
    await engine.close();
  });
}
