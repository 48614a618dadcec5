import { hashMessage } from "ethers";
import type { FastifyInstance, FastifyRequest } from "fastify";
import * as z from "zod";
import { DAILY_PATH, runMessage, type Leaderboard, type RunSubmission } from "../../../protocol/api/daily";
import { isSinglePlayer, type GameWithRules } from "../../../protocol/api/hostedGames";
import { isLocalChain } from "../../../protocol/chains";
import { DAY_MS } from "../../../protocol/durations";
import { RUN_LIMITS } from "../../../protocol/game/runs";
import { isHexBytes } from "../../../protocol/hex";
import { isGuest } from "../../../protocol/layer2/guest";
import { clientOf, type Client } from "../../../runtime/http/client";
import { subscriberOf } from "../../../runtime/http/clientIp";
import { ClientRateLimit } from "../../../runtime/http/clientLimits";
import { HttpError, notFound, parseRequest, rateLimited } from "../../../runtime/http/httpError";
import type { Log } from "../../../runtime/log/log";
import type { Clock } from "../../../runtime/ports";
import { openEngine } from "../../../runtime/sql/openEngine";
import { askSelf } from "../askSelf";
import { findSigner, readChainTime, signedBy } from "../lobby/lobbySocket";
import type { WebConfig } from "../webConfig";
import { Replayer, invalidRun } from "./replayer";
import { RETAINED_DAYS, RunStore, type RunTables } from "./runStore";

const WRITES = { perSecond: 0.1, burst: 20, clientsPerAddress: 10 } as const;
const READS = { perSecond: 2, burst: 100, clientsPerAddress: 10 } as const;
/** Twice the longest valid body, so that a log that is a little too long gets an error that names its limit. */
const MAX_BODY_BYTES = 4 * RUN_LIMITS.logBytes;
const SWEEP_MS = 600_000;

const whole = z
  .string()
  .regex(/^[1-9]\d{0,8}$/, "expected a positive whole number")
  .transform(Number);
const owner = z.string().regex(/^0x[0-9a-f]{40}$/, "expected an address in lower case");
const gamePath = z.object({ game: whole });
const runPath = gamePath.extend({ day: whole, owner });
const query = z.strictObject({ day: whole.optional(), player: owner.optional() });
const submission = z.strictObject({
  ...signedBy,
  day: z.int(),
  owner,
  log: z.string().refine(isHexBytes, "expected bytes as 0x-prefixed hex"),
});

type Config = Pick<WebConfig, "store" | "network" | "sequencer" | "ownsSequencer" | "indexer">;

