import { headersFor, type Client } from "./client";

/**
 * Returns a `fetch` that calls another service of this site on a client's behalf, so that the request counts against
 * the client's limits there. For another operator's server, pass `anonymousClient(client.ip)`, which has no token.
 */
export const fetchFor =
  (client: Client) =>
  (url: string, init: Omit<RequestInit, "headers"> & { readonly headers: Record<string, string> }): Promise<Response> =>
    fetch(url, { ...init, headers: { ...init.headers, ...headersFor(client) } });
