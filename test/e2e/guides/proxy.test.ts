import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer, request, type IncomingHttpHeaders, type OutgoingHttpHeaders } from "node:http";
import type { RequestOptions, ServerResponse } from "node:http";
import { connect as connectHttp2, type ClientHttp2Session } from "node:http2";
import { connect, type AddressInfo, type Socket } from "node:net";
import { join } from "node:path";
import { expect } from "chai";
import { createSigner } from "fast-jwt";
import type { FastifyInstance } from "fastify";
import { WebSocket, WebSocketServer } from "ws";
import { freePort } from "../../../devnet/nodes/nodes";
import { selfSignedCertificate, startHaproxy } from "../../../devnet/site/haproxy";
import type { LocalProxy, LocalProxyOptions } from "../../../devnet/site/haproxy";
import { PAGE_PATHS_FILE } from "../../../protocol/api/siteNetwork";
import { TOKEN_COOKIE, TOKEN_PARAMETER } from "../../../protocol/api/tokens";
import { Tokens } from "../../../runtime/http/tokens";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import { HAPROXY_CONFIG } from "../../../services/proxy/proxyConfig";
import { findingsOfLimits } from "../../../services/supervisor/doctor/limitFindings";
import { buildWeb } from "../../../services/web/webServer";
import { temporaryFolder } from "../../support/temporaryFolder";
import { LONG_WAIT, until } from "../../support/until";

const SECRET = "5".repeat(64);
const tokens = new Tokens(SECRET);
const bearer = (subject: string) => ({ authorization: `Bearer ${tokens.issue(subject, 600)}` });
const livePath = (subject: string): string => `/live?match=${tokens.issue(subject, 600)}`;
/** An upper bound for the requests with which a first visit loads the web app. */
const FIRST_VISIT = 40;
const NOWHERE = "http://127.0.0.1:9";
const WITHOUT_KEY = { connection: "upgrade", upgrade: "websocket" };
const WEBSOCKET = { ...WITHOUT_KEY, "sec-websocket-key": `${"A".repeat(22)}==`, "sec-websocket-version": "13" };

interface HostileRequest {
  readonly method: string;
  readonly path: string;
  readonly headers?: OutgoingHttpHeaders;
  /** Status that the sender gets. Absent if the proxy may close the connection instead. */
  readonly status?: number;
}

const HOSTILE_REQUESTS: Readonly<Record<string, HostileRequest>> = {
  "a WebSocket request to a path that serves no WebSocket": {
    method: "GET",
    path: "/x",
    headers: WEBSOCKET,
    status: 404,
  },
  "a WebSocket request to a Nostr relay that is down": {
    method: "GET",
    path: "/nostr",
    headers: WEBSOCKET,
    status: 502,
  },
  "a WebSocket request without a Sec-WebSocket-Key header": {
    method: "GET",
    path: "/lobby",
    headers: WITHOUT_KEY,
    status: 400,
  },
  "an upgrade to an unknown protocol": {
    method: "POST",
    path: "/health",
    status: 404,
    headers: { connection: "upgrade", upgrade: "other" },
  },
  "a request with oversized headers": { method: "GET", path: "/", headers: { cookie: "x".repeat(20_000) } },
  "a GET request whose connection the server closes": { method: "GET", path: "/fault/close" },
  "a POST request whose connection the server closes": { method: "POST", path: "/fault/close" },
  "a request whose connection the server resets": { method: "POST", path: "/fault/reset" },
  "a request whose response is not HTTP": { method: "POST", path: "/fault/garbage", status: 502 },
  "a request whose response is truncated": { method: "GET", path: "/fault/truncate" },
  "a request that fails with a server error": { method: "GET", path: "/fault/error", status: 500 },
};

