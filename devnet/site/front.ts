import { once } from "node:events";
import { Agent, createServer, request, type IncomingMessage, type ServerResponse } from "node:http";
import { connect } from "node:net";
import { pipeline, type Duplex } from "node:stream";
import { parseEther } from "ethers";
import type { Network, ReadyNetwork } from "../../protocol/api/siteNetwork";
import { TOKENS_PATH } from "../../protocol/api/tokens";
import { NOSTR_PATH } from "../../protocol/nostr/nostr";
import { webAppForLocalhost } from "../../tools/build/targets.cjs";
import { LOCAL } from "../differences";
import { freePort } from "../nodes/nodes";
import { rejectWebsites } from "../rejectWebsites.cjs";
import type { Controls } from "./controlRoutes";
import { frontRoutes } from "./frontRoutes";

/** The web app's default port. If it is in use, another port is chosen. */
const PORT = 7_480;
/** Fastify's default, which the web server has. With less, a busy client could send on a connection that is closing. */
const KEEP_ALIVE_MS = 72_000;
/**
 * The paths that the downloaded world viewer needs for chat. A page that is opened from disk has the origin `null`, so
 * the server cannot tell it from a website's sandboxed frame.
 */
const VIEWER_PATHS = [TOKENS_PATH, NOSTR_PATH];
export const NAME = "local network";

/** The URLs of a site's web server, sequencer and referee. */
interface Upstreams {
  readonly url: string;
  readonly sequencer: string;
  readonly live: string;
}

const STEPS = ["the contracts", "the game server"] as const;

/**
 * The HTTP entry point of a local network, which stands in for a public site's reverse proxy. Until the site is
 * running, it serves the web app itself and reports the startup progress. It also serves the faucet and the clock under
 * `/local`.
 */
export interface Front {
  /** The URL, such as `http://localhost:7480`. It uses `localhost` because passkeys do not work at 127.0.0.1. */
  readonly url: string;
  /** The origin of user content. It is the same port at 127.0.0.1, which browsers treat as another site. */
  readonly filesOrigin: string;
  /** The Unix time, in milliseconds, of the server's first response. It rejects if the web app cannot be built. */
  readonly respondedAt: Promise<number>;
  /** Reports to the web app that a startup step has finished. */
  done(step: (typeof STEPS)[number]): void;
  /**
   * Starts forwarding `/rollup` to the site's sequencer, the WebSockets of `/live` to its referee, and all other requests
   * to its web server.
   */
  open(site: Upstreams, controls?: Controls): Promise<void>;
  /** Reports to the web app that the chains' clocks were moved forward by `seconds`. */
  moved(seconds: number): void;
  stop(): Promise<void>;
}

/**
 * Starts the local proxy. If the web app is stale, requests wait until it has been rebuilt.
 * @param port The preferred port, or 0 for any free port.
 * @param name The site's name, which the web app shows while the site is starting.
 */
export async function startFront(port = PORT, name = NAME): Promise<Front> {
  const chosen = await freePort(port);
  const steps = STEPS.map((name) => ({ name, done: false }));
  let network: Network = { state: "starting", name, stake: `${parseEther(`${LOCAL.stake}`)}`, steps };
  let opened: { readonly site: Upstreams; readonly controls: Controls | undefined } | undefined;
  const origin = `http://localhost:${chosen}`;
  const filesOrigin = `http://127.0.0.1:${chosen}`;
  const own = webAppForLocalhost().then((appDirectory) =>
    frontRoutes({ origin, filesOrigin, appDirectory, network: () => network }, () => opened?.controls),
  );
  own.catch(() => undefined);
  // This timeout is shorter than the web server's keep-alive timeout.
  const agent = new Agent({ keepAlive: true, timeout: 4_000 });
  const server = createServer((asked, response) => {
    if (opened !== undefined && !/^\/(local\/|network$)/.test(asked.url ?? "")) {
      return pass(asked, response, upstreamOf(asked, opened.site), agent);
    }
    own.then((app) => app.routing(asked, response)).catch(() => response.writeHead(503).end());
  });
  rejectWebsites(server, VIEWER_PATHS);
  server.keepAliveTimeout = KEEP_ALIVE_MS;
  const tunnels = new Set<Duplex>();
  server.on("upgrade", (asked, socket) => {
    if (opened === undefined) return socket.destroy();
    tunnels.add(socket.once("close", () => tunnels.delete(socket)));
    return tunnel(asked, socket, upstreamOf(asked, opened.site));
  });
  await once(server.listen(chosen, "127.0.0.1"), "listening");
  const respondedAt = own.then(async () => {
    await (await fetch(origin)).text();
    return Date.now();
  });
  // Whoever starts the site reports a failed build.
  respondedAt.catch(() => undefined);
  return {
    url: origin,
    filesOrigin,
    respondedAt,
    done: (name) =>
      steps.forEach((step) => {
        step.done ||= step.name === name;
      }),
    async open(site, controls) {
      network = (await (await fetch(`${site.url}/network`)).json()) as ReadyNetwork;
      opened = { site, controls };
    },
    moved(seconds) {
      if (network.state === "ready") network = { ...network, secondsAhead: (network.secondsAhead ?? 0) + seconds };
    },
    async stop() {
      server.close().closeAllConnections();
      for (const socket of tunnels) socket.destroy();
      agent.destroy();
      await (await own.catch(() => undefined))?.close();
    },
  };
}

function upstreamOf({ url = "", headers }: IncomingMessage, site: Upstreams): string {
  if (/^\/rollup([/?]|$)/.test(url)) return site.sequencer;
  return headers.upgrade !== undefined && /^\/live(\?|$)/.test(url) ? site.live : site.url;
}

function pass(asked: IncomingMessage, response: ServerResponse, site: string, agent: Agent): void {
  const { method, url: path, headers } = asked;
  const sent = request(site, { method, path, headers, agent }, (given) =>
    pipeline(given, response.writeHead(given.statusCode ?? 502, given.headers), () => undefined),
  );
  sent.on("error", () => (response.headersSent ? response.destroy() : response.writeHead(502).end()));
  response.once("close", () => response.writableFinished || sent.destroy());
  asked.pipe(sent);
}

/** Forwards a WebSocket connection to the site. */
function tunnel({ url, headers }: IncomingMessage, socket: Duplex, site: string): void {
  const { hostname, port } = new URL(site);
  const upstream = connect(Number(port), hostname).setNoDelay();
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  upstream.write(`GET ${url} HTTP/1.1\r\n${lines.join("")}\r\n`);
  pipeline(socket, upstream, socket, () => undefined);
}
