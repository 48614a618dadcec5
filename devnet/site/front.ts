import { once } from "node:events";
import { Agent, createServer, request, type IncomingMessage, type ServerResponse } from "node:http";
import { connect } from "node:net";
import { pipeline, type Duplex } from "node:stream";
import { parseEther } from "ethers";
import type { Network, ReadyNetwork } from "../../protocol/api/siteNetwork";
import { createLog } from "../../runtime/log/log";
import { systemClock } from "../../runtime/systemClock";
import { webSettings } from "../../services/web/webConfig";
import { buildWeb } from "../../services/web/webServer";
import { ensureBuilt } from "../../tools/build/targets.cjs";
import { LOCAL } from "../differences";
import { freePort } from "../nodes/nodes";
import { controlRoutes, type Controls } from "./controlRoutes";

/** Default port of the pages; if it is taken, another one is used. */
const PORT = 7_480;
const NOWHERE = "http://127.0.0.1:9";
export const NAME = "local network";

const STEPS = ["the contracts", "relayers and game server"] as const;

/**
 * The address of a local network, in the place of a public site's proxy. Until the site runs it serves the pages itself,
 * with the progress of the start. It also has the faucet and the clock, under `/local`.
 */
export interface Front {
  /** URL such as `http://localhost:7480`; passkeys do not work at 127.0.0.1. */
  readonly url: string;
  /** Unix milliseconds of the first answer. */
  readonly respondedAt: number;
  /** Reports to the pages that a part of the network has started. */
  done(step: (typeof STEPS)[number]): void;
  /** Passes requests on to the site's web process, from now on. */
  open(site: string, controls: Controls): Promise<void>;
  /** Tells the pages that the chains' clocks were moved. */
  moved(seconds: number): void;
  /** Tells the pages that an owner is a program. */
  markBot(owner: string): void;
  stop(): Promise<void>;
}

/** Builds the web app if it is stale, and listens. @param port 0 for any free one. */
export async function startFront(port = PORT): Promise<Front> {
  const [chosen, appDirectory] = await Promise.all([freePort(port), ensureBuilt("web")]);
  const steps = STEPS.map((name) => ({ name, done: false }));
  let network: Network = { state: "starting", name: NAME, stake: `${parseEther(`${LOCAL.stake}`)}`, steps };
  let opened: { readonly site: string; readonly controls: Controls } | undefined;
  const own = await buildWeb(
    {
      ...{ ...webSettings.parse({}), host: "", port: 0, appDirectory, network: () => network },
      ...{ sequencer: NOWHERE, sponsor: NOWHERE, indexer: NOWHERE, files: NOWHERE, rpcUrl: NOWHERE, otherChains: {} },
    },
    systemClock,
    createLog({ operator: "front", level: "silent" }, process.stdout),
  );
  controlRoutes(own, () => opened?.controls);
  await own.ready();
  // Shorter than the web process keeps a connection.
  const agent = new Agent({ keepAlive: true, timeout: 4_000 });
  const server = createServer((asked, response) => {
    if (opened === undefined || /^\/(local\/|network$)/.test(asked.url ?? "")) own.routing(asked, response);
    else pass(asked, response, opened.site, agent);
  });
  // As long as the web process: a busy client would otherwise send into a connection that is being closed.
  server.keepAliveTimeout = own.server.keepAliveTimeout;
  const tunnels = new Set<Duplex>();
  server.on("upgrade", (asked, socket) => {
    if (opened === undefined) return socket.destroy();
    tunnels.add(socket.once("close", () => tunnels.delete(socket)));
    return tunnel(asked, socket, opened.site);
  });
  await once(server.listen(chosen, "127.0.0.1"), "listening");
  await (await fetch(`http://127.0.0.1:${chosen}`)).text();
  return {
    url: `http://localhost:${chosen}`,
    respondedAt: Date.now(),
    done: (name) => steps.forEach((step) => (step.done ||= step.name === name)),
    async open(site, controls) {
      network = (await (await fetch(`${site}/network`)).json()) as ReadyNetwork;
      opened = { site, controls };
    },
    moved(seconds) {
      if (network.state === "ready") network = { ...network, secondsAhead: (network.secondsAhead ?? 0) + seconds };
    },
    markBot(owner) {
      if (network.state === "ready") network = { ...network, bots: [...(network.bots ?? []), owner.toLowerCase()] };
    },
    async stop() {
      server.close().closeAllConnections();
      for (const socket of tunnels) socket.destroy();
      agent.destroy();
      await own.close();
    },
  };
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

/** Passes a WebSocket on. */
function tunnel({ url, headers }: IncomingMessage, socket: Duplex, site: string): void {
  const { hostname, port } = new URL(site);
  const upstream = connect(Number(port), hostname).setNoDelay();
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  upstream.write(`GET ${url} HTTP/1.1\r\n${lines.join("")}\r\n`);
  pipeline(socket, upstream, socket, () => undefined);
}
