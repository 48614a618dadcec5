import { crc32 } from "node:zlib";
import fastify, { type FastifyInstance, type FastifyReply, type FastifyRequest } from "fastify";
import * as z from "zod";
import type { Page } from "../../../protocol/api/indexerApi";
import { keepAllHeaders } from "../../../runtime/http/clientIp";
import { acceptTokens, clientOf, type Client } from "../../../runtime/http/client";
import { ClientRateLimit } from "../../../runtime/http/clientLimits";
import { FairCounter } from "../../../runtime/http/fairShare";
import { tokensFrom } from "../../../runtime/http/tokens";
import { serveMetrics } from "../../../runtime/metrics/httpMetrics";
import { closingSignal } from "../../../runtime/http/closingSignal";
import { linkAbort } from "../../../runtime/async/abort";
import { isRetriable } from "../../../runtime/errors";
import {
  HttpError,
  registerErrorHandlers,
  sendHttpError,
  notFound,
  parseRequest,
  rateLimited,
} from "../../../runtime/http/httpError";
import { serializePipelinedRequests } from "../../../runtime/http/pipelining";
import type { Log } from "../../../runtime/log/log";
import { WITHOUT_SCHEMAS } from "../../../runtime/http/withoutSchemas";
import type { ChainSource } from "../chainSource";
import type { Cursor } from "../entities";
import type { DiskGuard } from "../layer2/diskGuard";
import { backfillsOf } from "../sources";
import { chainReadSchema } from "./chainReads";
import { csvOf } from "./csv";
import { addEventStream } from "./eventStream";
import { isList, openApiOf } from "./openApi";
import { addOrder } from "./queries/orders";
import { PARAMETER, chainOf, type Indexer, type Route } from "../route";
import { ROUTES } from "./routes/routes";
import { visitorChains } from "../visitorChains";

/** Burst size, in seconds' worth of requests. Visitors without tokens at one address open the web app within it. */
const BURST_SECONDS = 30;
/** The ceiling of an IP address, as a multiple of one client's rate limit. */
const CLIENTS_PER_ADDRESS = 6;
/** Time by which the indexer may lag behind a chain's finalized block and still report that it is ready. */
const LAG_SECONDS = 60;
/** Maximum number of concurrent requests that wait for RPC endpoints or relayers. */
const MAX_REMOTE = { total: 256, perAddress: 64, perClient: 16 } as const;
/** Maximum number of pages, of 100 rows each, in one CSV file. */
const CSV_PAGES = 10;
/** Number of response characters that count as one additional request in the rate limit. */
const CHARACTERS_PER_REQUEST = 50_000;

/** What the HTTP server is built from. Route handlers never see the `ChainSource`s, which the follower uses. */
export interface IndexerSources extends Omit<Indexer, "chains" | "home"> {
  readonly chains: readonly ChainSource[];
  readonly home: ChainSource | undefined;
  readonly disk: Pick<DiskGuard, "paused">;
}

