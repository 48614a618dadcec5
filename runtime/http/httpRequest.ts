import * as http from "node:http";
import * as https from "node:https";
import { isIP } from "node:net";
import { Transform, pipeline, type Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { proxyFor, tunnelling, type Tunnelled } from "./outboundProxy";
import { PrivateIpError, isPublicIp, publicLookup } from "./publicIp";

/** An answer exceeds the caller's size limit. */
export class ResponseTooLargeError extends Error {
  constructor(maxBytes: number) {
    super(`the response is larger than ${maxBytes} bytes`);
    this.name = "ResponseTooLargeError";
  }
}

export interface HttpResponse {
  readonly status: number;
  /** Decompressed. Read it to its end, or destroy it. */
  readonly body: Readable;
}

/** Idle connections are closed before a server does so, which many do after five seconds. */
const CONNECTIONS = { keepAlive: true, timeout: 4_000 };
const clientsWith = (options: http.AgentOptions) => ({
  plain: { request: http.request, agent: tunnelling(new http.Agent(options)) },
  secure: { request: https.request, agent: tunnelling(new https.Agent(options)) },
});
const ANYWHERE = clientsWith(CONNECTIONS);
/** Has its own connections: one that is reused is not looked up again. */
const PUBLIC = clientsWith({ ...CONNECTIONS, lookup: publicLookup });
/** Hosts on this machine. Compression would only cost both ends time: BSC's node compresses each answer if asked. */
const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/;
/** Most bytes by which a compressed body may be longer than its content. */
const MAX_SURPLUS_BYTES = 4 * 1024 * 1024;
/**
 * Bytes that are decompressed at a time. Each piece waits for a turn of the event loop: in Node's pieces of 16 kB, a
 * busy thread would not read six blobs within a request's time limit.
 */
const PIECE_BYTES = 256 * 1024;
/** Most chunks in a piece: an endpoint may send each byte by itself. */
const PIECE_CHUNKS = 1_024;

/**
 * Sends a GET, or a POST of `json`. Credentials in the URL become basic authentication; redirects are not followed.
 * Other hosts than this machine are reached through the environment's proxy, if there is one (`proxyFor`).
 * `signal` also ends the reading of the body. Node's `fetch` takes several times the CPU, and a relayer polls all day.
 */
export function httpRequest(url: URL, signal: AbortSignal, json?: string): Promise<HttpResponse> {
  return send(ANYWHERE, url, signal, json);
}

/**
 * Like {@link httpRequest}, for a URL that a stranger has chosen: rejects with PrivateIpError unless it leads to the
 * public internet. A proxy resolves names by itself, and must refuse private ones.
 */
export async function publicRequest(url: URL, signal: AbortSignal): Promise<HttpResponse> {
  const host = url.hostname.replace(/^\[|\]$/g, "");
  if (isIP(host) !== 0 && !isPublicIp(host)) throw new PrivateIpError(host);
  return send(PUBLIC, url, signal);
}

function send({ plain, secure }: typeof ANYWHERE, url: URL, signal: AbortSignal, json?: string): Promise<HttpResponse> {
  const { request, agent } = url.protocol === "https:" ? secure : plain;
  const isLocal = LOOPBACK.test(url.hostname);
  // Some providers' firewalls refuse requests without a user agent. A site's services name themselves in it.
  const agentName = /^cos-gamenet-\w+$/.test(process.title) ? process.title : "cos-gamenet-relayer";
  const headers = { "user-agent": agentName, ...(!isLocal && { "accept-encoding": "gzip" }) };
  const post = json !== undefined && { method: "POST", headers: { ...headers, "content-type": "application/json" } };
  return new Promise((resolve, reject) => {
    const proxy = isLocal ? undefined : proxyFor(url, process.env);
    const route: Tunnelled = { tunnel: proxy && { proxy, signal } };
    const sent = request(url, { agent, signal, headers, ...route, ...post }, (response) => {
      const body = response.headers["content-encoding"] === "gzip" ? decompressed(response) : response;
      resolve({ status: response.statusCode ?? 0, body });
    });
    sent.on("error", reject);
    // An answer that switches protocols ends the request without an error.
    const closed = (): void => reject(new Error("the connection was closed without a response"));
    sent.once("close", closed).once("response", () => sent.off("close", closed));
    sent.end(json);
  });
}

/** Decompresses a body. Empty blocks without end would reach no reader's limit, so they have their own. */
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

/** Joins chunks to pieces of `PIECE_BYTES` or `PIECE_CHUNKS`, and a last one. */
function inPieces(): Transform {
  const held: Buffer[] = [];
  let size = 0;
  const piece = (): Buffer => {
    size = 0;
    return Buffer.concat(held.splice(0));
  };
  return new Transform({
    transform(chunk: Buffer, _encoding, done) {
      held.push(chunk);
      size += chunk.length;
      done(null, size < PIECE_BYTES && held.length < PIECE_CHUNKS ? undefined : piece());
    },
    flush: (done) => done(null, piece()),
  });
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
