import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { text } from "node:stream/consumers";
import { WebSocket } from "ws";
import type { Server } from "../../sdk/site/server";

/** How a client reaches a site that runs behind its TLS proxy on this machine. */
export interface Route {
  readonly origin: string;
  /** The proxy's self-signed certificate, in PEM format. */
  readonly ca: string;
  /** The client's IP address, which can be anywhere in 127.0.0.0/8. */
  readonly address: string;
}

/**
 * How long a client keeps an idle connection. The proxy closes it after 30 seconds, and a request that is sent at that
 * moment fails. A browser would send it again, but Node.js does not.
 */
const IDLE_MS = 15_000;

/** Returns a separate client of a site, with its own connections and its own client token. */
export function siteClient({ origin, ca, address }: Route): Server {
  const connection = { ca, localAddress: address, family: 4 };
  const agent = new Agent({ ...connection, keepAlive: true, timeout: IDLE_MS });
  return {
    origin,
    connect: (url) => new WebSocket(url, connection),
    async fetcher(url, { method, headers, body, signal }) {
      const sent = request(url, { method, headers, signal, agent }).end(body);
      // An error after the response has begun also ends the response, and is reported there.
      const [response] = (await once(
        sent.on("error", () => undefined),
        "response",
      )) as [IncomingMessage];
      const status = response.statusCode ?? 0;
      const content = await text(response);
      return { ok: status >= 200 && status < 300, status, text: async () => content };
    },
  };
}
