import { createHash, createHmac, randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import type { S3Config } from "../../../services/files/openBucket";
import type { S3Settings } from "../../../services/files/store/s3Store";
import { listen } from "../endpoints/loopback";

/** With `S3_URL`, `S3_KEY` and `S3_SECRET`, a real store takes the place of the stand-in in `withBuckets`. */
const { S3_URL, S3_KEY = "site", S3_SECRET = "secret" } = process.env;
const CREDENTIALS = { region: "us-east-1", accessKeyId: S3_KEY, secretAccessKey: S3_SECRET };
const STAND_IN_PAGE = 2;

/** The number of objects on a page of a listing from the store of `withBuckets`. */
export const PAGE_OBJECTS = S3_URL === undefined ? STAND_IN_PAGE : 1_000;

/** A store with the one bucket `bucket`, which checks signatures and replies in S3's format. */
export interface StandIn {
  readonly settings: S3Settings;
  readonly objects: Map<string, Buffer>;
  /** Sees each request first, as a proxy does. If it returns true, the store does not get the request. */
  proxy: (request: IncomingMessage, response: ServerResponse) => boolean;
  /** If true, ETags are not the hashes of the objects, as with encryption by a key management service. */
  hasOpaqueEtags: boolean;
  stop(): Promise<void>;
}

const hexOf = (hash: string, data: string | Uint8Array): string => createHash(hash).update(data).digest("hex");

export const etagOf = (data: string | Uint8Array): string => `"${hexOf("md5", data)}"`;

/** Verifies a request's Signature Version 4, with the headers as they have arrived. */
function isSigned({ method, headers }: IncomingMessage, url: URL, body: Buffer): boolean {
  const fields = /Credential=([^/]+)\/(\S+), SignedHeaders=(\S+), Signature=(\w+)/.exec(headers.authorization ?? "");
  const [, id, scope = "", names = "", signature] = fields ?? [];
  const query = [...url.searchParams].map((pair) => pair.map(encodeURIComponent).join("="));
  const lines = names.split(";").map((name) => `${name}:${headers[name]}\n`);
  const canonical = [method, url.pathname, query.sort().join("&"), lines.join(""), names, hexOf("sha256", body)];
  const signed = ["AWS4-HMAC-SHA256", headers["x-amz-date"], scope, hexOf("sha256", canonical.join("\n"))].join("\n");
  let key = Buffer.from(`AWS4${S3_SECRET}`);
  for (const text of [...scope.split("/"), signed]) key = createHmac("sha256", key).update(text).digest();
  return id === S3_KEY && key.toString("hex") === signature;
}

function listingOf(objects: StandIn["objects"], query: URLSearchParams): string {
  const after = query.get("continuation-token") ?? "";
  const keys = [...objects.keys()].filter((key) => key.startsWith(query.get("prefix") ?? "") && key > after);
  const page = keys.sort().slice(0, STAND_IN_PAGE);
  const time = `<LastModified>${new Date().toISOString()}</LastModified>`;
  const entries = page.map(
    (key) => `<Contents><Key>${key}</Key>${time}<Size>${objects.get(key)?.length}</Size></Contents>`,
  );
  const next = `<IsTruncated>${keys.length > page.length}</IsTruncated><NextContinuationToken>${page.at(-1)}</NextContinuationToken>`;
  return `<ListBucketResult>${next}${entries.join("")}</ListBucketResult>`.replaceAll("&", "&amp;");
}

async function serve(store: StandIn, request: IncomingMessage, response: ServerResponse): Promise<unknown> {
  const { objects } = store;
  const fail = (status: number, code: string) => response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`);
  const url = new URL(`${request.url}`, "http://store");
  const body = await buffer(request);
  if (!isSigned(request, url, body)) return fail(403, "SignatureDoesNotMatch");
  const [, bucket, ...parts] = url.pathname.split("/");
  const key = decodeURIComponent(parts.join("/"));
  if (bucket === "") return response.end("<ListAllMyBucketsResult></ListAllMyBucketsResult>");
  if (bucket !== "bucket") return fail(404, "NoSuchBucket");
  if (key === "") return response.end(listingOf(objects, url.searchParams));
  if (request.method === "DELETE") {
    objects.delete(key);
    return response.writeHead(204).end();
  }
  if (request.method === "PUT") objects.set(key, body);
  const bytes = objects.get(key);
  if (bytes === undefined) return fail(404, "NoSuchKey");
  response.setHeader("etag", etagOf(store.hasOpaqueEtags ? key : bytes));
  return response.end(request.method === "PUT" ? undefined : bytes);
}

export async function startStandIn(): Promise<StandIn> {
  const server = await listen((request, response) => {
    if (!store.proxy(request, response)) serve(store, request, response).catch(() => response.destroy());
  });
  const store: StandIn = {
    settings: { ...CREDENTIALS, url: `${server.url}/bucket` },
    objects: new Map(),
    proxy: () => false,
    hasOpaqueEtags: false,
    stop: server.stop,
  };
  return store;
}

/** Provides a store for the current suite. The returned function gives the settings of a new, empty folder in it. */
export function withBuckets(): () => S3Settings {
  let standIn: StandIn;
  before(async () => {
    standIn = await startStandIn();
  });
  after(() => standIn.stop());
  return () => ({ ...CREDENTIALS, url: `${S3_URL ?? standIn.settings.url}/${randomUUID()}` });
}

/** Writes a bucket's secret to a file in a folder, and returns the setting `files.s3`. */
export function s3ConfigIn(folder: string, { secretAccessKey, ...settings }: S3Settings): S3Config {
  const secretFile = join(folder, "s3.secret");
  writeFileSync(secretFile, secretAccessKey, { mode: 0o600 });
  return { ...settings, secretFile };
}