/** Starts a site's real web server, with extra routes that stand in for bugs that nobody has found yet. */
async function startSite(name: string): Promise<{ readonly app: FastifyInstance; readonly host: string }> {
  const appDirectory = temporaryFolder("pages-");
  mkdirSync(join(appDirectory, "assets"));
  writeFileSync(join(appDirectory, PAGE_PATHS_FILE), "[]");
  const app = await buildWeb(
    {
      host: "127.0.0.1",
      port: 0,
      appDirectory,
      network: () => ({ state: "starting", name, stake: "1", steps: [] }),
      sequencer: NOWHERE,
      rpcUrl: NOWHERE,
      sponsor: NOWHERE,
      indexer: NOWHERE,
      files: NOWHERE,
      nostr: NOWHERE,

      proxies: [],
      otherChains: {},
      callsPerSecond: 20,
      totalCallsPerSecond: 100,
      tokenDifficulty: 1,
      tokensPerIp: 200,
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

interface Answer {
  /** Undefined if the connection closed without a response. */
  readonly status?: number | undefined;
  readonly headers?: IncomingHttpHeaders;
  readonly text?: string;
}

/** Sends a request with its path exactly as given, on a new connection unless `options` has an agent. */
const send = (origin: string, path: string, options: RequestOptions = {}, body?: string): Promise<Answer> =>
  new Promise((done) => {
    const agent = options.createConnection === undefined ? false : undefined;
    const sent = request(origin, { path, agent, ...options }, (response) => {
      let text = "";
      response.on("data", (chunk) => {
        text += chunk;
      });
      response.on("close", () => done({ status: response.statusCode, headers: response.headers, text }));
    });
    sent.on("error", () => done({})).end(body);
  });

/** Sends a request over HTTP/2, which needs no Content-Length for a body. */
const sendHttp2 = (session: ClientHttp2Session, headers: OutgoingHttpHeaders, body?: string): Promise<Answer> =>
  new Promise((done) => {
    const stream = session.request(headers, { endStream: body === undefined });
    stream.on("response", (given) => done({ status: given[":status"], headers: given })).on("error", () => done({}));
    if (body !== undefined) stream.end(body);
    stream.resume();
  });

const times = <Result>(count: number, each: (index: number) => Result): Result[] =>
  Array.from({ length: count }, (_, index) => each(index));

/**
 * Starts a server that responds with its name and the request's headers, and holds requests whose URL has `hold`, and
 * responds with 404 if it has `gone`. While `state.isUp` is false, it responds with 503 but keeps its WebSockets open.
 */
async function startUpstream(name: string) {
  const held: ServerResponse[] = [];
  const state = { isUp: true, requests: 0 };
  const server = createServer(({ url = "", headers }, response) => {
    state.requests += 1;
    if (!state.isUp) response.writeHead(503).end();
    else if (url.includes("gone")) response.writeHead(404).end();
    else if (url.includes("hold")) held.push(response);
    else response.setHeader("set-cookie", "a=b").end(JSON.stringify({ name, headers }));
  });
  new WebSocketServer({ server }).on("connection", (socket) => socket.on("message", () => socket.send(name)));
  await once(server.listen(0, "127.0.0.1", 4_096), "listening");
  return { server, held, state, host: `127.0.0.1:${(server.address() as AddressInfo).port}` };
}

// With two sites, the response to an honest request shows whether the proxy considers this address's site down.
describe("ops/haproxy.cfg: two web servers", () => {
  let sites: Awaited<ReturnType<typeof startSite>>[];
  let proxy: LocalProxy;
  let usual: unknown;

  /** Returns the name of the site that serves an honest visitor. */
  const servingSite = async (): Promise<unknown> =>
    (JSON.parse((await send(proxy.origin, "/network")).text ?? "") as { readonly name: string }).name;

  before(async () => {
    sites = [await startSite("first"), await startSite("second")];
    const webServers = sites.map(({ host }) => host);
    proxy = await startHaproxy({ port: await freePort(), tokenSecret: SECRET, webServers });
    usual = await servingSite();
  });

  after(async () => {
    await proxy?.stop();
    for (const { app } of sites) await app.close();
  });

  for (const [title, { path, status, ...options }] of Object.entries(HOSTILE_REQUESTS)) {
    it(`keeps routing a visitor to the same web server after ${title}`, async () => {
      const answers = await Promise.all(times(5, () => send(proxy.origin, path, options)));
      expect(await servingSite()).to.equal(usual);
      if (status !== undefined) expect(answers[0]?.status).to.equal(status);
    });
  }

  it("routes /rollup to the web server if the site runs no sequencer, even if the request has the token of a player in a game", async () => {
    const { text } = await send(proxy.origin, "/rollup", { headers: bearer("seat:1/0") });
    expect(text).to.contain("UPSTREAM_UNAVAILABLE");
  });

  it("fails over to the other web server if one stops, and responds with an explanatory 503 if both are down", async () => {
    const [own, other] = usual === "first" ? sites : sites.toReversed();
    await own?.app.close();
    expect(await servingSite()).to.equal(usual === "first" ? "second" : "first");
    await other?.app.close();
    const { status, text } = await send(proxy.origin, "/");
    expect([status, text?.includes("site status")]).to.deep.equal([503, true]);
  });
});

describe("ops/haproxy.cfg: several web servers and sequencers", () => {
  type Upstream = Awaited<ReturnType<typeof startUpstream>>;
  const ADDRESSES = times(24, (at) => `127.0.2.${at + 1}`);
  let upstreams: Record<string, Upstream>;
  let proxy: LocalProxy;
  let leader: string;

  const nameAt = async (origin: string, path: string, options?: RequestOptions): Promise<unknown> =>
    (JSON.parse((await send(origin, path, options)).text || "{}") as { readonly name?: string }).name;
  const namesFor = (path: string) =>
    Promise.all(ADDRESSES.map((localAddress) => nameAt(proxy.origin, path, { localAddress })));

  /** Opens a WebSocket, and returns the name of its server and a promise of its end. */
  async function socketAt(url: string, localAddress?: string) {
    const socket = new WebSocket(url, { localAddress });
    await once(socket, "open");
    socket.send("");
    return { name: `${(await once(socket, "message"))[0]}`, closed: new Promise((done) => socket.on("close", done)) };
  }

  /** Makes a server pass or fail its health check, and waits until the proxy has noticed. */
  async function setUp(name: string, isUp: boolean): Promise<void> {
    (upstreams[name] as Upstream).state.isUp = isUp;
    const backend = name.startsWith("web") ? "web" : "leader";
    const line = `haproxy_server_status{proxy="${backend}",server="${name}",state="${isUp ? "UP" : "DOWN"}"} 1`;
    await until(`the proxy's metrics include ${line}`, async () => (await proxy.metrics()).includes(line), LONG_WAIT);
  }

  beforeEach(async () => {
    const web = ["web1", "web2", "web3"];
    const sequencer = ["sequencer1", "sequencer2"];
    const referees = ["referee1", "referee2", "referee3"];
    upstreams = {};
    for (const name of [...web, ...sequencer, ...referees]) upstreams[name] = await startUpstream(name);
    const hostsOf = (names: readonly string[]) => names.map((name) => upstreams[name]?.host ?? "");
    leader = `127.0.0.1:${await freePort()}`;
    const servers = { webServers: hostsOf(web), referees: hostsOf(referees), sequencers: hostsOf(sequencer), leader };
    proxy = await startHaproxy({ port: await freePort(), tokenSecret: SECRET, ...servers });
  });

  afterEach(async () => {
    await proxy.stop();
    for (const { server } of Object.values(upstreams)) server.close().closeAllConnections();
  });

  it("spreads clients over the web servers by IP address, and reassigns only the clients of a server that goes down", async () => {
    const names = await namesFor("/network");
    expect([...new Set(names)]).to.have.members(["web1", "web2", "web3"]);
    const sockets = await Promise.all(ADDRESSES.map((address) => socketAt(`${proxy.origin}/changes`, address)));
    expect(sockets.map(({ name }) => name)).to.deep.equal(names);
    await setUp("web2", false);
    await Promise.all(sockets.filter(({ name }) => name === "web2").map(({ closed }) => closed));
    for (const [at, name] of (await namesFor("/api/games")).entries()) {
      expect(name).to.be.oneOf(names[at] === "web2" ? ["web1", "web3"] : [names[at]]);
    }
  });

  it("exposes its peak WebSocket count in metrics that the doctor command reads", async () => {
    await Promise.all(ADDRESSES.map((address) => socketAt(`${proxy.origin}/lobby`, address)));
    const [finding] = findingsOfLimits(await proxy.metrics());
    expect(finding?.detail).to.match(
      new RegExp(`^up to ${ADDRESSES.length} of the \\d+ that proxy.connections allows`),
    );
  });

  it("routes all lobby and Nostr clients to a single server, during a failover and after the first server returns", async () => {
    const expectAllAt = async (name: string) => {
      for (const path of ["/lobby?game=1", "/%6cobby", "/nostr", "/keeper/polls", "/sponsor/fund", "/api/messages/1"]) {
        expect([...new Set(await namesFor(path))], path).to.deep.equal([name]);
      }
      const opening = ADDRESSES.map((address, at) => socketAt(proxy.origin + (at % 2 ? "/lobby" : "/nostr"), address));
      const sockets = await Promise.all(opening);
      expect([...new Set(sockets.map((socket) => socket.name))]).to.deep.equal([name]);
      return sockets.map(({ closed }) => closed);
    };
    const atFirst = await expectAllAt("web1");
    await Promise.all([setUp("web1", false), ...atFirst]);
    const atSecond = await expectAllAt("web2");
    await Promise.all([setUp("web1", true), ...atSecond]);
    await expectAllAt("web1");
  });

  it("routes /live to the referee that its token names, and keeps doing so while that machine's web server is down", async () => {
    const { name, closed } = await socketAt(proxy.origin + livePath("match:1:a"));
    let isClosed = false;
    void closed.then(() => {
      isClosed = true;
    });
    await setUp("web1", false);
    expect([name, await nameAt(proxy.origin, "/lobby")]).to.deep.equal(["referee1", "web2"]);
    for (const machine of [1, 2, 3]) {
      expect((await socketAt(proxy.origin + livePath(`match:${machine}:b`))).name).to.equal(`referee${machine}`);
    }
    expect(isClosed).to.equal(false);
  });

  it("routes /rollup to the leading sequencer, and closes connections to a sequencer that is no longer the leader", async () => {
    const expectAllAt = async (name: string) => {
      const asked = times(4, () => [
        nameAt(proxy.origin, "/rollup/games"),
        nameAt(proxy.origin, "/rollup/games", { headers: bearer("seat:1/0") }),
        nameAt(`http://${leader}`, "/rollup/games"),
      ]);
      expect([...new Set(await Promise.all(asked.flat()))]).to.deep.equal([name]);
      const seat = `${proxy.origin}/rollup/ws?${TOKEN_PARAMETER}=${tokens.issue("seat:1/1", 600)}`;
      const sockets = [await socketAt(seat), await socketAt(`http://${leader}/rollup/ws`)];
      expect(sockets.map((socket) => socket.name)).to.deep.equal([name, name]);
      return sockets.map(({ closed }) => closed);
    };
    await setUp("sequencer2", false);
    const closed = await expectAllAt("sequencer1");
    await Promise.all([setUp("sequencer1", false), ...closed]);
    const { status, text } = await send(proxy.origin, "/rollup");
    expect([status, text?.includes('"BUSY"')]).to.deep.equal([503, true]);
    await setUp("sequencer2", true);
    await expectAllAt("sequencer2");
  });
});

describe("ops/haproxy.cfg: a site with its own sequencer", () => {
  type Upstream = Awaited<ReturnType<typeof startUpstream>>;
  let web: Upstream;
  let sequencer: Upstream;
  let referee: Upstream;
  let proxy: LocalProxy;
  const cleanups: (() => unknown)[] = [];

  async function start(options: Partial<LocalProxyOptions> = {}): Promise<void> {
    const upstreams = { webServers: [web.host], referees: [referee.host], sequencers: [sequencer.host] };
    proxy = await startHaproxy({ port: await freePort(), tokenSecret: SECRET, ...upstreams, ...options });
    cleanups.push(proxy.stop);
  }

  /** Starts the proxy with TLS, and returns a function that opens an HTTP/2 connection to it. */
  async function startWithTls(): Promise<() => ClientHttp2Session> {
    const { certificate, ca } = selfSignedCertificate(temporaryFolder("proxy-"));
    await start({ certificate });
    return () => {
      const session = connectHttp2(proxy.origin, { ca: readFileSync(ca) }).on("error", () => undefined);
      cleanups.unshift(() => session.destroy());
      return session;
    };
  }

  /** Starts the proxy with some text of its configuration replaced. */
  async function startEdited(from: string, to: string): Promise<void> {
    const configFile = join(temporaryFolder("proxy-"), "haproxy.cfg");
    writeFileSync(configFile, readFileSync(HAPROXY_CONFIG, "utf8").replaceAll(from, to));
    await start({ configFile });
  }

  function open(localAddress = "127.0.0.1"): Socket {
    const socket = connect({ host: "127.0.0.1", port: Number(new URL(proxy.origin).port), localAddress });
    cleanups.push(() => socket.destroy());
    return socket.on("error", () => undefined).resume();
  }

  const get = (path: string, options?: RequestOptions, body?: string) => send(proxy.origin, path, options, body);
  const received = ({ text = "" }: Answer) => JSON.parse(text) as { name: string; headers: IncomingHttpHeaders };
  const keysOf = async (table: string): Promise<string[]> =>
    Array.from((await proxy.command(`show table ${table}`)).matchAll(/key=(\S+)/g), ([, key = ""]) => key);
  const statusesOf = async (answers: Promise<Answer>[]) => (await Promise.all(answers)).map(({ status }) => status);

  /** Opens a WebSocket through the proxy, and returns true if it was accepted. */
  function opensSocket(path: string): Promise<boolean> {
    const socket = new WebSocket(proxy.origin + path).on("error", () => undefined);
    cleanups.unshift(() => socket.terminate());
    return once(socket, "open").then(Boolean, () => false);
  }

  beforeEach(async () => {
    web = await startUpstream("web");
    sequencer = await startUpstream("sequencer");
    referee = await startUpstream("referee");
  });

  afterEach(async () => {
    for (const cleanup of cleanups.splice(0)) await cleanup();
    for (const { server } of [web, sequencer, referee]) server.close().closeAllConnections();
  });

  it("rate-limits requests with expired, forged, unsigned or wrong-algorithm tokens by IP address", async () => {
    await start();
    for (const sub of ["client:a", "seat:1/0"]) {
      const claims = { sub, exp: Math.floor(Date.now() / 1_000) + 600 };
      const invalid = [
        tokens.issue(sub, -1),
        new Tokens("6".repeat(64)).issue(sub, 600),
        tokens.issue("other:a", 600),
        createSigner({ algorithm: "none" })(claims),
        createSigner({ key: SECRET, algorithm: "HS512" })(claims),
        createSigner({ key: SECRET })({ sub }),
        tokens.issue(sub, 600).replace(/[^.]+$/, ""),
        "..",
        "x",
      ];
      for (const token of invalid) await get("/rollup", { headers: { authorization: `Bearer ${token}` } });
    }
    expect(await keysOf("requests_by_client")).to.deep.equal(["127.0.0.1"]);
  });

  it("identifies a client for rate limits by bearer token first, then by query parameter, then by cookie", async () => {
    await start();
    const cookie = (subject: string) => ({ cookie: `a=b; ${TOKEN_COOKIE}=${tokens.issue(subject, 600)}` });
    const query = (subject: string) => `/?${TOKEN_PARAMETER}=${tokens.issue(subject, 600)}`;
    await get(query("client:no"), { headers: { ...bearer("client:bearer"), ...cookie("client:no") } });
    await get(query("client:query"), { headers: cookie("client:no") });
    const { headers } = received(await get("/rollup", { headers: cookie("client:cookie") }));
    expect(headers.cookie).to.contain(TOKEN_COOKIE);
    expect(await keysOf("requests_by_client")).to.have.members(["client:bearer", "client:query", "client:cookie"]);
  });

  it("rate-limits requests outside /rollup by IP address, even if they have the token of a player in a game", async () => {
    await start();
    await get("/network", { headers: bearer("seat:1/0") });
    expect(await keysOf("requests_by_client")).to.deep.equal(["127.0.0.1"]);
  });

  it("replaces forged X-Forwarded headers", async () => {
    await start();
    const forged = { "x-forwarded-for": ["1.2.3.4", "5.6.7.8"], "x-forwarded-host": "a", "x-forwarded-proto": "https" };
    for (const path of ["/network", "/rollup"]) {
      const { headers } = received(await get(path, { headers: forged, localAddress: "127.0.0.7" }));
      expect(headers).to.include({ "x-forwarded-for": "127.0.0.7", "x-forwarded-proto": "http" });
      expect(headers).not.to.have.property("x-forwarded-host");
    }
  });

  it("responds with 421 to unknown hosts, and does not serve /rollup on the files domain", async () => {
    const port = await freePort();
    await start({ port, origin: "https://play.example", filesOrigin: "https://files.example:8443" });
    const at = (host: string, path = "/") => send(`http://127.0.0.1:${port}`, path, { headers: { host } });
    expect(received(await at("PLAY.example:443")).headers.host).to.equal("play.example");
    expect(received(await at("files.example:8443")).name).to.equal("web");
    const refused = [at("play.example:8443"), at("files.example"), at("other"), at("files.example:8443", "/rollup")];
    expect(await statusesOf(refused)).to.deep.equal([421, 421, 421, 404]);
  });

  it("responds with 404 for metrics and internal routes, however the path is encoded", async () => {
    await start();
    const paths = [
      "/metrics",
      "/metrics?a",
      "/%6detrics",
      "//metrics",
      "/api/../metrics",
      "/sponsor/%2e%2e/ready",
      "/rollup/../ready",
      "/rollup/%2e%2e/metrics",
      "/rollup/..%2fready",
      "/rollup/..\\ready",
      "/rollup;/../ready",
      "/rollup/snapshot",
      "/rollup/snapshot/",
      "/rollup/%73napshot",
      "/%72ollup/snapshot",
      "/rollup//entries",
      "/rollup/progress?a",
      "/rollup/certificates",
      "/rollup/entries;a",
      "/%72ollup",
    ];
    for (const path of paths) expect((await get(path, { headers: bearer("seat:1/0") })).status, path).to.equal(404);
    expect(received(await get("/ready")).name).to.equal("web");
  });

  it("adds a sandbox content security policy to the sequencer's responses and strips their cookies", async () => {
    await start();
    for (const headers of [{}, bearer("seat:1/0")]) {
      const answer = await get("/rollup/games", { headers });
      expect(received(answer).name).to.equal("sequencer");
      expect(answer.headers?.["content-security-policy"]).to.contain("sandbox");
      expect(answer.headers).not.to.have.property("set-cookie");
    }
  });

  it("responds with 403 to a WebSocket request for the sequencer unless it has the token of a player in a game", async () => {
    await start();
    const path = (subject: string) => `/rollup/ws?${TOKEN_PARAMETER}=${tokens.issue(subject, 600)}`;
    const refused = ["/rollup/ws", path("client:a")].map((each) => get(each, { headers: WEBSOCKET }));
    expect(await statusesOf(refused)).to.deep.equal([403, 403]);
    const socket = new WebSocket(proxy.origin + path("seat:1/0"));
    await once(socket, "open");
    socket.send("");
    expect(`${(await once(socket, "message"))[0]}`).to.equal("sequencer");
    socket.terminate();
  });

  it("responds with 413 to oversized bodies for the sequencer, and to HTTP/2 bodies without a Content-Length", async () => {
    const session = (await startWithTls())();
    const post = { ":method": "POST", ":path": "/rollup/transactions" };
    const sized = (length: number, more = {}) =>
      sendHttp2(session, { ...post, ...more, "content-length": length }, "x".repeat(length));
    const seat = bearer("seat:1/0");
    expect(await statusesOf([sized(12_000), sized(2_000, seat)])).to.deep.equal([200, 200]);
    const refused = [
      sized(12_001),
      sized(2_001, seat),
      sendHttp2(session, post, "x"),
      sendHttp2(session, { ...post, ...seat }, "x"),
      sendHttp2(session, { ...post, ":method": "GET" }, "x"),
    ];
    expect(await statusesOf(refused)).to.deep.equal(times(5, () => 413));
    expect((await sendHttp2(session, { ":path": "/" })).headers).to.have.property("strict-transport-security");
  });

  it("does not let slowly arriving request bodies occupy connections to the sequencer", async () => {
    await start();
    const head = `POST /rollup/hold HTTP/1.1\r\nhost: ${new URL(proxy.origin).host}\r\ncontent-length: 12000\r\n`;
    // Large headers leave too little of the proxy's buffer for the whole body.
    for (const padding of [1, 8_000]) {
      times(20, (at) =>
        open(`127.0.1.${at + 1}`).write(`${head}a: ${"a".repeat(padding)}\r\n\r\n${"x".repeat(11_000)}`),
      );
    }
    await until(
      "the proxy has counted all 20 clients",
      async () => (await keysOf("requests_by_client")).length === 20,
      LONG_WAIT,
    );
    expect((await get("/rollup")).status).to.equal(200);
    expect(sequencer.held).to.have.length(0);
  });

  it("limits one IP address to half of the sequencer's public connections, and still serves players in a game when all are in use", async () => {
    await start();
    // The first four go ahead, because another thread of the proxy could count the fifth before the fourth is routed.
    void times(4, () => get("/rollup/hold"));
    await until("the sequencer holds the first four requests", async () => sequencer.held.length === 4, LONG_WAIT);
    void times(36, () => get("/rollup/hold"));
    await until("one address has taken all of its slots", async () => sequencer.held.length === 8, LONG_WAIT);
    expect((await get("/rollup", { localAddress: "127.0.0.2" })).status).to.equal(200);
    void times(40, (at) => get("/rollup/hold", { localAddress: `127.0.1.${at + 1}` }));
    await until("all slots are taken", async () => sequencer.held.length === 16, LONG_WAIT);
    for (const subject of ["seat:1/0", "seat:probe"]) {
      expect((await get("/rollup/ping", { headers: bearer(subject) })).status).to.equal(200);
    }
    expect(sequencer.held).to.have.length(16);
  });

  it("responds with 429 to a token or IP address over its rate limit, but still serves other players' tokens at that address", async () => {
    await start();
    const exceed = (table: string, key: string, rate: string) =>
      proxy.command(`set table ${table} key ${key} data.${rate} 100000`);
    await exceed("requests_by_client", "127.0.0.1", "http_req_rate");
    await exceed("requests_by_client", "client:flood", "http_req_rate");
    await exceed("rollup_requests_by_address", "::ffff:127.0.0.2", "gpc0_rate");
    const from = (localAddress: string, subject: string) => get("/rollup", { localAddress, headers: bearer(subject) });
    const seatFlood = statusesOf(times(60, () => from("127.0.0.1", "seat:2/0")));
    const refused = statusesOf([get("/rollup"), from("127.0.0.1", "client:flood"), from("127.0.0.2", "client:b")]);
    const honest = [from("127.0.0.1", "seat:1/0"), from("127.0.0.1", "client:a"), from("127.0.0.2", "seat:1/1")];
    expect(await statusesOf(honest)).to.deep.equal([200, 200, 200]);
    expect(await refused).to.deep.equal([429, 429, 429]);
    expect(await seatFlood).to.contain(429);
  });

  it("passes the referee nothing but GET /live with a valid match token, and answers the rest of /live itself", async () => {
    await start();
    const valid = livePath("match:1:a");
    const forged = new Tokens("6".repeat(64)).issue("match:1:a", 600);
    const unknown = [
      "/live",
      "/live?match=x",
      `/live?match=${forged}`,
      `/live?match=${tokens.issue("match:1:a", -1)}`,
      livePath("client:a"),
      livePath("seat:1/0"),
      valid.replace("/live", "/%6cive"),
      valid.replace("/live", "/live/rooms"),
    ];
    for (const path of unknown) {
      for (const headers of [{}, WEBSOCKET]) {
        expect((await get(path, { headers })).text, path).to.contain("UNKNOWN_MATCH");
      }
    }
    expect((await get(valid, { method: "POST" })).status).to.equal(404);
    expect((await get(valid.replace("/live", "/live/../rooms"))).status).to.equal(404);
    expect((await get(valid, { method: "OPTIONS" })).headers).to.include({ "access-control-allow-origin": "*" });
    expect(received(await get(valid.replace("/live", "/rooms"), { method: "POST" })).name).to.equal("web");
    expect(referee.state.requests).to.equal(0);
    expect(received(await get(valid, { headers: bearer("client:a") })).name).to.equal("referee");
  });

  it("stops passing on a match token once the referee has responded with 404 for it", async () => {
    await start();
    const path = livePath("match:1:a");
    expect((await get(`${path}&gone`)).status).to.equal(404);
    expect((await get(path)).text).to.contain("UNKNOWN_MATCH");
    expect(referee.state.requests).to.equal(1);
  });

  it("passes on only 100 new match tokens from one address, and still lets a connected player of that address return", async () => {
    await start();
    expect(await opensSocket(livePath("match:1:player"))).to.equal(true);
    const statuses = await statusesOf(times(150, (at) => get(`${livePath(`match:1:${at}`)}&gone`)));
    expect(statuses.filter((status) => status === 404)).to.have.lengthOf(99);
    expect(statuses.filter((status) => status === 429)).to.have.lengthOf(51);
    expect(await opensSocket(livePath("match:1:player"))).to.equal(true);
  });

  it("lets a player reconnect to a match while other WebSockets, the address and the opponent's token are at their limits", async () => {
    // The allowance of other WebSockets is lowered, so that the test needs few sockets.
    await startEdited('"$WEB_SOCKETS"', "5");
    for (let opened = 0; opened < 5; opened++) expect(await opensSocket("/lobby")).to.equal(true);
    for (let opened = 0; opened < 4; opened++) expect(await opensSocket(livePath("match:1:opponent"))).to.equal(true);
    expect(await Promise.all([opensSocket("/lobby"), opensSocket(livePath("match:1:opponent"))])).to.deep.equal([
      false,
      false,
    ]);

    await proxy.command("set table requests_by_client key 127.0.0.1 data.http_req_rate 100000");
    await proxy.command("set table requests_by_address key ::ffff:127.0.0.1 data.gpc0_rate 100000");
    const flood = statusesOf(times(100, (at) => get(`/live?match=${at}`, { headers: WEBSOCKET })));
    expect(await opensSocket(livePath("match:1:player"))).to.equal(true);
    expect([...new Set(await flood)]).to.deep.equal([429]);
  });

  it("drops an IP address's excess connections under load, but still serves addresses with a player in a game or few connections", async () => {
    // The threshold is lowered, so that the test needs few sockets.
    await startEdited('"$CROWDED_CONNECTIONS"', "10");
    await get("/rollup", { headers: bearer("seat:1/0"), localAddress: "127.0.0.2" });
    const [, others] = ["127.0.0.2", "127.0.0.3"].map((address) => times(30, () => open(address)));
    await until(
      "the proxy closes the excess connections",
      async () => (others?.filter(({ closed }) => closed).length ?? 0) >= 14,
      LONG_WAIT,
    );
    const asked = ["127.0.0.2", "127.0.0.3", "127.0.0.4"].map((localAddress) => get("/", { localAddress }));
    expect(await statusesOf(asked)).to.deep.equal([200, undefined, 200]);
  });

  it("lets thirty anonymous visitors at one IP address load the web app at once and keep their WebSockets open", async () => {
    const connectVisitor = await startWithTls();
    const sockets = times(4 * 30, () => new WebSocket(`${proxy.origin}/lobby`, { rejectUnauthorized: false }));
    cleanups.unshift(() => sockets.forEach((socket) => socket.terminate()));
    await Promise.all(sockets.map((socket) => once(socket, "open")));
    const visits = times(30, connectVisitor).map(async (session) => {
      await once(session, "remoteSettings");
      return statusesOf(times(FIRST_VISIT, (at) => sendHttp2(session, { ":path": at < 4 ? "/rollup" : "/assets/a" })));
    });
    expect([...new Set((await Promise.all(visits)).flat())]).to.deep.equal([200]);
    expect(sockets.every(({ readyState }) => readyState === WebSocket.OPEN)).to.equal(true);
  });

  it("counts an IPv6 /56 as one address, and IPv4 addresses on an IPv6 socket separately", async () => {
    // The PROXY protocol lets the test choose addresses that this machine does not have.
    await startEdited('bind "$BIND"', 'bind "$BIND" accept-proxy');
    const sources = ["2001:db8:0:100::1", "2001:db8:0:1ff:f::2", "2001:db8:0:200::1", "::ffff:a00:1", "::ffff:a00:2"];
    for (const source of sources) {
      const socket = open();
      socket.write(`PROXY TCP6 ${source} ::1 1 1\r\n`);
      await get("/", { createConnection: () => socket, defaultPort: 80 });
    }
    const keys = ["2001:db8:0:100::", "2001:db8:0:200::", "10.0.0.1", "10.0.0.2"];
    expect(await keysOf("requests_by_client")).to.have.members(keys);
    expect(await keysOf("requests_by_address")).to.have.length(keys.length);
  });
});
