import { isIP } from "node:net";
import { Transform, pipeline, type Readable } from "node:stream";
import { StringDecoder } from "node:string_decoder";
import { createGunzip } from "node:zlib";
import { ConnectionPool, type HttpResponse } from "./outbound/connectionPool";
import { basicAuthorization, isLoopback } from "./outbound/outboundProxy";
import { PrivateIpError, isPrivateIp, isPublicIp, publicLookup } from "./publicIp";

export type { HttpResponse };

/** Thrown when a response exceeds the caller's size limit. */
export class ResponseTooLargeError extends Error {
  constructor(maxBytes: number) {
    super(`the response is larger than ${maxBytes} bytes`);
    this.name = "ResponseTooLargeError";
  }
}

/** PEM texts for an HTTPS request. Only requests with the same object share a connection. */
export interface TlsCredentials {
  /** The only certificates to trust, in place of the public authorities. */
  readonly ca?: string | undefined;
  /** A client certificate, whose private key is `key`. */
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

/** What a request has besides its URL. */
export interface RequestParts {
  /** The default is POST if there is a body, and GET otherwise. */
  readonly method?: string | undefined;
  /** Their names must be in lowercase in order to replace a default. */
  readonly headers?: Readonly<Record<string, string | number>> | undefined;
  readonly body?: Uint8Array | string | undefined;
}

/** The content of a POST request. */
export interface Upload extends RequestParts {
  readonly headers: Readonly<Record<string, string | number>>;
  readonly body: Buffer;
}

/** Sends a request, and resolves to its response with a decompressed body. A string is posted as JSON. */
export type SendRequest = (url: URL, signal: AbortSignal, parts?: RequestParts | string) => Promise<HttpResponse>;

const POLLING = { usesProxy: true, isLasting: true };
const ANYWHERE = new ConnectionPool(POLLING);
/** Public hosts need their own pool, because a reused connection skips the DNS lookup that enforces the restriction. */
const PUBLIC = new ConnectionPool({ ...POLLING, socket: { lookup: publicLookup } });
const WITH_TLS = new WeakMap<TlsCredentials, ConnectionPool>();
const PRIVATE = new ConnectionPool({ isLasting: true });
const ONCE = new ConnectionPool({ usesProxy: true });
const SITE = new ConnectionPool();
/** Maximum number of bytes by which a compressed body may exceed its decompressed content. */
const MAX_SURPLUS_BYTES = 4 * 1024 * 1024;
/**
 * Number of bytes decompressed at a time. Each chunk waits for a turn of the event loop. With Node's default of 16 kB,
 * a busy thread could not read six blobs within the request timeout.
 */
const PIECE_BYTES = 256 * 1024;
/**
 * Maximum number of network chunks that are buffered before decompression, because an endpoint could send every byte
 * separately.
 */
const PIECE_CHUNKS = 1_024;
/** Maximum time for which received bytes wait for more before they are decompressed. */
const PIECE_MS = 250;
const BYTE_ORDER_MARK = /^\uFEFF/;

/**
 * Sends a request to a host outside the site. This is used instead of `fetch`, which takes several times as much CPU.
 *
 * Credentials in the URL are sent as basic authentication, and redirects are not followed. Remote hosts are reached
 * through the proxy configured in the environment, if any (see `proxyFor`). Aborting `signal` also stops reading the
 * body. A request is repeated if the server closes a connection that has long been idle, so it must be safe to repeat.
 */
export function httpRequest(
  url: URL,
  signal: AbortSignal,
  parts?: RequestParts | string,
  tls?: TlsCredentials,
): Promise<HttpResponse> {
  const pool = tls && WITH_TLS.getOrInsertComputed(tls, () => new ConnectionPool({ ...POLLING, socket: tls }));
  return send(pool ?? ANYWHERE, url, signal, parts);
}

/** Like {@link serverRequest}, but repeats no request other than a GET. */
export const requestOnce: SendRequest = (url, signal, parts) =>
  send(isPrivateIp(hostOf(url)) ? SITE : ONCE, url, signal, parts);

/**
 * Like {@link requestOnce}, but for a service or a machine of this site, which is never reached through a proxy. It uses
 * no compression, because many callers read a response without a size limit, even from another operator's sequencer.
 */
export const siteRequest: SendRequest = (url, signal, parts) => send(SITE, url, signal, parts, { usesGzip: false });

/**
 * Like {@link httpRequest}, but for a configured server that belongs either to this site or to another operator. A
 * private IP address counts as a machine of this site.
 */
export const serverRequest: SendRequest = (url, signal, parts) =>
  send(isPrivateIp(hostOf(url)) ? PRIVATE : ANYWHERE, url, signal, parts);

/**
 * Like {@link httpRequest}, but for an untrusted URL. Rejects with `PrivateIpError` unless the URL leads to the public
 * internet. An outbound proxy resolves host names itself, so the proxy must block private addresses.
 */
export async function publicRequest(url: URL, signal: AbortSignal, upload?: Upload | string): Promise<HttpResponse> {
  const host = hostOf(url);
  if (isIP(host) !== 0 && !isPublicIp(host)) throw new PrivateIpError(host);
  return send(PUBLIC, url, signal, upload);
}

const hostOf = ({ hostname }: URL): string => hostname.replace(/^\[|\]$/g, "");

async function send(
  pool: ConnectionPool,
  url: URL,
  signal: AbortSignal,
  given: RequestParts | string = {},
  { usesGzip = true } = {},
): Promise<HttpResponse> {
  const parts = typeof given === "string" ? { headers: { "content-type": "application/json" }, body: given } : given;
  const { body, method = body === undefined ? "GET" : "POST" }: RequestParts = parts;
  const headers = {
    // Some providers' firewalls reject requests without a user agent. A site's services use their process title.
    "user-agent": /^cos-gamenet-\w+$/.test(process.title) ? process.title : "cos-gamenet-relayer",
    // Compression would only cost time on this machine, as a BSC node compresses every response when asked to.
    "accept-encoding": usesGzip && !isLoopback(url.hostname) ? "gzip" : undefined,
    authorization: basicAuthorization(url),
    ...parts.headers,
  };
  const path = url.pathname + url.search;
  const response = await pool.send(url, { method, path, headers, body: body ?? null, signal });
  if (!usesGzip || response.headers["content-encoding"] !== "gzip") return response;
  return { ...response, body: decompressed(response.body) };
}

/**
 * Decompresses a gzip body. An endless stream of empty blocks would never reach the reader's size limit, so input that
 * produces no output has its own limit, which undici's decompression lacks.
 */
function decompressed(body: Readable): Readable {
  let surplus = 0;
  const counting = (sign: 1 | -1): Transform =>
    new Transform({
      transform(chunk: Buffer, _encoding, done) {
        surplus += sign * chunk.length;
        done(surplus > MAX_SURPLUS_BYTES ? new ResponseTooLargeError(MAX_SURPLUS_BYTES) : null, chunk);
      },
    });
  const gunzip = createGunzip({ chunkSize: PIECE_BYTES });
  // The reader of the body gets the pipeline's error.
  return pipeline(body, inPieces(), counting(1), gunzip, counting(-1), () => undefined);
}

/**
 * Merges small chunks until `PIECE_BYTES` bytes or `PIECE_CHUNKS` chunks have accumulated, the first of them has waited
 * for `PIECE_MS`, or the stream ends.
 */
function inPieces(): Transform {
  const held: Buffer[] = [];
  let size = 0;
  let timer: NodeJS.Timeout | undefined;
  const piece = (): Buffer => {
    clearTimeout(timer);
    size = 0;
    return Buffer.concat(held.splice(0));
  };
  const release = (): void => {
    // A piece that is pushed outside `transform` escapes backpressure, so it waits until the previous one was read.
    if (stream.readableLength === 0) stream.push(piece());
    else timer?.refresh();
  };
  const stream = new Transform({
    transform(chunk: Buffer, _encoding, done) {
      if (held.length === 0) timer = setTimeout(release, PIECE_MS).unref();
      held.push(chunk);
      size += chunk.length;
      done(null, size < PIECE_BYTES && held.length < PIECE_CHUNKS ? undefined : piece());
    },
    flush: (done) => done(null, piece()),
  });
  return stream.once("close", () => clearTimeout(timer));
}

/** Reads an HTTP body; throws ResponseTooLargeError and stops reading beyond `maxBytes`. */
export async function readResponseText({ body }: HttpResponse, maxBytes: number): Promise<string> {
  const decoder = new StringDecoder();
  let text = "";
  let size = 0;
  for await (const chunk of body as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > maxBytes) throw new ResponseTooLargeError(maxBytes);
    text += decoder.write(chunk);
  }
  return (text + decoder.end()).replace(BYTE_ORDER_MARK, "");
}
