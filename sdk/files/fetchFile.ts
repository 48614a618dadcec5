import { BLOCK_BYTES, digestOf, isRoot, leavesOf, rootOf, type FileId } from "../../protocol/files/cid";
import { bytesToHex } from "../../protocol/hex";
import { ServerError } from "../site/server";

/** The timeout for downloading one block from a file server, in milliseconds. */
const BLOCK_MS = 10_000;
/** For every this many bytes received, the timeout grows by a millisecond, to allow for slow mobile connections. */
const BYTES_PER_MS = 20;
/** The size limit for an IPFS root block, in bytes. It is enough for the root of the largest allowed file. */
const ROOT_BYTES = 8_192;
/** The size limit for a site's response to `GET /network`, in bytes. */
const NETWORK_BYTES = 262_144;
/** The statuses of a site's redirect to its files origin. Browsers report every redirect as status 0. */
const REDIRECTS = [0, 307];

/** The files origin of each site that has redirected a request, so that further requests go there directly. */
const filesOrigins = new Map<string, Promise<string>>();

/** The part of `fetch` that transfers files. */
export type FileFetch = (
  url: string,
  init: {
    readonly method?: string;
    readonly headers?: Record<string, string>;
    readonly body?: Uint8Array<ArrayBuffer>;
    readonly signal: AbortSignal;
    readonly redirect: "manual" | "error";
  },
) => Promise<Response>;

export interface FileServers {
  /** The origins of the sites or file servers, without a path, in the order in which they are tried. */
  readonly origins: readonly string[];
  readonly signal?: AbortSignal;
  readonly blockMs?: number;
  /** The default is the global `fetch`. */
  readonly fetcher?: FileFetch;
}

/**
 * Downloads a file from IPFS trustless gateways, and verifies each block against its CID. A block that exceeds its
 * expected size is not read to the end, so it counts as missing.
 * @throws `ServerError` with one of these codes:
 * - `BLOCKED` if no server provides a block and at least one reports it as blocked.
 * - `FILE_MISSING` if no server provides a block.
 * - `WRONG_SIZE` if the file's size or block layout is not the expected one.
 */
export async function fetchFile(servers: FileServers, { cid, size }: FileId): Promise<Uint8Array> {
  const wrong = new ServerError("WRONG_SIZE");
  if (isRoot(cid) !== size > BLOCK_BYTES) throw wrong;
  let leaves: readonly FileId[] = [{ cid, size }];
  const origins = [...servers.origins];
  if (isRoot(cid)) {
    const root = await fromAny(origins, servers, cid, ROOT_BYTES);
    leaves = leavesOf(root).map((leaf, at) => ({ cid: leaf, size: Math.min(BLOCK_BYTES, size - at * BLOCK_BYTES) }));
    const isRaw = leaves.every((leaf) => leaf.cid.startsWith("bafkrei"));
    if (!isRaw || leaves.length !== Math.ceil(size / BLOCK_BYTES) || bytesToHex(rootOf(leaves)) !== bytesToHex(root)) {
      throw wrong;
    }
  }
  const file = new Uint8Array(size);
  for (const [at, leaf] of leaves.entries()) {
    const block = await fromAny(origins, servers, leaf.cid, leaf.size);
    if (block.length !== leaf.size) throw wrong;
    file.set(block, at * BLOCK_BYTES);
  }
  return file;
}

/**
 * Downloads a single-block file whose size is not known in advance, such as an item's metadata. It throws the same
 * errors as `fetchFile`.
 */
export const fetchBlock = (servers: FileServers, cid: string, maxBytes: number): Promise<Uint8Array> =>
  fromAny([...servers.origins], servers, cid, maxBytes);

const sha256 = async (bytes: Uint8Array): Promise<string> =>
  bytesToHex(new Uint8Array(await crypto.subtle.digest("SHA-256", bytes as Uint8Array<ArrayBuffer>)));

