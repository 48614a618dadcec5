import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";

/** Longer than any pause between two polls, so that no client pays for a new connection. */
const KEEP_ALIVE_MS = 120_000;

export interface Reply {
  readonly status: number;
  readonly body: string;
}

export interface LoopbackServer {
  readonly url: string;
  stop(): void;
}

/** Starts an HTTP server on a free loopback port. If `respond` throws, the server breaks the connection. */
export async function serveOnLoopback(respond: (request: IncomingMessage) => Promise<Reply>): Promise<LoopbackServer> {
  const server = createServer({ keepAliveTimeout: KEEP_ALIVE_MS }, (request, response) => {
    respond(request).then(
      ({ status, body }) => response.writeHead(status, { "content-type": "application/json" }).end(body),
      () => response.destroy(),
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}`, stop: () => server.close().closeAllConnections() };
}
