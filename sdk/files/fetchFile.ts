import { BLOCK_BYTES, digestOf, isRoot, leavesOf, rootOf, type FileId } from "../../protocol/files/cid";
import { bytesToHex } from "../../protocol/hex";
import { ServerError } from "../site/server";

/** Time that a host has for one block; it gains a millisecond for each so many bytes that arrive, since a phone may be slow. */
const [BLOCK_MS, BYTES_PER_MS] = [10_000, 20];
/** Enough for the root of the largest file. */
const ROOT_BYTES = 8_192;

export interface FileServers {
  /** Origins without a path, in the order in which they are asked. */
  readonly origins: readonly string[];
  readonly signal?: AbortSignal;
  readonly blockMs?: number;
}

/**
 * Downloads a file from trustless gateways, and checks each block. Throws ServerError: `BLOCKED` if a host says so and
 * none gives it, `FILE_MISSING` if none gives it, `WRONG_SIZE` if it has another size or layout. A block that is longer than its size
 * is not read to its end, so it counts as missing.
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

/** Downloads a file of one block whose size nothing names, such as an item's metadata. Throws as `fetchFile`. */
export const fetchBlock = (servers: FileServers, cid: string, maxBytes: number): Promise<Uint8Array> =>
  fromAny([...servers.origins], servers, cid, maxBytes);

const sha256 = async (bytes: Uint8Array): Promise<string> =>
  bytesToHex(new Uint8Array(await crypto.subtle.digest("SHA-256", bytes as Uint8Array<ArrayBuffer>)));

/** Moves the host that answers to the front of `origins`, so that a silent one costs its time once for a file. */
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

/** Reads an answer of at most `max` bytes. Returns its status if that is not 200; undefined if it is longer. */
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
    // A redirect would lead to an address that the host chooses.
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
