import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { request as sendRequest, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { createGzip } from "node:zlib";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import * as z from "zod";
import { BLOCK_BYTES, CID, isRoot } from "../../protocol/files/cid";
import { BOARD_HEADERS } from "../../protocol/game/tableProtocol";
import { clientOf, headersFor } from "../../runtime/http/client";
import { FILE_HEADERS, FILE_SERVER_HEADERS } from "../../runtime/http/fileHeaders";
import { HttpError, parseRequest } from "../../runtime/http/httpError";
import { fetchBlock } from "../../sdk/files/fetchFile";
import { squareQuery } from "../files/filesApi";
import { Bans } from "../files/pinning/bans";
import { gridAt } from "../files/pinning/sources";
import { acceptsGzip } from "./forward";
import type { WebConfig } from "./webConfig";

const IDLE_TIMEOUT_MS = 30_000;
/** Statuses and headers of the files service that are passed on. */
const STATUSES = [200, 206];
const FAILURES = [400, 403, 404, 410, 413, 416, 422, 429, 431, 503, 507];
const PASSED = ["content-length", "content-range", "accept-ranges"];

const BLOCK = { "content-type": "application/vnd.ipld.raw" } as const;
const CHANGING = { "cache-control": "no-store" } as const;
const JSON_RESPONSE = { ...CHANGING, "content-type": "application/json" } as const;

const named = z.object({ cid: z.string().regex(new RegExp(`${CID.source}|^bafkqaaa$`), "expected a file's CID") });

export const filesUnavailable = (): HttpError =>
  new HttpError(502, "FILES_UNAVAILABLE", "The file server is unavailable. Try again later.");

/**
 * Proxies the routes of the `files` service, and serves the sample games' files from the built web app. While the
 * service is unavailable, blocks and the parcel grid are fetched from its peers instead, and the blocks are verified
 * here.
 */
export async function addFileRoutes(
  outer: FastifyInstance,
  { appDirectory, files, fallback }: Pick<WebConfig, "appDirectory" | "files" | "fallback">,
): Promise<void> {
  const [origins, bans] = [fallback?.peers ?? [], new Bans(fallback?.denylist ?? [])];
  const serve = (headers: object) => async (request: FastifyRequest, reply: FastifyReply) => {
    const { cid } = parseRequest(named, request.params);
    const built = join(appDirectory, "files", cid);
    if ((headers === BLOCK && isRoot(cid)) || !existsSync(built)) return pass(request, reply, files, headers);
    const isZipped = acceptsGzip(request) && existsSync(`${built}.gz`);
    reply.headers({
      ...FILE_HEADERS,
      ...headers,
      vary: "accept-encoding",
      ...(isZipped && { "content-encoding": "gzip" }),
    });
    return readFile(isZipped ? `${built}.gz` : built);
  };
  const forward = (headers: object) => (request: FastifyRequest, reply: FastifyReply) => {
    parseRequest(named.partial(), request.params);
    return pass(request, reply, files, headers);
  };
  const blockOfPeers = async (request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> => {
    const { cid } = parseRequest(named, request.params);
    bans.require(cid);
    const block = await fetchBlock({ origins }, cid, BLOCK_BYTES).catch(() => Promise.reject(filesUnavailable()));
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
    app.addHook("onRequest", async (_request, reply) => void reply.headers(FILE_SERVER_HEADERS));
    // Leave the body unread. The service decides from the headers whether it accepts the upload.
    app.removeAllContentTypeParsers();
    app.addContentTypeParser("*", (_request, _body, done) => done(null));
    for (const path of ["/files/:cid", "/ipfs/:cid"]) app.options(path, (_request, reply) => reply.status(204).send());
    app.get("/files/:cid", serve({}));
    app.put("/files/:cid", forward(JSON_RESPONSE));
    app.get("/boards/:cid", serve({ ...BOARD_HEADERS, "content-disposition": "inline" }));
    app.get("/ipfs/:cid", (request, reply) => serve(BLOCK)(request, reply).catch(() => blockOfPeers(request, reply)));
    app.get("/grid", (request, reply) => pass(request, reply, files, JSON_RESPONSE).catch(() => gridOfPeers(request)));
    for (const path of ["/file-server", "/files/:cid/servers"]) app.get(path, forward(JSON_RESPONSE));
    app.get("/torrents/:cid", forward({ ...CHANGING, "content-type": "application/x-bittorrent" }));
    app.get("/announce", forward(CHANGING));
  });
}

/** Forwards a request to the `files` service, and passes on its response with headers that are built here. */
async function pass(request: FastifyRequest, reply: FastifyReply, files: string, own: object): Promise<FastifyReply> {
  const { method, url, host, protocol, raw } = request;
  const { range, "content-length": length } = request.headers;
  const headers = {
    ...{ ...headersFor(clientOf(request)), "x-forwarded-host": host, "x-forwarded-proto": protocol },
    ...(range && { range }),
    // Without keep-alive, the service would reset the connection after an early rejection, which would be lost.
    ...(method === "PUT" && { "content-length": length ?? 0, connection: "keep-alive" }),
  };
  const path = url.replace(/^\/boards\//, "/files/");
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const sent = sendRequest(files, { method, path, headers, timeout: IDLE_TIMEOUT_MS, agent: false }, resolve);
    sent.on("error", () => reject(filesUnavailable())).on("timeout", () => sent.destroy());
    reply.raw.once("close", () => {
      // Drain the body, because a browser reads a rejection only after it has sent everything.
      raw.unpipe(sent).resume();
      sent.destroy();
    });
    // The service would parse a body without a length as more requests, in which the sender could spoof its IP.
    if (method === "PUT" && length !== undefined) raw.pipe(sent);
    else sent.end();
  });
  const status = response.statusCode ?? 0;
  if (!STATUSES.includes(status) && !FAILURES.includes(status)) throw filesUnavailable();
  reply.status(status).headers({ ...FILE_HEADERS, ...own });
  if (FAILURES.includes(status)) return reply.headers(JSON_RESPONSE).send(response);
  if ((path !== url || url.startsWith("/grid")) && status === 200 && acceptsGzip(request))
    return reply
      .headers({ "content-encoding": "gzip", vary: "accept-encoding" })
      .send(pipeline(response, createGzip(), () => undefined));
  for (const name of PASSED) if (response.headers[name] !== undefined) reply.header(name, response.headers[name]);
  return reply.send(response);
}