/** Builds the indexer's HTTP server without starting to listen. */
export function buildIndexerApi(indexer: IndexerSources, log: Log): FastifyInstance {
  const { config, clock } = indexer;
  const app = fastify({
    bodyLimit: 4_096,
    requestTimeout: 10_000,
    forceCloseConnections: true,
    trustProxy: [...config.proxies],
    schemaController: WITHOUT_SCHEMAS,
  });
  keepAllHeaders(app.server);
  serializePipelinedRequests(app);
  acceptTokens(app.server, tokensFrom(config.tokenSecretFile));
  serveMetrics(app);
  const { requestsPerSecond: perSecond } = config;
  const rates = { perSecond, burst: BURST_SECONDS * perSecond, clientsPerAddress: CLIENTS_PER_ADDRESS };
  const rate = new ClientRateLimit(rates, clock);
  const charge = (client: Client, text: string): void => rate.charge(client, text.length / CHARACTERS_PER_REQUEST);
  registerErrorHandlers(app, log);
  app.setNotFoundHandler(async (_request, reply) =>
    sendHttpError(reply, notFound("NOT_FOUND", "Unknown route. See /openapi.json for the available routes.")),
  );
  app.addHook("onRequest", async (request, reply) => {
    reply.headers({
      "access-control-allow-origin": "*",
      "x-content-type-options": "nosniff",
      "cache-control": "no-cache",
    });
    if (request.url === "/health" || rate.allows(clientOf(request))) return;
    reply.header("retry-after", 1);
    throw rateLimited();
  });
  app.addHook("onSend", async (request, _reply, body) => {
    if (typeof body === "string") charge(clientOf(request), body);
  });
  const dispatcher = new RouteDispatcher(indexer, closingSignal(app), log);
  for (const route of ROUTES) {
    app.get(`/api${route.path}`, (request, reply) => dispatcher.handler(route, request, reply));
  }
  app.options("/api/*", async (_request, reply) =>
    reply.header("access-control-allow-headers", "*, authorization").status(204).send(),
  );
  app.post("/api/chains/:chainId/rpc", async (request) => {
    const { chainId } = parseRequest(z.object({ chainId: PARAMETER.whole }), request.params);
    const chain = chainOf(dispatcher.viewOf(request), chainId);
    const { method, params } = parseRequest(chainReadSchema, request.body);
    return { result: await dispatcher.remote(request, (signal) => chain.ask(method, params, signal)) };
  });
  app.post("/api/orders", (request) =>
    dispatcher.remote(request, (signal) => addOrder(dispatcher.viewOf(request), request.body, signal)),
  );
  addEventStream(app, indexer, { allows: (client) => rate.allows(client, 0), charge }, log);
  let description: object | undefined;
  app.get("/openapi.json", async () => {
    description ??= openApiOf(ROUTES);
    return description;
  });
  app.get("/health", async () => ({ alive: true }));
  app.get("/ready", async (_request, reply) => {
    const reasons = [...(await lagsOf(indexer)), ...(await backfillsIn(indexer))];
    const { paused = "nothing" } = indexer.disk;
    if (paused !== "nothing") reasons.push(`the disk is almost full, so the indexing of ${paused} is paused`);
    return reply.status(reasons.length === 0 ? 200 : 503).send({ ready: reasons.length === 0, reasons });
  });
  return app;
}

/** Returns a message for each contract whose older blocks are still being read. */
async function backfillsIn({ config, store }: IndexerSources): Promise<readonly string[]> {
  const all = await store.entitiesUnder("sources");
  return config.chains.flatMap((chain) =>
    backfillsOf(chain, all.get(`${chain.chainId}`)).map(
      ({ id, block }) => `${id} on ${chain.name} is being backfilled from block ${block}`,
    ),
  );
}

/** Returns an ETag that changes whenever more blocks or batches have been indexed. */
async function progressTag({ store }: IndexerSources): Promise<string> {
  const text = "select kind, id, body from indexer_entities where kind in ('cursor', 'sources') order by kind, id";
  const rows = await store.query<Record<"kind" | "id" | "body", string>>(text);
  const parts = rows.map(({ kind, id, body }) => {
    if (kind === "sources") return crc32(body);
    const { block, time } = JSON.parse(body) as Cursor;
    return `${id}-${block}-${time}`;
  });
  return `"${parts.join(".")}"`;
}

/** Returns a message for each chain that is not indexed up to a recent block. */
async function lagsOf({ config, store, clock }: IndexerSources): Promise<readonly string[]> {
  const cursors = await store.entitiesUnder("cursor");
  return config.chains.flatMap(({ name, chainId, finalWithinSeconds = Infinity }) => {
    const cursor = cursors.get(`${chainId}`);
    if (cursor === undefined) return [`${name} is not indexed yet`];
    const age = Math.floor(clock.now() / 1_000) - cursor.time;
    return age > finalWithinSeconds + LAG_SECONDS
      ? [`${name} is indexed only up to block ${cursor.block}, which is ${age} s old`]
      : [];
  });
}