/**
 * Downloads a block from the first server that returns the correct bytes. That server is moved to the front of
 * `origins`, so that an unresponsive server causes only one timeout per file.
 */
async function fromAny(origins: string[], servers: FileServers, cid: string, max: number): Promise<Uint8Array> {
  let code = "FILE_MISSING";
  for (const [at, origin] of origins.entries()) {
    servers.signal?.throwIfAborted();
    const read = (from: string) => readAtMost(`${from}/ipfs/${cid}?format=raw`, max, servers);
    const response = await requestContent(origin, read, servers).catch(() => undefined);
    if (response === 410) code = "BLOCKED";
    if (!(response instanceof Uint8Array) || (await sha256(response)) !== digestOf(cid)) continue;
    origins.unshift(...origins.splice(at, 1));
    return response;
  }
  servers.signal?.throwIfAborted();
  throw new ServerError(code);
}

/**
 * Requests a file's content from a file server or a site. If a site responds with a redirect, the request is repeated at
 * the files origin that the site publishes. The redirect itself is never followed, because it could name any URL.
 * @param request Sends the request to the given origin, and resolves to the content or to an HTTP status.
 */
export async function requestContent<Result>(
  origin: string,
  request: (origin: string) => Promise<Result>,
  { blockMs = BLOCK_MS, fetcher = fetch }: Pick<FileServers, "blockMs" | "fetcher">,
): Promise<Result> {
  if (!filesOrigins.has(origin)) {
    const result = await request(origin);
    if (!REDIRECTS.includes(result as number)) return result;
    if (!filesOrigins.has(origin)) filesOrigins.set(origin, filesOriginOf(origin, blockMs, fetcher));
  }
  try {
    return await request(await (filesOrigins.get(origin) as Promise<string>));
  } catch (error) {
    // The site may have moved its files, so the next request starts at the site again.
    filesOrigins.delete(origin);
    throw error;
  }
}

/**
 * Reads a site's files origin. It must use HTTPS, so that a site cannot direct requests at private services that have no
 * certificate. Only a site on this machine may name another origin on this machine.
 */
async function filesOriginOf(origin: string, blockMs: number, fetcher: FileFetch): Promise<string> {
  const response = await readAtMost(`${origin}/network`, NETWORK_BYTES, { blockMs, fetcher });
  const { filesOrigin } = JSON.parse(new TextDecoder().decode(response as Uint8Array)) as { filesOrigin: string };
  const isLocal = [origin, filesOrigin].every((each) => /^http:\/\/(localhost|127\.0\.0\.1)(:\d+)?$/.test(each));
  if (isLocal || /^https:\/\/[\w.:-]+$/.test(filesOrigin)) return filesOrigin;
  throw new ServerError("FILES_UNAVAILABLE");
}

/**
 * Fetches a URL and returns a response body of at most `max` bytes. Returns the HTTP status instead if it is not 200,
 * or `undefined` if the body is longer.
 */
export async function readAtMost(
  url: string,
  max: number,
  { signal, blockMs = BLOCK_MS, fetcher = fetch }: Omit<FileServers, "origins">,
): Promise<Uint8Array | number | undefined> {
  const ended = new AbortController();
  const end = (): void => ended.abort();
  const due = performance.now() + blockMs;
  let timer = setTimeout(end, blockMs);
  signal?.addEventListener("abort", end);
  try {
    // Do not follow redirects, because they would let the file server direct the request to any address.
    const { status, body } = await fetcher(url, { signal: ended.signal, redirect: "manual" });
    if (status !== 200 || body === null) return status;
    const reader = body.getReader();
    const bytes = new Uint8Array(max);
    for (let length = 0; ;) {
      const { done, value } = await reader.read();
      if (done) return bytes.subarray(0, length);
      if (length + value.length > max) return undefined;
      bytes.set(value, length);
      length += value.length;
      clearTimeout(timer);
      timer = setTimeout(end, Math.max(0, due + length / BYTES_PER_MS - performance.now()));
    }
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", end);
    end();
  }
}
