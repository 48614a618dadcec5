import type { IncomingMessage } from "node:http";
import { Readable } from "node:stream";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import * as z from "zod";
import { GRID_RADIUS } from "../../protocol/api/grid";
import { uploadMs, type FileAvailability, type NamedBy } from "../../protocol/api/fileServerApi";
import { BLOCK_BYTES, CID, MAX_FILE_BYTES } from "../../protocol/files/cid";
import { EDGE } from "../../protocol/files/scene";
import { afterDownload } from "../../runtime/http/afterDownload";
import { clientOf } from "../../runtime/http/client";
import { FILE_HEADERS, FILE_SERVER_HEADERS } from "../../runtime/http/fileHeaders";
import { createHttpApi } from "../../runtime/http/httpApi";
import { serializePipelinedRequests } from "../../runtime/http/pipelining";
import { serveMetrics } from "../../runtime/metrics/httpMetrics";
import { HttpError, parseRequest } from "../../runtime/http/httpError";
import type { FileServer } from "./fileServer";
import { missing } from "./store/fileStore";
import { SharedBlocks, leavesIn } from "./store/sharedBlocks";
import { announcement, magnetLink, torrentFile, type Torrent } from "./torrent/torrents";

/**
 * Number of requests that an upload or a peer availability lookup counts as in the rate limit. They cost more because
 * an upload reads the chain and a lookup queries other servers. An upload's bytes are charged separately.
 */
const EXPENSIVE_REQUEST_COST = 10;
/** Approximate size in bytes of one parcel in a `GET /grid` response. */
const PARCEL_BYTES = 300;
/** CID of the empty block. IPFS clients request it to check that a server is a trustless gateway. */
const PROBE = "bafkqaaa";

const whole = (min: number, max: number) =>
  z
    .string()
    .regex(/^-?\d{1,10}$/, "expected a whole number")
    .transform(Number)
    .pipe(z.number().min(min).max(max));
const gameId = whole(0, 2 ** 32);
const coordinate = whole(-EDGE, EDGE);
const namer = z
  .strictObject({
    game: gameId,
    parcel: z
      .string()
      .transform((text) => text.split(","))
      .pipe(z.tuple([coordinate, coordinate], "expected x,y")),
    creation: z.string().regex(/^[1-9]\d{0,76}$/, "expected a creation ID in decimal digits"),
    account: z
      .string()
      .regex(/^0x[0-9a-fA-F]{40}$/, "expected an address")
      .toLowerCase(),
  })
  .partial()
  .refine((given) => Object.keys(given).length <= 1, "specify only one of game, parcel, creation and account");
const named = z.object({ cid: z.string().regex(CID, "expected a file's CID") });

/** Schema of the query of `GET /grid`. The square may lie beyond the world's edge. */
export const squareQuery = z.object({
  x: whole(-2 * EDGE, 2 * EDGE),
  y: whole(-2 * EDGE, 2 * EDGE),
  radius: whole(0, GRID_RADIUS),
});

/** Time after which a connection is closed if the client neither sends nor reads data. */
const IDLE_TIMEOUT_MS = 120_000;

type Named = { readonly Params: { readonly cid: string }; readonly Querystring: { readonly format?: string } };

const originOf = ({ protocol, host }: FastifyRequest): string => `${protocol}://${host}`;

/** Builds the HTTP API of a file server. See docs/specification/services/files.md#http-api. */
export function buildFiles(fileServer: FileServer): FastifyInstance {
  const { games, allowance, settings, ports } = fileServer;
  const app = createHttpApi(settings.proxies, ports.log, settings.tokenSecretFile);
  serializePipelinedRequests(app);
  serveMetrics(app);
  app.server.requestTimeout = uploadMs(MAX_FILE_BYTES);
  app.server.timeout = IDLE_TIMEOUT_MS;
  app.addHook("onRequest", async (request, reply) => {
    const { url, method } = request;
    reply.headers(FILE_SERVER_HEADERS);
    if (url !== "/health") allowance.require(clientOf(request), method === "PUT" ? EXPENSIVE_REQUEST_COST : 1);
    if (method === "OPTIONS") return reply.status(204).send();
  });
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("*", (_request, _body, done) => done(null));

  app.get("/health", async () => ({ alive: true }));
  app.get("/file-server", async () => fileServer.status());
  app.get("/games", () => games.listed());
  app.get("/games/:game", (request) => games.game(parseRequest(z.object({ game: gameId }), request.params).game));
  app.get("/grid", async (request) => {
    const parcels = await fileServer.grid(parseRequest(squareQuery, request.query));
    allowance.charge(clientOf(request), parcels.length * PARCEL_BYTES);
    return parcels;
  });
  app.put("/files/:cid", async (request) => {
    const { cid } = parseRequest(named, request.params);
    const given = parseRequest(namer, request.query);
    const size = Number(request.headers["content-length"]);
    if (!(size > 0 && size <= MAX_FILE_BYTES)) {
      throw new HttpError(
        size > 0 ? 413 : 400,
        "BAD_REQUEST",
        "The content-length header is required and must be between 1 byte and 64 MiB.",
      );
    }
    const accept = await fileServer.admit(
      { cid, size },
      Object.keys(given).length === 0 ? undefined : (given as NamedBy),
    );
    const upload = async (): Promise<void> => accept(await bodyOf(request.raw, size));
    await allowance.uploading(clientOf(request), size, upload, () => request.raw.destroy());
    return { stored: cid };
  });
  addDownloads(app, fileServer);
  addTorrents(app, fileServer);
  return app;
}

