import { hash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import fastifyStatic from "@fastify/static";
import fastify, { type FastifyInstance, type FastifyReply } from "fastify";
import { PUSH_PATH } from "../../protocol/api/push";
import { BOTS_PATH } from "../../protocol/api/bots";
import { LIVE_PATH } from "../../protocol/api/live";
import { SEATS_PATH } from "../../protocol/api/seats";
import { PAGE_PATHS_FILE, WORLD_FILE } from "../../protocol/api/siteNetwork";
import { uploadMs } from "../../protocol/api/fileServerApi";
import { MAX_FILE_BYTES } from "../../protocol/files/cid";
import { KEEPER_PATH } from "../../protocol/api/keeper";
import { BROWSER_CHECK } from "../../protocol/minimumBrowser";
import { NOSTR_PATH } from "../../protocol/nostr/nostr";
import { webAppRemedy } from "../../runtime/hints";
import { boundJsonBodies } from "../../runtime/http/boundedJson";
import { keepAllHeaders } from "../../runtime/http/clientIp";
import { acceptTokens } from "../../runtime/http/client";
import { loadTokenSecret, tokensFrom } from "../../runtime/http/tokens";
import { serveMetrics } from "../../runtime/metrics/httpMetrics";
import { registerErrorHandlers, sendHttpError, notFound } from "../../runtime/http/httpError";
import { serializePipelinedRequests } from "../../runtime/http/pipelining";
import { RelayerError } from "../../runtime/errors";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import { WITHOUT_SCHEMAS } from "../../runtime/http/withoutSchemas";
import { callLimits } from "./callLimits";
import { addAirdropRoute } from "./airdropLists";
import { addChangeStream } from "./changeStream";
import { addChainProxy } from "./chainProxy";
import { forward } from "./forward";
import { addIdentityProxy } from "./identityProxy";
import { addInvitations } from "./invitations/invitationRoutes";
import { addLinkPreviews } from "./invitations/linkPreviews";
import { restrictFilesOrigin } from "./origins";
import type { WebConfig } from "./webConfig";
import { addDailyRoutes } from "./daily/dailyRoutes";
import { addGameRoutes } from "./gameRoutes";
import { addLobby } from "./lobby/lobbySocket";
import { addSocketTunnel } from "./socketTunnel";
import { TokenIssuer } from "./tokenIssuer";
import { addTokenRoutes } from "./tokenRoutes";

/** Maximum request body size. It matches the sequencer's limit, allowing for hex encoding. */
const MAX_BODY_BYTES = 300_000;
/** Time limit for receiving a request. */
const REQUEST_MS = 10_000;
const YEAR_MS = 31_536_000_000;

/**
 * Paths that allow cross-origin requests, so that a game developer's own website can use them. The sequencer and the
 * indexer set their own CORS headers.
 */
const OPEN_PATHS = /^\/(network|games|lobby|live|bots|daily|invitations|sponsor|rpc|tokens)\b/;

/** The web app's files that have a fixed path. Browsers revalidate them on every use. */
const ROOT_FILES = [
  "icon.svg",
  "icon-180.png",
  "icon-192.png",
  "icon-512.png",
  "manifest.webmanifest",
  "service-worker.js",
  "licences.txt",
];

/** Returns the web app's response headers. It may load pictures, files and boards from `filesOrigin`, but no code. */
const appHeaders = (filesOrigin = "") => ({
  "content-security-policy": [
    "default-src 'none'",
    `script-src 'self' 'wasm-unsafe-eval' 'sha256-${hash("sha256", BROWSER_CHECK, "base64")}'`,
    "style-src 'self'",
    "font-src 'self'",
    // The web app draws avatars as data URLs. This is safe because images cannot run scripts.
    `img-src 'self' data: ${filesOrigin}`,
    `connect-src 'self' ${filesOrigin}`,
    "worker-src 'self'",
    "manifest-src 'self'",
    // The web app also limits frames to the path `/boards/`, which `'self'` cannot express.
    `frame-src 'self' ${filesOrigin}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ]
    .map((directive) => directive.trim())
    .join("; "),
  "referrer-policy": "no-referrer",
  "x-content-type-options": "nosniff",
  "cross-origin-opener-policy": "same-origin",
});

function requireWebApp(folder: string): void {
  if (existsSync(join(folder, PAGE_PATHS_FILE))) return;
  const message = `web.appDirectory: ${folder} does not contain the web app. To fix this, ${webAppRemedy()}.`;
  throw new RelayerError("CONFIG_INVALID", message);
}

/**
 * Builds the web server, without starting to listen. It serves the web app and proxies the app's requests from the same
 * origin, in a process that holds no private keys.
 */
export async function buildWeb(config: WebConfig, clock: Clock, log: Log): Promise<FastifyInstance> {
  const { appDirectory, network, proxies } = config;
  requireWebApp(appDirectory);
  const app = fastify({
    bodyLimit: MAX_BODY_BYTES,
    forceCloseConnections: true,
    trustProxy: [...proxies],
    schemaController: WITHOUT_SCHEMAS,
  });
  keepAllHeaders(app.server);
  serializePipelinedRequests(app);
  acceptTokens(app.server, tokensFrom(config.tokenSecretFile));
  serveMetrics(app);
  limitRequestTimes(app);
  boundJsonBodies(app);

  app.setNotFoundHandler(async (request, reply) => {
    if (request.method === "GET" && request.headers.accept?.includes("text/html") === true) {
      return show(reply.status(404), "index.html");
    }
    const message = `No route matches ${request.method} ${request.url}`;
    return sendHttpError(reply, notFound("NOT_FOUND", message));
  });
  registerErrorHandlers(app, log);
  const headers = appHeaders(config.filesOrigin);
  app.addHook("onRequest", async (_request, reply) => void reply.headers(headers));
  restrictFilesOrigin(app, config);
  allowOtherOrigins(app);

  // Files are looked up per request, because a new build may replace the web app at any time.
  await app.register(fastifyStatic, {
    root: join(appDirectory, "assets"),
    prefix: "/assets/",
    index: false,
    preCompressed: true,
    // File names contain a hash of the content.
    immutable: true,
    maxAge: YEAR_MS,
  });
  const show = (reply: FastifyReply, file: string): FastifyReply =>
    reply.sendFile(file, appDirectory, { immutable: false, maxAge: 0 });
  const paths = JSON.parse(readFileSync(join(appDirectory, PAGE_PATHS_FILE), "utf8")) as readonly string[];
  for (const path of new Set(paths.flatMap((each) => [each, each.replace(/\/?$/, "/")]))) {
    app.get(path, async (_request, reply) => show(reply, "index.html"));
  }
  for (const file of ROOT_FILES) app.get(`/${file}`, async (_request, reply) => show(reply, file));
  app.get(`/${WORLD_FILE}`, async (_request, reply) =>
    show(reply.header("content-disposition", "attachment"), WORLD_FILE),
  );

  app.get("/health", async () => ({ alive: true }));
  app.get("/network", async (_request, reply) => reply.header("cache-control", "no-store").send(network()));
  if (config.tokenSecretFile !== undefined) {
    addTokenRoutes(app, new TokenIssuer(loadTokenSecret(config.tokenSecretFile), config, clock));
  }
  const changes = addChangeStream(app, config);
  const invitations = addInvitations(app, config, { clock, log, notify: changes.notify });
  addLinkPreviews(app, config, invitations, clock);
  // The invitations' sweep reports a database that is down.
  addLobby(
    app,
    config,
    clock,
    changes,
    log,
    ({ id, players }) => void invitations?.announce(id, players).catch(() => undefined),
  );
  addDailyRoutes(app, config, clock, log);
  await addGameRoutes(app, config);
  addChainProxies(app, config, clock, log);
  await addAirdropRoute(app, config.airdrops);
  await addUpstreams(app, config, clock, log);
  return app;
}

/** Serves the home chain at `/rpc`, and each other chain under its ID. */
function addChainProxies(app: FastifyInstance, config: WebConfig, clock: Clock, log: Log): void {
  const { rpcUrl, essentialContracts } = config;
  const limitsFor = callLimits(config.callsPerSecond, clock);
  addChainProxy(app, "/rpc", rpcUrl, { limits: limitsFor(config.totalCallsPerSecond), essentialContracts, clock, log });
  for (const [chainId, { url, totalCallsPerSecond }] of Object.entries(config.otherChains)) {
    addChainProxy(app, `/rpc/${chainId}`, url, { limits: limitsFor(totalCallsPerSecond), clock, log });
  }
}

/** Lets pages of any origin call the routes in `OPEN_PATHS`. */
function allowOtherOrigins(app: FastifyInstance): void {
  app.addHook("onRequest", async ({ method, url }, reply) => {
    if (!OPEN_PATHS.test(url)) return;
    reply.headers({
      "access-control-allow-origin": "*",
      "access-control-allow-headers": "authorization, content-type",
    });
    if (method === "OPTIONS") return reply.status(204).send();
  });
}

/** Adds the routes that are forwarded to the other services. */
async function addUpstreams(app: FastifyInstance, config: WebConfig, clock: Clock, log: Log): Promise<void> {
  const { sequencer, sponsor, indexer, proxies } = config;
  // A site with a seat lane routes /rollup past this process, which cannot carry the lane's WebSocket.
  app.post(SEATS_PATH, async () => {
    throw notFound("NO_SEAT_LANE", "This site has no seat lane. Play without a seat token.");
  });
  const ownService = { clock, log, passesToken: true };
  await forward(app, "/rollup", sequencer, { clock, log, passesToken: config.ownsSequencer === true });
  const upstreams = { "/sponsor": sponsor, "/api": indexer, "/openapi.json": indexer };
  for (const [prefix, url] of Object.entries(upstreams)) await forward(app, prefix, url, ownService);
  if (config.bots !== undefined) await forward(app, BOTS_PATH, config.bots, ownService);
  if (config.identity !== undefined) await addIdentityProxy(app, config.identity);
  if (config.push !== undefined) await forward(app, PUSH_PATH, config.push, ownService);
  // The keeper gets no token, because it would link a ballot to the voter's other requests.
  if (config.keeper !== undefined) await forward(app, KEEPER_PATH, config.keeper, { clock, log });
  // The reverse proxy routes these requests past this process, so that its load cannot delay a match.
  if (config.live !== undefined) {
    addSocketTunnel(app, LIVE_PATH, config.live, proxies);
    await forward(app, LIVE_PATH, config.live, { clock, log });
  }
  if (config.nostr !== undefined) {
    addSocketTunnel(app, NOSTR_PATH, config.nostr, proxies);
    await forward(app, NOSTR_PATH, config.nostr, ownService);
  }
}

/**
 * Sets the timeouts for receiving requests. A file upload gets the time that the largest allowed file needs, and any
 * other request gets `REQUEST_MS`.
 */
function limitRequestTimes({ server }: FastifyInstance): void {
  server.headersTimeout = REQUEST_MS;
  server.requestTimeout = uploadMs(MAX_FILE_BYTES);
  server.on("request", (request) => {
    const hasBody = "content-length" in request.headers || "transfer-encoding" in request.headers;
    if (!hasBody || (request.method === "PUT" && request.url?.startsWith("/files/"))) return;
    const timer = setTimeout(() => request.complete || request.destroy(), REQUEST_MS).unref();
    request.once("end", () => clearTimeout(timer));
  });
}