/** Serves the daily challenges of single-player games at `DAILY_PATH`. Does nothing if no database is configured. */
export function addDailyRoutes(
  app: FastifyInstance,
  config: Config,
  clock: Pick<Clock, "now" | "monotonic">,
  log: Log,
): void {
  if (config.store === undefined) return;
  const engine = openEngine<RunTables>(config.store, (error) => log.warn({ error }, "store connection failed"));
  const store = new RunStore(engine);
  const replayer = new Replayer();
  const reads = new ClientRateLimit(READS, clock);
  const writes = new ClientRateLimit(WRITES, clock);
  const readToday = async (client: Client): Promise<number> => {
    const network = config.network();
    // A developer can move a local chain's clock to end a day. On a public network, no RPC provider gets that power.
    const isLocal = network.state === "ready" && isLocalChain(BigInt(network.chainId));
    const chainMs = isLocal ? 1_000 * Number(await readChainTime(app, client, clock)) : 0;
    return Math.floor(Math.max(chainMs, clock.now()) / DAY_MS);
  };
  /** Counts a request against its client's limit, and returns the client and the current day. */
  const admit = async (request: FastifyRequest, limit: ClientRateLimit) => {
    const client = clientOf(request);
    if (!limit.allows(client)) throw rateLimited();
    return { client, today: await readToday(client) };
  };

  app.get(`${DAILY_PATH}/:game`, async (request, reply): Promise<Leaderboard> => {
    const { client, today } = await admit(request, reads);
    const game = await gameOf(request, client);
    const { day = today, player } = parseRequest(query, request.query);
    if (day > today) throw notFound("UNKNOWN", `Day ${day} has not begun. Today is day ${today}.`);
    const seed = await (day === today ? store.drawSeed(day) : store.seedOf(day));
    reply.header("cache-control", "no-store");
    return { day, today, seed, ...(await store.scores(game, day, player)) };
  });
  app.get(`${DAILY_PATH}/:game/:day/:owner`, async (request) => {
    const { today } = await admit(request, reads);
    const { game, day, owner } = parseRequest(runPath, request.params);
    if (day >= today) throw new HttpError(403, "DAY_NOT_OVER", "Runs are published when their day ends, at 00:00 UTC.");
    const run = await store.find(game, day, owner);
    if (run === undefined) throw notFound("UNKNOWN", `There is no such run. Runs are kept for ${RETAINED_DAYS} days.`);
    return run;
  });
  app.post(`${DAILY_PATH}/:game`, { bodyLimit: MAX_BODY_BYTES }, async (request): Promise<Leaderboard> => {
    const arrivedAtMs = clock.now();
    const { client, today } = await admit(request, writes);
    const run = parseRequest(submission, request.body);
    if (run.log.length > 2 + 2 * RUN_LIMITS.logBytes) throw invalidRun("RUN_TOO_LONG");
    requireToday(run, today);
    const game = await gameOf(request, client);
    const seed = await store.drawSeed(today);
    const signer = await requireSigner(config, client, { ...run, gameId: game.id, seed }, clock.now() / 1_000);
    const submitter = { id: client.id, address: client.address, owner: run.owner };
    const replayed = await replayer.verify(submitter, { code: game.code, callGas: game.callGas, seed }, run.log);
    // The day may have ended while the run was in the queue, and then its leaderboard is already published.
    requireToday(run, await readToday(client));
    await store.add(game, { ...run, ...replayed, signer }, subscriberOf(client.address), arrivedAtMs);
    return { day: today, today, seed, ...(await store.scores(game, today, run.owner)) };
  });

  const sweep = (): void =>
    void store.sweep(Math.floor(clock.now() / DAY_MS)).catch((error: unknown) => log.warn({ error }, "runs not swept"));
  const timer = setInterval(sweep, SWEEP_MS).unref();
  app.addHook("onClose", async () => {
    clearInterval(timer);
    await replayer.close();
    await engine.close();
  });
}

function requireToday({ day }: RunSubmission, today: number): void {
  if (day !== today) {
    throw new HttpError(409, "WRONG_DAY", `Only runs for today, day ${today}, are accepted. Play with today's seed.`);
  }
}

async function gameOf(request: FastifyRequest, client: Client): Promise<GameWithRules> {
  const { game: id } = parseRequest(gamePath, request.params);
  const game = await askSelf<GameWithRules>(request.server, client, `/games/${id}`);
  if (game === undefined) {
    throw notFound("NO_GAME", `This site cannot load game ${id}. Check the ID, or try again later.`);
  }
  if (!isSinglePlayer(game.manifest)) throw notFound("UNKNOWN", `Game ${id} is not a single-player game.`);
  return game;
}

/** Returns the session key that signed a run. Throws FORGED unless the named player has authorized it for the game. */
async function requireSigner(
  config: Config,
  client: Client,
  run: RunSubmission & { readonly gameId: number; readonly seed: string },
  nowSeconds: number,
): Promise<string> {
  const found = await findSigner(
    config,
    client,
    { ...run, digest: hashMessage(runMessage(run.gameId, run)) },
    nowSeconds,
  ).catch((): never => {
    throw new HttpError(503, "SEQUENCER_UNAVAILABLE", "The sequencer is unavailable. Submit the run again later.");
  });
  if (found !== undefined && isGuest(found.holder)) {
    throw new HttpError(403, "ACCOUNT_REQUIRED", "A guest cannot submit a run. Sign up first.");
  }
  if (found?.holder.owner === run.owner) return found.key.address;
  throw new HttpError(
    403,
    "FORGED",
    "The run must be signed by a session key that its player has authorized for this game.",
  );
}
