import { existsSync, readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { request as sendRequest, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { createGzip } from "node:zlib";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { z } from "zod";
import { SAMPLES_FILE, type GameWithRules, type HostedGame, type Sample } from "../../protocol/api/hostedGames";
import { CID } from "../../protocol/files/cid";
import { withGameId } from "../../protocol/game/ownItems";
import { SAMPLE_CALL_GAS } from "../../protocol/game/sampleCallGas";
import { SAMPLE_RULES } from "../../protocol/game/sampleRules";
import { BOARD_HEADERS } from "../../protocol/game/tableProtocol";
import { FILE_HEADERS } from "../../runtime/http/fileHeaders";
import { HttpError, parseRequest } from "../../runtime/http/httpError";
import { ServerError, ask } from "../../sdk/site/server";
import type { WebConfig } from "./webConfig";

const SILENT_MS = 30_000;
/** Statuses and headers of the files service that are passed on. */
const STATUSES = [200, 206];
const FAILURES = [400, 403, 404, 413, 416, 422, 429, 503, 507];
const PASSED = ["content-length", "content-range", "accept-ranges"];

const named = z.object({ cid: z.string().regex(new RegExp(`${CID.source}|^bafkqaaa$`), "give a file's CID") });
const silent = (): HttpError =>
  new HttpError(502, "FILES_SILENT", "the service with the games' files does not answer: try again");

/** Reads the sample games of built pages. */
export function samplesIn(pages: string): readonly Sample[] {
  const file = join(pages, SAMPLES_FILE);
  return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Sample[]) : [];
}

/** Serves games and their files: the samples from the built pages, and all others from the service `files`. */
export async function addGameRoutes(
  app: FastifyInstance,
  config: Pick<WebConfig, "pages" | "files" | "network">,
): Promise<void> {
  const samples = (): readonly GameWithRules[] => {
    const network = config.network();
    return samplesIn(config.pages).map(({ contract, ...sample }) => {
      const id = (network.state === "ready" ? network.games[contract] : undefined) ?? 0;
      const code = id === 0 ? SAMPLE_RULES[contract] : withGameId(SAMPLE_RULES[contract], id);
      return { ...sample, id, isListed: true, code, callGas: SAMPLE_CALL_GAS[contract] };
    });
  };
  const askFiles = <Value>({ ip }: FastifyRequest, path: string): Promise<Value> =>
    ask(
      { origin: config.files, fetcher: (url, init) => fetch(url, { ...init, headers: { "x-forwarded-for": ip } }) },
      path,
    );
  let listed: readonly HostedGame[] = [];
  app.get("/games", async (request) => {
    const told = await askFiles(request, "/games").catch(() => undefined);
    if (Array.isArray(told)) listed = told as HostedGame[];
    const own = samples().map(({ code: _code, callGas: _gas, ...game }) => game);
    return [...own, ...listed.filter(({ id }) => own.every((sample) => sample.id !== id))];
  });
  app.get<{ Params: { path: string } }>("/games/:path", async (request) => {
    const { path } = request.params;
    const sample = samples().find((each) => path === each.path || path === `${each.id}`);
    return (
      sample ??
      askFiles(request, `/games/${/^\d{1,10}$/.test(path) ? path : 0}`).catch(({ code }: ServerError) => {
        throw code === "UNKNOWN" ? new HttpError(404, code, "this site has no board for that game") : silent();
      })
    );
  });

  const serve = (headers: object) => async (request: FastifyRequest, reply: FastifyReply) => {
    const { cid } = parseRequest(named, request.params);
    const built = join(config.pages, "files", cid);
    if (request.url.startsWith("/ipfs/") || !existsSync(built)) return pass(request, reply, config.files, headers);
    const isZipped = acceptsGzip(request) && existsSync(`${built}.gz`);
    reply.headers({
      ...FILE_HEADERS,
      ...headers,
      vary: "accept-encoding",
      ...(isZipped && { "content-encoding": "gzip" }),
    });
    return readFile(isZipped ? `${built}.gz` : built);
  };
  app.get("/files/:cid", serve({}));
  app.get("/boards/:cid", serve({ ...BOARD_HEADERS, "content-disposition": "inline" }));
  app.get("/ipfs/:cid", serve({ "content-type": "application/vnd.ipld.raw" }));
  await app.register(async (uploads) => {
    // Unread: the service decides by the headers if it wants the body.
    uploads.removeAllContentTypeParsers();
    uploads.addContentTypeParser("*", (_request, _body, done) => done(null));
    uploads.put("/files/:cid", (request, reply) => {
      parseRequest(named, request.params);
      return pass(request, reply, config.files, { "cache-control": "no-store" });
    });
  });
}

const acceptsGzip = ({ headers }: FastifyRequest): boolean => /\bgzip\b(?!;)/.test(`${headers["accept-encoding"]}`);

/** Passes a request to the files service, and its answer on under headers that are made here. */
async function pass(request: FastifyRequest, reply: FastifyReply, files: string, own: object): Promise<FastifyReply> {
  const {
    method,
    url,
    ip,
    raw,
    headers: { range, "content-length": length },
  } = request;
  const headers = {
    "x-forwarded-for": ip,
    ...(range && { range }),
    ...(method === "PUT" && { "content-length": length ?? 0 }),
  };
  const path = url.replace(/^\/boards\//, "/files/");
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    const sent = sendRequest(files, { method, path, headers, timeout: SILENT_MS, agent: false }, resolve);
    sent.on("error", () => reject(silent())).on("timeout", () => sent.destroy());
    reply.raw.once("close", () => sent.destroy());
    if (method === "PUT") raw.pipe(sent);
    else sent.end();
  });
  const status = answer.statusCode ?? 0;
  if (!STATUSES.includes(status) && !FAILURES.includes(status)) throw silent();
  reply.status(status).headers({ ...FILE_HEADERS, ...own });
  if (FAILURES.includes(status))
    return reply.headers({ "content-type": "application/json", "cache-control": "no-store" }).send(answer);
  if (path !== url && status === 200 && acceptsGzip(request))
    return reply
      .headers({ "content-encoding": "gzip", vary: "accept-encoding" })
      .send(pipeline(answer, createGzip(), () => undefined));
  for (const name of PASSED) if (answer.headers[name] !== undefined) reply.header(name, answer.headers[name]);
  return reply.send(answer);
}
