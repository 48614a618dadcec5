import type { IncomingMessage, Server } from "node:http";
import type { FastifyRequest } from "fastify";
import { CLIENT_SUBJECT, TOKEN_COOKIE, TOKEN_PARAMETER } from "../../protocol/api/tokens";
import { clientIp } from "./clientIp";
import type { Tokens } from "./tokens";

/** The sender of a request, as far as rate limits are concerned. It is plain data, so it can be sent to a thread. */
export interface Client {
  /** The key of the client's own limits: the subject of its client token, or `address` if it has none. */
  readonly id: string;
  /** The key of the wider limits that all clients at one IP address share (see `clientIp`). */
  readonly address: string;
  /** The IP address, as reported by the trusted proxies. */
  readonly ip: string;
  /** The verified client token, if there is one. Never log it, and never send it to another operator's server. */
  readonly token?: string;
}

type RequestHead = Pick<IncomingMessage, "headers" | "url">;

const BEARER = /^bearer +(\S+)$/i;
const PARAMETER = new RegExp(`[?&]${TOKEN_PARAMETER}=([^&]*)`);
const COOKIE = new RegExp(`(?:^|; *)${TOKEN_COOKIE}=([^;]*)`);

const acceptedTokens = new WeakMap<Server, Tokens>();
const identified = new WeakMap<RequestHead, Client>();

/** Makes a server recognize a site's tokens. A server without them treats every client as anonymous. */
export function acceptTokens(server: Server, tokens: Tokens | undefined): void {
  if (tokens !== undefined) acceptedTokens.set(server, tokens);
}

/**
 * Returns true if a browser sent a request on behalf of another origin. `SameSite` cookies do not rule this out,
 * because subdomains and other ports belong to the same site. Not every browser sends `Sec-Fetch-Site` when it opens a
 * WebSocket.
 */
export function isCrossOrigin({ origin, host, "sec-fetch-site": site }: RequestHead["headers"]): boolean {
  if (site !== undefined) return site !== "same-origin" && site !== "none";
  return origin !== undefined && origin.replace(/^https?:\/\//, "") !== host;
}

/**
 * Returns the token of a request and its subject, or undefined unless the token is valid. Like the reverse proxy, this
 * considers only the first of the bearer token, the query parameter and the cookie that is present. The cookie is
 * ignored if another origin made the request.
 */
export function verifiedToken(
  server: Server,
  { headers, url = "" }: RequestHead,
): { readonly token: string; readonly subject: string } | undefined {
  const cookies = isCrossOrigin(headers) ? "" : (headers.cookie ?? "");
  const [, token] = BEARER.exec(headers.authorization ?? "") ?? PARAMETER.exec(url) ?? COOKIE.exec(cookies) ?? [];
  if (token === undefined) return undefined;
  const subject = acceptedTokens.get(server)?.subjectOf(token);
  return subject === undefined ? undefined : { token, subject };
}

/** Returns a client without a token. */
export function anonymousClient(ip: string): Client {
  const address = clientIp(ip);
  return { id: address, address, ip };
}

/**
 * Identifies the sender of a request that `server` received from `ip`. A seat token counts as no token here, because
 * seats at free tables cost nothing, and only the sequencer has limits that are made for them.
 * @param ip Node no longer knows the address of a connection that has been reset. All such requests share one client.
 */
export function identifyClient(server: Server, request: RequestHead, ip = "0.0.0.0"): Client {
  const verified = verifiedToken(server, request);
  const anonymous = anonymousClient(ip);
  if (verified?.subject.startsWith(CLIENT_SUBJECT) !== true) return anonymous;
  return { id: verified.subject, address: anonymous.address, ip, token: verified.token };
}

/** Returns the sender of a request. Every limit on what the public can do is keyed by this function's result. */
export function clientOf({ server, raw, ip }: FastifyRequest): Client {
  const client = identified.get(raw) ?? identifyClient(server.server, raw, ip);
  identified.set(raw, client);
  return client;
}

/** Returns the headers with which another service of this site attributes a request to the same client. */
export const headersFor = ({ ip, token }: Client): Record<string, string> => ({
  "x-forwarded-for": ip,
  ...(token !== undefined && { authorization: `Bearer ${token}` }),
});
