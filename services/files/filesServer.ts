import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { z } from "zod";
import { CID, type FileId } from "../../protocol/files/cid";
import { clientAddress } from "../../runtime/http/clientAddress";
import { FILE_HEADERS } from "../../runtime/http/fileHeaders";
import { createHttpApi } from "../../runtime/http/httpApi";
import { HttpError, notFound, parseRequest, type ErrorLog } from "../../runtime/http/httpError";
import { RateLimit } from "../../runtime/http/rateLimit";
import type { Clock } from "../../runtime/ports";
import type { GameFiles } from "./gameFiles";
import type { FileStore } from "./store/fileStore";

/** Requests of one network address: a second, and at once. */
const RATE = [20, 1_000] as const;
/** Bytes that count as one more request. */
const REQUEST_BYTES = 100_000;
/** Requests that an upload counts as beside its bytes: it reads the chain. */
const UPLOAD_REQUESTS = 10;
/** The empty block, by which clients probe a trustless gateway. */
const PROBE = "bafkqaaa";

const gameId = z.coerce
  .number()
  .int()
  .min(0)
  .max(2 ** 32);
const upload = z.strictObject({ game: gameId });

const missing = (cid: string): HttpError => notFound("UNKNOWN", `this host does not have ${cid}`);

type Named = { readonly Params: { readonly cid: string } };

/** Builds the service's server; `README.md` lists its routes. */
export function buildFiles(
  games: GameFiles,
  proxies: readonly string[],
  clock: Pick<Clock, "monotonic">,
  log: ErrorLog,
): FastifyInstance {
  const [app, rate, { store }] = [createHttpApi(proxies, log), new RateLimit(...RATE, clock), games];
  const charge = ({ ip }: FastifyRequest, bytes: number): void => rate.charge(clientAddress(ip), bytes / REQUEST_BYTES);
  app.addHook("onRequest", async ({ ip, url, method }) => {
    if (url !== "/health" && !rate.allows(clientAddress(ip), method === "PUT" ? UPLOAD_REQUESTS : 1))
      throw new HttpError(429, "RATE_LIMITED", "too many requests from one address: wait");
  });
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("*", (_request, _body, done) => done(null));

  app.get("/health", async () => ({ alive: true }));
  app.get("/games", () => games.listed());
  app.get("/games/:game", (request) => games.game(parseRequest(upload, request.params).game));
  app.put<Named>("/files/:cid", async (request) => {
    const size = Number(request.headers["content-length"]);
    if (!Number.isInteger(size)) throw new HttpError(400, "BAD_REQUEST", "give the header content-length");
    const accept = await games.admit(parseRequest(upload, request.query).game, request.params.cid, size);
    charge(request, size);
    await accept(await buffer(request.raw));
    return { stored: request.params.cid };
  });
  app.get<Named>("/files/:cid", async (request, reply) => {
    const leaves = CID.test(request.params.cid) ? await store.leavesOf(request.params.cid) : undefined;
    if (leaves === undefined) throw missing(request.params.cid);
    const size = leaves.reduce((sum, leaf) => sum + leaf.size, 0);
    const [from, to] = rangeOf(request, reply, size);
    charge(request, to - from);
    reply.headers({ ...FILE_HEADERS, "accept-ranges": "bytes", "content-length": to - from });
    return reply.send(Readable.from(bytesOf(store, leaves, from, to), { objectMode: false }));
  });
  app.get<Named>("/ipfs/:cid", async (request, reply) => {
    const { cid } = request.params;
    const block = CID.test(cid) ? await store.block(cid) : cid === PROBE ? Buffer.alloc(0) : undefined;
    if (block === undefined) throw missing(cid);
    charge(request, block.length);
    return reply.headers({ ...FILE_HEADERS, "content-type": "application/vnd.ipld.raw" }).send(block);
  });
  return app;
}

/** Returns the first byte that is asked for, and the one after the last. Other forms of ranges get the whole file. */
function rangeOf({ headers }: FastifyRequest, reply: FastifyReply, size: number): readonly [number, number] {
  const [, first, last] = /^bytes=(\d{0,15})-(\d{0,15})$/.exec(headers.range ?? "") ?? [];
  if (!first && !last) return [0, size];
  const [from, to] = first
    ? [Number(first), last ? Math.min(Number(last) + 1, size) : size]
    : [Math.max(0, size - Number(last)), size];
  if (from >= to) throw new HttpError(416, "BAD_RANGE", `the file has ${size} bytes`);
  reply.status(206).header("content-range", `bytes ${from}-${to - 1}/${size}`);
  return [from, to];
}

async function* bytesOf(store: FileStore, leaves: readonly FileId[], from: number, to: number) {
  let at = 0;
  for (const { cid, size } of leaves) {
    if (at < to && at + size > from) {
      const block = await store.block(cid);
      if (block === undefined) throw missing(cid);
      yield block.subarray(Math.max(0, from - at), to - at);
    }
    at += size;
  }
}
