import { Agent, request } from "node:http";
import { text } from "node:stream/consumers";
import { WebSocket } from "ws";
import type { LocalSite } from "../../../devnet/site/localSite";
import type { Server } from "../../../sdk/site/server";

const PLAYERS_PER_IP = 10;
/** Idle connections are closed before the servers close them. */
const AGENT = new Agent({ keepAlive: true, timeout: 4_000 });

/** The HTTP requests, WebSocket handshakes and WebSocket frames of some clients. Frames count in both directions. */
export interface Traffic {
  requests: number;
  handshakes: number;
  frames: number;
}

export const noTraffic = (): Traffic => ({ requests: 0, handshakes: 0, frames: 0 });

/**
 * Returns one client's connection to a site, which routes requests as the reverse proxy does. Every ten clients share a
 * loopback IP address, which Linux supports.
 * @param traffic Counts the client's messages.
 * @param token The client token. By default, the client buys one when the site asks for it.
 */
export function clientOf(
  site: Pick<LocalSite, "url" | "sequencer">,
  number: number,
  traffic: Traffic,
  token?: string,
): Server {
  const address = 1 + Math.floor(number / PLAYERS_PER_IP);
  const localAddress = `127.1.${address >> 8}.${address & 255}`;
  const { host } = new URL(site.sequencer);
  const routed = (url: string): string => url.replace(/(?<=\/\/)[^/]+(?=\/rollup)/, host);
  const fetcher: Server["fetcher"] = (url, { body, ...init }) =>
    new Promise((resolve, reject) => {
      traffic.requests += 1;
      const sent = request(routed(url), { ...init, agent: AGENT, localAddress }, (response) => {
        const status = response.statusCode ?? 0;
        resolve({ ok: status === 200, status, text: () => text(response) });
      });
      sent.on("error", reject).end(body);
    });
  const connect = (url: string): WebSocket => {
    traffic.handshakes += 1;
    const socket = new WebSocket(routed(url), { localAddress });
    const send = socket.send.bind(socket);
    socket.send = (data: string): void => {
      traffic.frames += 1;
      send(data);
    };
    return socket.on("message", () => {
      traffic.frames += 1;
    });
  };
  const tokenStore = { get: async () => token, put: async () => undefined };
  return { origin: site.url, fetcher, connect, tokenStore };
}
