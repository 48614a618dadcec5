import * as http from "node:http";
import * as https from "node:https";
import { isIP, type Socket } from "node:net";
import { Transform, pipeline, type Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { discardConnection, limitConnectionReuse } from "../../sdk/transport/connectionReuse";
import { proxyFor, tunnelling, type Tunnelled } from "./outboundProxy";
import { PrivateIpError, isPublicIp, publicLookup } from "./publicIp";

/** Thrown when a response exceeds the caller's size limit. */
export class ResponseTooLargeError extends Error {
  constructor(maxBytes: number) {
    super(`the response is larger than ${maxBytes} bytes`);
    this.name = "ResponseTooLargeError";
  }
}

export interface HttpResponse {
  readonly status: number;
  readonly headers?: http.IncomingHttpHeaders;
  /** The decompressed response body. The caller must either read it to the end or destroy it. */
  readonly body: Readable;
  /** Ends the reuse of the connection. Call it if the body shows an outage that the status does not. */
  readonly discardConnection?: () => void;
}

/** PEM texts for an HTTPS request. Requests with different credentials never share a connection. */
export interface TlsCredentials {
  /** The only certificates to trust, in place of the public authorities. */
  readonly ca?: string | undefined;
  /** A client certificate, whose private key is `key`. */
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

/** The content of a POST request. */
export interface Upload {
  readonly headers: Readonly<Record<string, string | number>>;
  readonly body: Buffer;
}

/**
 * An idle connection outlasts the pauses between a quiet relayer's polls, which would otherwise each need a TLS
 * handshake. Node.js closes it sooner if the server announces a shorter timeout.
 */
const CONNECTIONS = { keepAlive: true, timeout: 26_000 };
/** Idle time from which a server may be closing a connection. Many do so after five seconds, without announcing it. */
const STALE_MS = 4_000;
/** The monotonic time at which each connection last became idle. */
const freedAt = new WeakMap<Socket, number>();

function pooling(agent: http.Agent): http.Agent {
  return tunnelling(agent).on("free", (socket: Socket) => freedAt.set(socket, performance.now()));
}

const clientsWith = (options: http.AgentOptions) => ({
  plain: { request: http.request, agent: pooling(new http.Agent(options)) },
  secure: { request: https.request, agent: pooling(new https.Agent(options)) },
});
const ANYWHERE = clientsWith(CONNECTIONS);
/**
 * Clients that only connect to public IP addresses. They need their own connection pool, because a reused connection
 * skips the DNS lookup that enforces this.
 */
const PUBLIC = clientsWith({ ...CONNECTIONS, lookup: publicLookup });
/** True if a URL's host name refers to this machine. */
export const isLoopback = (hostname: string): boolean => /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);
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

/**
 * Sends a GET request, or a POST request if `upload` is given. A string is sent as JSON. This is used instead of Node's `fetch`, which takes
 * several times as much CPU, because a relayer polls continuously.
 *
 * Credentials in the URL are sent as basic authentication, and redirects are not followed. Remote hosts are reached
 * through the proxy configured in the environment, if any (see `proxyFor`). Aborting `signal` also stops reading the
 * body. A request is repeated if the server closes a connection that has long been idle, so it must be safe to repeat.
 */
export function httpRequest(
  url: URL,
  signal: AbortSignal,
  upload?: Upload | string,
  tls?: TlsCredentials,
): Promise<HttpResponse> {
  return send(ANYWHERE, url, signal, upload, tls);
}

/**
 * Like {@link httpRequest}, but for an untrusted URL. Rejects with `PrivateIpError` unless the URL leads to the public
 * internet. An outbound proxy resolves host names itself, so the proxy must block private addresses.
 */
export async function publicRequest(url: URL, signal: AbortSignal, upload?: Upload | string): Promise<HttpResponse> {
  const host = url.hostname.replace(/^\[|\]$/g, "");
  if (isIP(host) !== 0 && !isPublicIp(host)) throw new PrivateIpError(host);
  return send(PUBLIC, url, signal, upload);
}

function send(
  clients: typeof ANYWHERE,
  url: URL,
  signal: AbortSignal,
  given?: Upload | string,
  tls?: TlsCredentials,
): Promise<HttpResponse> {
  limitConnectionReuse();
  const upload = typeof given === "string" ? { headers: { "content-type": "application/json" }, body: given } : given;
  const { request, agent } = url.protocol === "https:" ? clients.secure : clients.plain;
  // Compression would only cost time on this machine, as a BSC node compresses every response when asked to.
  const isLocal = isLoopback(url.hostname);
  // Some providers' firewalls reject requests without a user agent. A site's services use their process title.
  const agentName = /^cos-gamenet-\w+$/.test(process.title) ? process.title : "cos-gamenet-relayer";
  const headers = { "user-agent": agentName, ...(!isLocal && { "accept-encoding": "gzip" }) };
  const post = upload && { method: "POST", headers: { ...headers, ...upload.headers } };
  const startedAt = performance.now();
  return new Promise((resolve, reject) => {
    let hasResponse = false;
    const proxy = isLocal ? undefined : proxyFor(url, process.env);
    const route: Tunnelled = { tunnel: proxy && { proxy, signal } };
    const sent = request(url, { agent, signal, headers, ...tls, ...route, ...post }, (response) => {
      hasResponse = true;
      const body = response.headers["content-encoding"] === "gzip" ? decompressed(response) : response;
      const { socket, statusCode = 0 } = response;
      resolve({
        status: statusCode,
        headers: response.headers,
        body,
        discardConnection: () => discardConnection(agent, socket),
      });
    });
    sent.on("error", (error: NodeJS.ErrnoException) => {
      const isClosed = !hasResponse && (error.code === "ECONNRESET" || error.code === "EPIPE");
      const idleSince = sent.socket === null ? undefined : freedAt.get(sent.socket);
      const wasStale = idleSince !== undefined && startedAt - idleSince >= STALE_MS;
      if (isClosed && wasStale) resolve(send(clients, url, signal, given, tls));
      else reject(error);
    });
    // A response that switches protocols closes the request without an error.
    const closed = (): void => reject(new Error("the connection was closed without a response"));
    sent.once("close", closed).once("response", () => sent.off("close", closed));
    sent.end(upload?.body);
  });
}

/**
 * Decompresses a gzip body. An endless stream of empty blocks would never reach the reader's size limit, so input that
 * produces no output has its own limit.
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
  const decoder = new TextDecoder();
  let text = "";
  let size = 0;
  for await (const chunk of body as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > maxBytes) throw new ResponseTooLargeError(maxBytes);
    text += decoder.decode(chunk, { stream: true });
  }
  return text + decoder.decode();
}