async function bodyOf(request: IncomingMessage, size: number): Promise<Buffer> {
  const bytes = Buffer.alloc(size);
  const timer = setTimeout(() => request.destroy(), uploadMs(size));
  let length = 0;
  try {
    for await (const chunk of request as AsyncIterable<Buffer>) length += chunk.copy(bytes, length);
    return bytes.subarray(0, length);
  } catch {
    throw new HttpError(400, "BAD_REQUEST", "The upload was interrupted or was slower than 100 kB per second.");
  } finally {
    clearTimeout(timer);
  }
}

function addDownloads(app: FastifyInstance, { store, bans, allowance }: FileServer): void {
  const blocks = new SharedBlocks(store);
  const blockFor = (reply: FastifyReply, cid: string): Promise<Buffer | undefined> => {
    const { bytes, release } = blocks.hold(cid);
    afterDownload(reply, release);
    return bytes;
  };
  app.get<Named>("/files/:cid", async (request, reply) => {
    const { cid } = request.params;
    bans.require(cid);
    const leaves = CID.test(cid) ? await store.leavesOf(cid) : undefined;
    if (leaves === undefined) throw missing(cid);
    const size = leaves.reduce((sum, leaf) => sum + leaf.size, 0);
    const [from, to] = rangeOf(request, reply, size);
    // Each block is read and hashed in full, however little of it is sent.
    const bytesRead = leavesIn(leaves, from, to).reduce((sum, leaf) => sum + leaf.size, 0);
    if (request.method !== "HEAD" && bytesRead > BLOCK_BYTES) {
      const release = allowance.startDownload(clientOf(request), () => request.socket.destroy());
      afterDownload(reply, release);
    }
    if (request.method !== "HEAD") allowance.require(clientOf(request), 0, bytesRead);
    reply.headers({ ...FILE_HEADERS, "accept-ranges": "bytes", "content-length": to - from });
    if (request.method === "HEAD") return reply.send(Readable.from([]));
    const content = Readable.from(blocks.read(leaves, from, to), { objectMode: false });
    afterDownload(reply, () => content.destroy());
    return reply.send(content);
  });
  app.get<Named>("/ipfs/:cid", async (request, reply) => {
    const { cid } = request.params;
    const { format = "raw" } = request.query;
    if (format !== "raw") throw new HttpError(400, "BAD_REQUEST", "format: this gateway supports only the raw format");
    bans.require(cid);
    const size = CID.test(cid) ? await store.sizeOf(cid) : undefined;
    allowance.require(clientOf(request), 0, size);
    const block = size !== undefined ? await blockFor(reply, cid) : cid === PROBE ? Buffer.alloc(0) : undefined;
    if (block === undefined) throw missing(cid);
    return reply.headers({ ...FILE_HEADERS, "content-type": "application/vnd.ipld.raw" }).send(block);
  });
}

function addTorrents(app: FastifyInstance, { torrents, peers, bans, allowance, settings }: FileServer): void {
  const torrentOf = async (request: FastifyRequest, cid: string): Promise<Torrent | undefined> => {
    bans.require(cid);
    const wasComputed = torrents.isComputed(cid);
    const torrent = await torrents.of(cid);
    // Charge a tenth of the size, because hashing a file is cheaper than sending it.
    if (!wasComputed) allowance.charge(clientOf(request), (torrent?.size ?? 0) / 10);
    return torrent;
  };
  const download = (reply: FastifyReply, type: string): FastifyReply =>
    reply.headers({ "content-type": type, "content-disposition": "attachment" });
  app.get("/torrents/:cid", async (request, reply) => {
    const { cid } = parseRequest(named, request.params);
    const torrent = await torrentOf(request, cid);
    if (torrent === undefined) throw missing(cid);
    return download(reply, "application/x-bittorrent").send(torrentFile(torrent, originOf(request)));
  });
  app.get("/announce", (_request, reply) =>
    download(reply, "application/octet-stream").send(announcement(settings.seeding)),
  );
  app.get("/files/:cid/servers", async (request): Promise<FileAvailability> => {
    const { cid } = parseRequest(named, request.params);
    allowance.require(clientOf(request), EXPENSIVE_REQUEST_COST);
    const torrent = await torrentOf(request, cid);
    const serving = await peers.serving(cid);
    // A magnet link has no metadata, and most clients can fetch that only from a seeder.
    const magnet = settings.seeding && torrent && magnetLink(torrent, [originOf(request), ...serving]);
    return { isHere: torrent !== undefined, peers: serving, magnet };
  });
}

/**
 * Parses the `Range` header and returns the start offset (inclusive) and the end offset (exclusive). A missing header
 * or an unsupported form of range selects the whole file.
 */
function rangeOf({ headers }: FastifyRequest, reply: FastifyReply, size: number): readonly [number, number] {
  const [, first, last] = /^bytes=(\d{0,15})-(\d{0,15})$/.exec(headers.range ?? "") ?? [];
  if (!first && !last) return [0, size];
  const [from, to] = first
    ? [Number(first), last ? Math.min(Number(last) + 1, size) : size]
    : [Math.max(0, size - Number(last)), size];
  if (from >= to) throw new HttpError(416, "BAD_RANGE", `The requested range is invalid. The file has ${size} bytes.`);
  reply.status(206).header("content-range", `bytes ${from}-${to - 1}/${size}`);
  return [from, to];
}
