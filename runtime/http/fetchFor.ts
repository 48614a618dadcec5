import { Readable } from "node:stream";
import type { Fetch } from "../../sdk/transport/fetch";
import { headersFor, type Client } from "./client";
import { readResponseText, requestOnce, siteRequest, type RequestParts, type SendRequest } from "./httpRequest";

export const REDIRECT_STATUSES: readonly number[] = [301, 302, 303, 307, 308];
const MAX_REDIRECTS = 20;
const STATUSES_WITHOUT_BODY: readonly number[] = [204, 205, 304];

/** Returns a fetcher for the SDK. It reads each body at once, so the connection is reused even if a caller ignores it. */
export const fetcherOf =
  (send: SendRequest, maxBytes = Infinity): Fetch =>
  async (url, init) => {
    const response = await send(new URL(url), init.signal, init);
    const text = await readResponseText(response, maxBytes);
    const { status } = response;
    return { ok: status >= 200 && status < 300, status, text: async () => text };
  };

/** Returns a `fetch` for code that needs a standard `Response`, whose body is a stream. It follows no redirects. */
export const streamingFetcherOf =
  (send: SendRequest) =>
  async (url: string, init: RequestParts & { readonly signal: AbortSignal }): Promise<Response> => {
    const { status, headers = {}, body } = await send(new URL(url), init.signal, init);
    // `Response` rejects such a status, which would leave the connection open.
    if (status < 200 || status > 599) {
      body.destroy();
      throw new Error(`the server answered with the invalid status ${status}`);
    }
    const head = { status, headers: headers as Record<string, string> };
    if (!STATUSES_WITHOUT_BODY.includes(status)) return new Response(Readable.toWeb(body) as ReadableStream, head);
    body.resume();
    return new Response(null, head);
  };

/** Calls another service of this site. */
export const serviceFetch: Fetch = fetcherOf(siteRequest);

/**
 * Returns a `fetch` that calls another service of this site on a client's behalf, so that the request counts against
 * the client's limits there. For another operator's server, pass `anonymousClient(client.ip)`, which has no token.
 */
export const fetchFor =
  (client: Client): Fetch =>
  (url, init) =>
    serviceFetch(url, { ...init, headers: Object.assign({}, init.headers, headersFor(client)) });

/** Calls a URL that the user of a command has given, and follows redirects as a browser does. */
export const commandFetch: Fetch = fetcherOf((url, signal, parts) => follow(url, signal, parts as RequestParts));

async function follow(url: URL, signal: AbortSignal, parts: RequestParts, left = MAX_REDIRECTS) {
  const response = await requestOnce(url, signal, parts);
  const location = response.headers?.location;
  if (location === undefined || !REDIRECT_STATUSES.includes(response.status)) return response;
  response.body.destroy();
  if (left === 0) throw new Error("the server redirects too often");
  const next = new URL(location, url);
  const headers = { ...parts.headers };
  if (next.origin !== url.origin) delete headers.authorization;
  const keepsMethod = response.status >= 307;
  return follow(next, signal, keepsMethod ? { ...parts, headers } : { headers }, left - 1);
}
