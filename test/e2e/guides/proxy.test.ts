import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { request, type OutgoingHttpHeaders } from "node:http";
import { join, resolve } from "node:path";
import { expect } from "chai";
import type { FastifyInstance } from "fastify";
import { freePort } from "../../../devnet/nodes/nodes";
import { until } from "../../../devnet/site/passTime";
import { PAGE_PATHS_FILE } from "../../../protocol/api/siteNetwork";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import { buildWeb } from "../../../services/web/webServer";
import { temporaryFolder } from "../../support/temporaryFolder";

const CADDYFILE = resolve(__dirname, "../../../ops/Caddyfile");
const NOWHERE = "http://127.0.0.1:9";
const WEBSOCKET = { connection: "upgrade", upgrade: "websocket" };

interface HostileRequest {
  readonly method: string;
  readonly path: string;
  readonly headers?: OutgoingHttpHeaders;
  /** Status that the sender gets. Absent if the response breaks off, or if it depends on Caddy's version. */
  readonly status?: number;
}

const HOSTILE_REQUESTS: Readonly<Record<string, HostileRequest>> = {
  "a WebSocket at a path that has none": { method: "GET", path: "/x", headers: WEBSOCKET, status: 404 },
  "a WebSocket to a relay that is down": { method: "GET", path: "/nostr", headers: WEBSOCKET, status: 502 },
  "a WebSocket without a key": { method: "GET", path: "/lobby", headers: WEBSOCKET, status: 400 },
  "an upgrade to an unknown protocol": {
    ...{ method: "POST", path: "/health", status: 404 },
    headers: { connection: "upgrade", upgrade: "other" },
  },
  "headers that are too large": { method: "GET", path: "/", headers: { cookie: "x".repeat(20_000) } },
  "a GET whose connection the site closes": { method: "GET", path: "/fault/close", status: 503 },
  "a POST whose connection the site closes": { method: "POST", path: "/fault/close", status: 503 },
  "a request whose connection the site resets": { method: "POST", path: "/fault/reset", status: 503 },
  "a request whose response is not HTTP": { method: "POST", path: "/fault/garbage", status: 503 },
  "a request whose response breaks off": { method: "GET", path: "/fault/truncate" },
  "a request that fails with a server error": { method: "GET", path: "/fault/error", status: 500 },
};

/** Starts a site's real web server, with extra routes that stand in for bugs that nobody has found yet. */
async function startSite(name: string): Promise<{ readonly app: FastifyInstance; readonly host: string }> {
  const appDirectory = temporaryFolder("pages-");
  mkdirSync(join(appDirectory, "assets"));
  writeFileSync(join(appDirectory, PAGE_PATHS_FILE), "[]");
  const app = await buildWeb(
    {
      ...{
        host: "127.0.0.1",
        port: 0,
        appDirectory,
        network: () => ({ state: "starting", name, stake: "1", steps: [] }),
      },
      ...{ sequencer: NOWHERE, rpcUrl: NOWHERE, sponsor: NOWHERE, indexer: NOWHERE, files: NOWHERE, nostr: NOWHERE },
      ...{
        proxies: [],
        otherChains: {},
        callsPerSecond: 20,
        totalCallsPerSecond: 100,
        tokenDifficulty: 1,
        tokensPerIp: 200,
      },
    },
    systemClock,
    createLog({ operator: "test", level: "silent" }, process.stdout),
  );
  app.all("/fault/close", ({ socket }) => void socket.destroy());
  app.all("/fault/reset", ({ socket }) => void socket.resetAndDestroy());
  app.all("/fault/garbage", ({ socket }) => void socket.end("garbage\r\n\r\n"));
  app.all("/fault/truncate", ({ socket }) => void socket.end("HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\nx"));
  app.all("/fault/error", (_request, reply) => reply.status(500).send());
  return { app, host: new URL(await app.listen({ host: "127.0.0.1", port: 0 })).host };
}

// With two sites, the response to an honest request shows whether Caddy considers the first one down.
describe("Two sites behind ops/Caddyfile", () => {
  let first: FastifyInstance;
  let origin: string;
  const cleanups: (() => Promise<unknown>)[] = [];

  /** Returns the name of the site that serves an honest visitor, or undefined if none does. */
  async function servingSite(): Promise<string | undefined> {
    const response = await fetch(`${origin}/network`).catch(() => undefined);
    return response?.ok ? ((await response.json()) as { readonly name: string }).name : undefined;
  }

  /** Resolves to the response's status once the request has ended, or to undefined if there was no response. */
  const send = ({ method, path, headers = {} }: HostileRequest): Promise<number | undefined> =>
    new Promise((done) => {
      const sent = request(`${origin}${path}`, { method, headers, agent: false }, (response) =>
        response.on("close", () => done(response.statusCode)).resume(),
      );
      sent.on("error", () => done(undefined)).end();
    });

  beforeEach(async () => {
    const sites = [await startSite("first"), await startSite("second")] as const;
    first = sites[0].app;
    cleanups.push(...sites.map((site) => () => site.app.close()));
    origin = `http://127.0.0.1:${await freePort()}`;
    const folder = temporaryFolder("caddy-");
    const env = {
      ...{ ...process.env, XDG_DATA_HOME: folder, XDG_CONFIG_HOME: folder, CADDY_OPTIONS: "default_bind 127.0.0.1" },
      ...{ DOMAIN: origin, SITES: sites.map(({ host }) => host).join(" ") },
    };
    const caddy = spawn("caddy", ["run", "--config", CADDYFILE], { env, stdio: "ignore" });
    await once(caddy, "spawn");
    const closed = once(caddy, "close");
    cleanups.unshift(() => (caddy.kill("SIGKILL"), closed));
    await until("the first site behind Caddy", async () => (await servingSite()) === "first");
  });

  afterEach(async () => {
    for (const cleanup of cleanups.splice(0)) await cleanup();
  });

  for (const [title, hostile] of Object.entries(HOSTILE_REQUESTS)) {
    it(`keeps serving from the first site after ${title}`, async () => {
      const status = await send(hostile);
      expect(await servingSite()).to.equal("first");
      if (hostile.status !== undefined) expect(status).to.equal(hostile.status);
    });
  }

  it("moves visitors to the second site when the first one stops", async () => {
    await first.close();
    expect(await servingSite()).to.equal("second");
  });
});
