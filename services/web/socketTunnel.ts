import { request } from "node:http";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { FastifyInstance } from "fastify";
import { headersFor } from "../../runtime/http/client";
import { onUpgrade, rejectUpgrade } from "../../runtime/http/socketServer";

const HANDSHAKE_MS = 5_000;
const PASSED = ["host", "sec-websocket-key", "sec-websocket-version"];

/**
 * Proxies WebSocket connections on `path` to one of the site's services, together with the query and the client's IP
 * address and token. The service applies the rate limits. The handshake response is rebuilt here. After it, bytes are
 * copied unchanged, which is safe because no browser interprets them as a page.
 */
export function addSocketTunnel(app: FastifyInstance, path: string, service: string, proxies: readonly string[]): void {
  const open = new Set<Duplex>();
  onUpgrade(app.server, path, proxies, (asked, socket, head, client) => {
    const headers = {
      ...Object.fromEntries(Object.entries(asked.headers).filter(([name]) => PASSED.includes(name))),
      connection: "upgrade",
      upgrade: "websocket",
      ...headersFor(client),
    };
    const end = (): void => void socket.destroy();
    const reject = (): void => rejectUpgrade(socket, 502);
    // The query is encoded again, because `request` throws for some characters.
    const query = new URLSearchParams(asked.url?.slice(path.length));
    const sent = request(
      service,
      { path: query.size === 0 ? path : `${path}?${query}`, headers, agent: false, timeout: HANDSHAKE_MS },
      reject,
    );
    sent.on("error", reject).on("timeout", reject).end();
    open.add(
      socket.on("error", end).once("close", () => {
        open.delete(socket);
        sent.destroy();
      }),
    );
    sent.on("upgrade", (response, upstream: Socket, first) => {
      const accept = `${response.headers["sec-websocket-accept"]}`;
      upstream.on("error", end).on("close", end).setTimeout(0).setNoDelay();
      socket.once("close", () => upstream.destroy());
      if (socket.destroyed || !/^[\w+/]{27}=$/.test(accept)) return void upstream.destroy();
      const lines = ["connection: upgrade", "upgrade: websocket", `sec-websocket-accept: ${accept}`];
      socket.write(`HTTP/1.1 101 Switching Protocols\r\n${lines.join("\r\n")}\r\n\r\n`);
      socket.write(first);
      upstream.write(head);
      socket.pipe(upstream).pipe(socket);
    });
  });
  app.addHook("preClose", async () => open.forEach((socket) => socket.destroy()));
}
