import { createReadStream, existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { PassThrough, pipeline } from "node:stream";
import { createGzip } from "node:zlib";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import * as z from "zod";
import { BLOCK_BYTES, CID, isRoot } from "../../protocol/files/cid";
import { boardHeaders } from "../../protocol/game/tableProtocol";
import { afterDownload } from "../../runtime/http/afterDownload";
import { clientOf, headersFor } from "../../runtime/http/client";
import { FILE_HEADERS, FILE_SERVER_HEADERS } from "../../runtime/http/fileHeaders";
import { HttpError, parseRequest } from "../../runtime/http/httpError";
import { ConnectionPool } from "../../runtime/http/outbound/connectionPool";
import { fetchBlock } from "../../sdk/files/fetchFile";
import { squareQuery } from "../files/filesApi";
import { Bans } from "../files/pinning/bans";
import { peerFetch } from "../files/pinning/peers";
import { gridAt } from "../files/pinning/sources";
import { BOARD_LOADER } from "./boardLoader";
import { acceptsGzip } from "./forward";
import { CONTENT_ROUTES, isForFiles, isOpenedByBrowser, redirectTo } from "./origins";
import type { WebConfig } from "./webConfig";

const IDLE_TIMEOUT_MS = 30_000;
const TRANSFERS = new ConnectionPool({ stalledMs: IDLE_TIMEOUT_MS });
/** The number of responses that may be compressed at once, at about 300 kB each. Further ones are sent uncompressed. */
export const MAX_COMPRESSIONS = 16;
/** Statuses and headers of the files service that are passed on. */
const STATUSES = [200, 206];
const FAILURES = [400, 403, 404, 410, 413, 416, 422, 429, 431, 503, 507];
const PASSED = ["content-length", "content-range", "accept-ranges"];

const BLOCK = { "content-type": "application/vnd.ipld.raw" } as const;
const CHANGING = { "cache-control": "no-store" } as const;
const JSON_RESPONSE = { ...CHANGING, "content-type": "application/json" } as const;
/** Caches must not answer a navigation with a board that they stored for a frame. */
const VARY = { vary: "accept-encoding, sec-fetch-dest" } as const;
/** Clients may remember a redirect to the files origin, and the board loader, for an hour. */
const FOR_AN_HOUR = { "cache-control": "max-age=3600", ...VARY } as const;
/** Caches must not answer a link with a file that they stored for a program. Some CDNs ignore `Vary`. */
const NOT_FOR_LINKS = {
  "cache-control": "private, max-age=31536000, immutable",
  vary: `${VARY.vary}, sec-fetch-mode, accept`,
} as const;

type FileSettings = Pick<WebConfig, "appDirectory" | "files" | "fallback" | "origin" | "filesOrigin">;

interface Upstream extends FileSettings {
  /** The responses that are being compressed. */
  readonly compressing: Set<FastifyReply>;
}

const hasFlag = ({ query }: FastifyRequest, name: string): boolean => name in (query as object);

const named = z.object({ cid: z.string().regex(new RegExp(`${CID.source}|^bafkqaaa$`), "expected a file's CID") });

export const filesUnavailable = (): HttpError =>
  new HttpError(502, "FILES_UNAVAILABLE", "The file server is unavailable. Try again later.");

export const samplesOnly = (): HttpError =>
  new HttpError(404, "SAMPLES_ONLY", "This site has no domain for user content, so it serves only its sample games.");

/** Returns the path of the requested file if it belongs to a sample game, and is therefore part of the built web app. */
function sampleFile({ params, routeOptions: { url } }: FastifyRequest, appDirectory: string): string | undefined {
  const { cid } = parseRequest(named, params);
  // The build contains whole files, but neither their root blocks nor their torrents.
  if (url === CONTENT_ROUTES.torrent || (url === CONTENT_ROUTES.block && isRoot(cid))) return undefined;
  const path = join(appDirectory, "files", cid);
  return existsSync(path) ? path : undefined;
}

/** Streams a file from disk, so that a client that does not read it holds only one chunk in memory. */
function sendSample(request: FastifyRequest, reply: FastifyReply, path: string, headers: object): FastifyReply {
  const isZipped = acceptsGzip(request) && existsSync(`${path}.gz`);
  const sent = isZipped ? `${path}.gz` : path;
  reply.headers({ ...FILE_HEADERS, ...headers, ...VARY, "content-length": statSync(sent).size });
  if (isZipped) reply.header("content-encoding", "gzip");
  return reply.send(createReadStream(sent));
}

/**
 * Returns the hook that decides whether a request for a file's content is served on the origin that it was sent to.
 * The site's origin serves the sample games, and redirects everything else to the files origin. Without a files origin,
 * it serves other files only to programs and as pictures, so that no link leads to an upload.
 */
const admitContent =
  ({ appDirectory, filesOrigin }: FileSettings) =>
  async (request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply | undefined> => {
    const isBoard = request.routeOptions.url === CONTENT_ROUTES.board;
    if (isBoard && request.headers["sec-fetch-dest"] !== "iframe") {
      throw new HttpError(403, "FRAME_REQUIRED", "A board can be shown only inside the web app. Open its game there.");
    }
    if (isForFiles(request, filesOrigin) || sampleFile(request, appDirectory) !== undefined) return undefined;
    if (filesOrigin !== undefined) return redirectTo(filesOrigin, request, reply.headers(FOR_AN_HOUR));
    if (isBoard) throw samplesOnly();
    if (isOpenedByBrowser(request.headers)) {
      throw new HttpError(403, "NO_DOWNLOADS", "This site offers no links to uploaded files. Use its web app instead.");
    }
    return undefined;
  };

/** Returns the hook that sets the cache headers of the uploads that a site without a files origin serves. */
const keepFromLinks =
  ({ appDirectory, filesOrigin }: FileSettings) =>
  async (request: FastifyRequest, reply: FastifyReply): Promise<void> => {
    const isCacheable = reply.getHeader("cache-control") === FILE_HEADERS["cache-control"];
    if (filesOrigin !== undefined || !isCacheable || sampleFile(request, appDirectory) !== undefined) return;
    reply.headers(NOT_FOR_LINKS);
  };

/**
 * Proxies the routes of the `files` service, and serves the sample games' files from the built web app. While the
 * service is unavailable, blocks and the parcel grid are fetched from its peers instead, and the blocks are verified
 * here.
 */
export async function addFileRoutes(outer: FastifyInstance, settings: FileSettings): Promise<void> {
  const { appDirectory, fallback, origin, filesOrigin } = settings;
  const origins = fallback?.peers ?? [];
  const bans = new Bans(fallback?.denylist ?? []);
  const upstream: Upstream = { ...settings, compressing: new Set() };
  const serve = async (request: FastifyRequest, reply: FastifyReply, headers: object = {}) => {
    const sample = sampleFile(request, appDirectory);
    return sample === undefined ? pass(request, reply, upstream, headers) : sendSample(request, reply, sample, headers);
  };
  const serveBoard = async (request: FastifyRequest, reply: FastifyReply) => {
    const sandbox = boardHeaders(isForFiles(request, filesOrigin) ? origin : undefined);
    if (hasFlag(request, "loader")) return reply.headers({ ...sandbox, ...FOR_AN_HOUR }).send(BOARD_LOADER);
    return serve(request, reply, { ...sandbox, ...VARY, "content-disposition": "inline" });
  };
  const serveTorrent = (request: FastifyRequest, reply: FastifyReply) =>
    serve(request, reply, {
      ...CHANGING,
      "content-type": "application/x-bittorrent",
      // Browsers ignore the file name of a link that redirects to another origin.
      "content-disposition": `attachment; filename="${parseRequest(named, request.params).cid}.torrent"`,
    });
  const forward = (headers: object) => (request: FastifyRequest, reply: FastifyReply) => {
    parseRequest(named.partial(), request.params);
    return pass(request, reply, upstream, headers);
  };
  const blockOfPeers = async (request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> => {
    const { cid } = parseRequest(named, request.params);
    bans.require(cid);
    const servers = { origins, fetcher: peerFetch };
    const block = await fetchBlock(servers, cid, BLOCK_BYTES).catch(() => Promise.reject(filesUnavailable()));
    return reply.headers({ ...FILE_HEADERS, ...BLOCK }).send(Buffer.from(block));
  };
  const gridOfPeers = async (request: FastifyRequest) => {
    const square = parseRequest(squareQuery, request.query);
    for (const origin of origins) {
      const parcels = await gridAt(`${origin}/grid`, square).catch(() => undefined);
      if (parcels !== undefined) return parcels.map((parcel) => bans.shown(parcel));
    }
    throw filesUnavailable();
  };
  await outer.register(async (app) => {
    app.addHook("onRequest", async (_request, reply) => {
      // Browsers fail a navigation, such as a redirected download, to a sandboxed response that has an opener policy.
      reply.headers(FILE_SERVER_HEADERS).removeHeader("cross-origin-opener-policy");
    });
    // Leave the body unread. The service decides from the headers whether it accepts the upload.
    app.removeAllContentTypeParsers();
    app.addContentTypeParser("*", (_request, _body, done) => done(null));
    const { file, board, block, torrent } = CONTENT_ROUTES;
    const content = { onRequest: admitContent(settings), onSend: keepFromLinks(settings) };
    for (const path of [file, block]) app.options(path, (_request, reply) => reply.status(204).send());
    app.get(file, content, (request, reply) => serve(request, reply));
    app.get(board, content, serveBoard);
    app.get(block, content, (request, reply) => serve(request, reply, BLOCK).catch(() => blockOfPeers(request, reply)));
    app.get(torrent, content, serveTorrent);
    app.put(file, forward(JSON_RESPONSE));
    app.get("/grid", (request, reply) => forward(JSON_RESPONSE)(request, reply).catch(() => gridOfPeers(request)));
    for (const path of ["/file-server", "/files/:cid/servers"]) app.get(path, forward(JSON_RESPONSE));
    app.get("/announce", forward(CHANGING));
  });
}

/** Forwards a request to the `files` service, and passes on its response with headers that are built here. */
async function pass(request: FastifyRequest, reply: FastifyReply, settings: Upstream, own: object) {
  const { method, url, raw } = request;
  // The service puts this origin into torrents and magnet links.
  const [protocol, host] = (settings.filesOrigin ?? settings.origin)?.split("://") ?? [request.protocol, request.host];
  const { range, "content-length": length } = request.headers;
  const headers = {
    ...headersFor(clientOf(request)),
    "x-forwarded-host": host,
    "x-forwarded-proto": protocol,
    ...(range && { range }),
    ...(method === "PUT" && { "content-length": length ?? "0" }),
  };
  const path = url.replace(/^\/boards\//, "/files/");
  // undici destroys a body that the service rejects early, which must not close the client's connection.
  const body = method === "PUT" && length !== undefined ? raw.pipe(new PassThrough()) : null;
  const ended = new AbortController();
  reply.raw.once("close", () => {
    // Drain the body, because a browser reads a rejection only after it has sent everything.
    raw.unpipe().resume();
    ended.abort();
  });
  const sent = TRANSFERS.send(new URL(settings.files), { method, path, headers, body, signal: ended.signal });
  const response = await sent.catch(() => Promise.reject(filesUnavailable()));
  const { status } = response;
  if (!STATUSES.includes(status) && !FAILURES.includes(status)) throw filesUnavailable();
  reply.status(status).headers({ ...FILE_HEADERS, ...own });
  if (FAILURES.includes(status)) return reply.headers(JSON_RESPONSE).send(response.body);
  const isText = path !== url || url.startsWith("/grid") || (url.startsWith("/ipfs/") && hasFlag(request, "gzip"));
  if (isText && status === 200 && acceptsGzip(request) && settings.compressing.size < MAX_COMPRESSIONS) {
    settings.compressing.add(reply);
    afterDownload(reply, () => settings.compressing.delete(reply));
    return reply
      .headers({ "content-encoding": "gzip", ...VARY })
      .send(pipeline(response.body, createGzip(), () => undefined));
  }
  for (const name of PASSED) if (response.headers[name] !== undefined) reply.header(name, response.headers[name]);
  return reply.send(response.body);
}
