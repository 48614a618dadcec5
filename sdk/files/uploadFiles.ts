import { queryOf, uploadMs, type NamedBy } from "../../protocol/api/fileServerApi";
import { fileIdOf } from "../../protocol/files/blocks";
import { backoffMs } from "../backoff";
import { withToken } from "../site/clientToken";
import { ServerError, type Server } from "../site/server";
import { sleep } from "../sleep";
import type { FileFetch } from "./fetchFile";

/**
 * The error codes that can be temporary, so the upload is retried. `NOT_NAMED` and `OVER_PLEDGE` are included because
 * the file server's RPC endpoint may not have the latest block yet, and its indexer may not have seen the latest unpin.
 */
const PASSING = [
  "NOT_NAMED",
  "OVER_PLEDGE",
  "RPC_UNAVAILABLE",
  "STORE_UNAVAILABLE",
  "FILES_UNAVAILABLE",
  "BUSY",
  "RATE_LIMITED",
];
const defaultPauses = (): readonly number[] =>
  Array.from({ length: 5 }, (_, retries) => backoffMs(retries, { firstMs: 500, maxMs: 8_000 }));
/** The number of characters of a response body after which reading stops. */
const REJECTION_LENGTH = 1_024;

export interface UploadOptions {
  readonly signal?: AbortSignal;
  /**
   * The delay before each retry of a file, in milliseconds. The default is five retries with about 15 seconds of delay
   * in total.
   */
  readonly pausesMs?: readonly number[];
  /** The connection to the site whose client token to use. By default, it is the one that uses the global `fetch`. */
  readonly server?: Partial<Server>;
  /** The function that sends the files. The default is the global `fetch`. */
  readonly fetcher?: FileFetch;
}

/**
 * Uploads files to a file server in the given order. Call it after the transaction that references the first file has
 * been mined. A file must come before the files that it references, so pass a scene before its models, and metadata
 * before its model and picture.
 * @throws `ServerError` with the code `NOT_NAMED`, `OVER_PLEDGE`, `WRONG_BYTES`, `BLOCKED`, `FULL`, `BUSY` or
 * `RATE_LIMITED`, or a code that ends in `_UNAVAILABLE`. Its `cause` is the file server's message.
 */
export async function uploadFiles(
  origin: string,
  files: readonly Uint8Array[],
  namedBy: NamedBy,
  { signal = new AbortController().signal, pausesMs = defaultPauses(), server, fetcher = fetch }: UploadOptions = {},
): Promise<void> {
  for (const [cid, file] of new Map(files.map((each) => [fileIdOf(each).cid, each]))) {
    for (let attempt = 0; ; attempt++) {
      signal.throwIfAborted();
      const failure = await withToken(
        { fetcher: fetch, ...server, origin },
        (headers) => put(fetcher, `${origin}/files/${cid}?${queryOf(namedBy)}`, headers, file, signal),
        (error) => error?.code,
      );
      if (failure === undefined) break;
      const wait = pausesMs[attempt];
      if (wait === undefined || !PASSING.includes(failure.code)) throw failure;
      await sleep(wait, signal);
    }
  }
}

async function put(
  fetcher: FileFetch,
  url: string,
  headers: Record<string, string>,
  file: Uint8Array,
  signal: AbortSignal,
): Promise<ServerError | undefined> {
  const ended = new AbortController();
  const end = (): void => ended.abort();
  const timer = setTimeout(end, uploadMs(file.length));
  signal.addEventListener("abort", end);
  try {
    const body = file as Uint8Array<ArrayBuffer>;
    const response = await fetcher(url, { method: "PUT", headers, body, signal: ended.signal, redirect: "error" });
    const text = await startOf(response);
    if (response.status === 200) return undefined;
    const { error, message } = JSON.parse(text) as { readonly error?: unknown; readonly message?: unknown };
    return new ServerError(typeof error === "string" ? error : "FILES_UNAVAILABLE", { cause: message });
  } catch (cause) {
    return new ServerError("FILES_UNAVAILABLE", { cause });
  } finally {
    clearTimeout(timer);
    signal.removeEventListener("abort", end);
    end();
  }
}

/** Reads only the beginning of a response body, because an untrusted server could send an endless one. */
async function startOf({ body }: Response): Promise<string> {
  let text = "";
  for (const reader = body?.getReader(); reader !== undefined && text.length < REJECTION_LENGTH;) {
    const { done, value } = await reader.read();
    if (done) break;
    text += new TextDecoder().decode(value);
  }
  return text;
}