/** Runs route handlers, and applies the caching or concurrency limit that each route's `cost` class requires. */
class RouteDispatcher {
  private readonly shared = new Map<string, Promise<unknown>>();
  private readonly waiting = new FairCounter(MAX_REMOTE);
  private readonly chainsFor: ReturnType<typeof visitorChains>;

  constructor(
    private readonly indexer: IndexerSources,
    private readonly closing: AbortSignal,
    private readonly log: Log,
  ) {
    this.chainsFor = visitorChains(indexer.chains, indexer.clock, closing);
  }

  /** Returns the dependencies of a request's handler, whose RPC calls count against the request's client. */
  viewOf(request: FastifyRequest): Indexer {
    const chains = this.chainsFor(clientOf(request));
    return { ...this.indexer, chains, home: chains.find(({ config }) => config === this.indexer.home?.config) };
  }

  async handler(route: Route, request: FastifyRequest, reply: FastifyReply): Promise<unknown> {
    const given = { ...(request.query as Record<string, unknown>), ...(request.params as Record<string, unknown>) };
    if (isList(route) && given.format === "csv") return this.csv(route, given, request, reply);
    const handler = (signal = this.closing): Promise<unknown> => route.handler(this.viewOf(request), given, signal);
    if (route.cost === "live") return handler();
    if (route.cost === "remote") return this.remote(request, handler);
    if (route.cost === "shared") return Object.keys(given).length === 0 ? this.share(route.path, handler) : handler();
    const tag = await progressTag(this.indexer);
    if (request.headers["if-none-match"] === tag) return reply.header("etag", tag).status(304).send();
    const body = await handler();
    return reply.header("etag", tag).send(body);
  }

  async remote(request: FastifyRequest, ask: (signal: AbortSignal) => Promise<unknown>): Promise<unknown> {
    const { controller, unlink } = linkAbort(this.closing);
    const release = this.waiting.acquire(clientOf(request), () => controller.abort());
    if (release === undefined) {
      unlink();
      throw new HttpError(503, "BUSY", "Too many requests are waiting for RPC responses. Try again later.");
    }
    try {
      return await ask(controller.signal);
    } catch (error) {
      if (!isRetriable(error) && !controller.signal.aborted) throw error;
      // Do not return the error itself, because it contains the operator's RPC URLs.
      this.log.debug({ error }, "request to a chain failed");
      throw new HttpError(
        503,
        "RPC_UNAVAILABLE",
        "No RPC endpoint of the chain could serve this request. Try again later.",
      );
    } finally {
      release();
      unlink();
    }
  }

  private share(path: string, handler: () => Promise<unknown>): Promise<unknown> {
    const forget = (): void => void setTimeout(() => this.shared.delete(path), this.indexer.config.pollMs).unref();
    const shared = this.shared.get(path) ?? handler().finally(forget);
    this.shared.set(path, shared);
    return shared;
  }

  private async csv(
    route: Route,
    { format: _format, ...given }: Record<string, unknown>,
    request: FastifyRequest,
    reply: FastifyReply,
  ) {
    const rows: object[] = [];
    let { before } = given;
    for (let pages = 0; pages < CSV_PAGES && (pages === 0 || before !== undefined); pages++) {
      const page = (await route.handler(
        this.viewOf(request),
        { ...given, before, limit: "100" },
        this.closing,
      )) as Page<object>;
      rows.push(...page.rows);
      before = page.next;
    }
    if (before !== undefined) {
      reply.header(
        "link",
        `<?${new URLSearchParams({ ...(request.query as object), before: String(before) })}>; rel="next"`,
      );
    }
    reply.header("content-disposition", `attachment; filename="${route.path.split("/").at(-1)}.csv"`);
    return reply.type("text/csv; charset=utf-8").send(csvOf(rows));
  }
}
