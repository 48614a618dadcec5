import { queryOf, uploadMs, type NamedBy } from "../../protocol/api/fileServerApi";
import { fileIdOf } from "../../protocol/files/blocks";
import { pause } from "../chain/pause";
import { ServerError } from "../site/server";

/** Failures that pass: the host's endpoint may lack the newest block, and its index the newest drop. */
const PASSING = [
  "NOT_NAMED",
  "OVER_PLEDGE",
  "RPC_UNAVAILABLE",
  "STORE_UNAVAILABLE",
  "FILES_UNAVAILABLE",
  "BUSY",
  "RATE_LIMITED",
];
const PAUSES_MS = [500, 1_000, 2_000, 4_000, 8_000];
/** Characters of a refusal that are read. */
const REJECTION_LENGTH = 1_024;

export interface UploadOptions {
  readonly signal?: AbortSignal;
  /** Pauses before each further attempt at a file; default: five, of 15 seconds together. */
  readonly pausesMs?: readonly number[];
}

/**
 * Uploads files to a host in their order, after the transaction that names the first one was mined: a scene before its
 * models, metadata before model and picture. Throws ServerError, with the host's words as its cause: `NOT_NAMED`,
 * `OVER_PLEDGE`, `WRONG_BYTES`, `BLOCKED`, `FULL`, `BUSY`, `RATE_LIMITED`, or a code that ends in `_SILENT`.
 */
export async function uploadFiles(
  origin: string,
  files: readonly Uint8Array[],
  namedBy: NamedBy,
  { signal = new AbortController().signal, pausesMs = PAUSES_MS }: UploadOptions = {},
): Promise<void> {
  for (const [cid, file] of new Map(files.map((each) => [fileIdOf(each).cid, each]))) {
    for (let attempt = 0; ; attempt++) {
      signal.throwIfAborted();
      const failure = await put(`${origin}/files/${cid}?${queryOf(namedBy)}`, file, signal);
      if (failure === undefined) break;
      const wait = pausesMs[attempt];
      if (wait === undefined || !PASSING.includes(failure.code)) throw failure;
      await pause(wait, signal);
    }
  }
}

async function put(url: string, file: Uint8Array, signal: AbortSignal): Promise<ServerError | undefined> {
  const ended = new AbortController();
  const end = (): void => ended.abort();
  const timer = setTimeout(end, uploadMs(file.length));
  signal.addEventListener("abort", end);
  try {
    const body = file as Uint8Array<ArrayBuffer>;
    const response = await fetch(url, { method: "PUT", body, signal: ended.signal, redirect: "error" });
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

/** Reads the start of an answer, which may be endless. */
async function startOf({ body }: Response): Promise<string> {
  let text = "";
  for (const reader = body?.getReader(); reader !== undefined && text.length < REJECTION_LENGTH;) {
    const { done, value } = await reader.read();
    if (done) break;
    text += new TextDecoder().decode(value);
  }
  return text;
}
