import { BLOCK_BYTES, digestOf, isRoot, leavesOf, rootOf, type FileId } from "../../protocol/files/cid";
import { bytesToHex } from "../../protocol/hex";
import { ServerError } from "../site/server";

/**
 * The timeout for downloading one block from a file server, in milliseconds. To allow for slow mobile connections, it
 * is extended by one millisecond for every `BYTES_PER_MS` bytes received.
 */
const [BLOCK_MS, BYTES_PER_MS] = [10_000, 20];
/** The size limit for an IPFS root block, in bytes. It is enough for the root of the largest allowed file. */
const ROOT_BYTES = 8_192;

export interface FileServers {
  /** The origins of the file servers, without a path, in the order in which they are tried. */
  readonly origins: readonly string[];
  readonly signal?: AbortSignal;
  readonly blockMs?: number;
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
    if (!isRaw || leaves.length !== Math.ceil(size / BLOCK_BYTES) || bytesToHex(rootOf(leaves)) !== bytesToHex(root))
      throw wrong;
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
    const response = await readAtMost(`${origin}/ipfs/${cid}?format=raw`, max, servers).catch(() => undefined);
    if (response === 410) code = "BLOCKED";
    if (!(response instanceof Uint8Array) || (await sha256(response)) !== digestOf(cid)) continue;
    origins.unshift(...origins.splice(at, 1));
    return response;
  }
  servers.signal?.throwIfAborted();
  throw new ServerError(code);
}

/**
 * Fetches a URL and returns a response body of at most `max` bytes. Returns the HTTP status instead if it is not 200,
 * or `undefined` if the body is longer.
 */
export async function readAtMost(
  url: string,
  max: number,
  { signal, blockMs = BLOCK_MS }: Omit<FileServers, "origins">,
): Promise<Uint8Array | number | undefined> {
  const ended = new AbortController();
  const end = (): void => ended.abort();
  const due = performance.now() + blockMs;
  let timer = setTimeout(end, blockMs);
  signal?.addEventListener("abort", end);
  try {
    // Do not follow redirects, because they would let the file server direct the request to any address.
    const { status, body } = await fetch(url, { signal: ended.signal, redirect: "error" });
    if (status !== 200 || body === null) return status;
    const [reader, bytes] = [body.getReader(), new Uint8Array(max)];
    for (let length = 0; ;) {
      const { done, value } = await reader.read();
      if (done) return bytes.subarray(0, length);
      if (length + value.length > max) return undefined;
      bytes.set(value, length);
      length += value.length;
      clearTimeout(timer);
      timer = setTimeout(end, due + length / BYTES_PER_MS - performance.now());
    }
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", end);
    end();
  }
}
