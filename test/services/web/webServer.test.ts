import { EventEmitter, once } from "node:events";
import { ReadStream, mkdirSync, writeFileSync } from "node:fs";
import { connect, type AddressInfo } from "node:net";
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect } from "chai";
import { getAddress } from "ethers";
import fastify, { type FastifyInstance } from "fastify";
import { TOKEN_COOKIE } from "../../../protocol/api/tokens";
import { fileIdOf } from "../../../protocol/files/blocks";
import { trustedProxies } from "../../../runtime/config/trustedProxies";
import { Tokens, loadTokenSecret } from "../../../runtime/http/tokens";
import { createLog } from "../../../runtime/log/log";
import { buildWeb } from "../../../services/web/webServer";
import { airdropTree, treeFileOf } from "../../support/airdropModel";
import { startCannedEndpoint } from "../../support/endpoints/cannedEndpoint";
import type { WebConfig } from "../../../services/web/webConfig";
import { temporaryFolder } from "../../support/temporaryFolder";

const STARTING = { state: "starting", name: "trial", stake: "1", steps: [] } as const;
const NOWHERE = "http://127.0.0.1:9";
const PAGE = { accept: "text/html" };

/** A server that answers with the request it got, in place of sequencer and layer 1. */
async function echo(): Promise<{ readonly app: FastifyInstance; readonly url: string }> {
  const app = fastify();
  const respond = ({ id, method }: Record<string, unknown>): object => ({ id, result: method });
  app.post<{ Body: Record<string, unknown> }>("/", async ({ body }) =>
    Array.isArray(body) ? body.map(respond) : respond(body),
  );
  app.all("/*", async ({ url, headers, body }) => ({ url, from: headers["x-forwarded-for"], headers, body }));
  return { app, url: await app.listen({ host: "127.0.0.1", port: 0 }) };
}

describe("Web server", () => {
  let web: FastifyInstance;
  let upstream: FastifyInstance;
  let config: WebConfig;
  const log = createLog({ operator: "test", level: "silent" }, process.stdout);
  const clock = { now: () => 0, monotonic: () => 0, sleep: async () => undefined };
  const webWith = (change: Partial<WebConfig>) => buildWeb({ ...config, ...change }, clock, log);

  beforeEach(async () => {
    const folder = temporaryFolder("pages-");
    mkdirSync(join(folder, "assets"));
    writeFileSync(join(folder, "paths.json"), '["/", "/play/:id", "/pledge"]');
    writeFileSync(join(folder, "index.html"), "<h1>COS GameNet</h1>");
    writeFileSync(join(folder, "assets/main-1.js"), "play()");
    writeFileSync(join(folder, "assets/main-1.js.br"), "small");
    writeFileSync(join(folder, "network.json"), "{}");
    const { app, url } = await echo();
    upstream = app;
    config = {
      host: "127.0.0.1",
      port: 0,
      appDirectory: folder,
      network: () => STARTING,
      sequencer: url,
      rpcUrl: url,
      sponsor: url,
      indexer: url,
      files: url,
      proxies: [],

      otherChains: { 5611: { url, totalCallsPerSecond: 100 } },
      callsPerSecond: 1,
      totalCallsPerSecond: 100,
      tokenDifficulty: 1,
      tokensPerIp: 200,
    };
    web = await webWith({});
  });

  afterEach(async () => {
    await web.close();
    await upstream.close();
  });

  it("serves the web app at each of its routes, and responds with 404 to other paths", async () => {
    for (const url of ["/", "/play/tic-tac-toe", "/pledge", "/pledge/"]) {
      const { statusCode, body, headers } = await web.inject({ url, headers: PAGE });
      expect([statusCode, body], url).to.deep.equal([200, "<h1>COS GameNet</h1>"]);
      expect(headers["content-security-policy"]).to.contain("default-src 'none'").and.contain("'wasm-unsafe-eval'");
    }
    expect((await web.inject({ url: "/nowhere", headers: PAGE })).statusCode).to.equal(404);
    const missing = await web.inject({ url: "/nowhere", headers: { accept: "application/json" } });
    expect(missing.json()).to.include({ error: "NOT_FOUND" });
    for (const url of ["/network.json", "/assets/../network.json", "/assets/%2e%2e/network.json"]) {
      expect((await web.inject({ url })).statusCode, url).to.equal(404);
    }
  });

  for (const folder of ["files", "assets"]) {
    it(`leaves no file in /${folder} open when a connection with pipelined requests is reset`, async () => {
      const content = Buffer.alloc(500_000);
      const events = new EventEmitter();
      const opened = [] as ReadStream[];
      const path = `/${folder}/${fileIdOf(content).cid}`;
      mkdirSync(join(config.appDirectory, folder), { recursive: true });
      writeFileSync(join(config.appDirectory, path), content);
      web.get("/stalled", (_request, reply) => void events.emit("stalled", reply.raw));
      web.server.on("request", (_request, response) =>
        response.on("pipe", (source) => source instanceof ReadStream && opened.push(source)),
      );
      const origin = await web.listen({ host: "127.0.0.1", port: 0 });
      const socket = connect(Number(new URL(origin).port), "127.0.0.1");
      socket.write(["/stalled", path, path].map((url) => `GET ${url} HTTP/1.1\r\nHost: a\r\n\r\n`).join(""));
      const [stalled] = (await once(events, "stalled")) as [EventEmitter];
      // A complete download gives the pipelined requests time to open their files.
      expect((await web.inject(path)).statusCode).to.equal(200);
      socket.resetAndDestroy();
      await once(stalled, "close");
      await nextTurn();
      expect(opened.filter(({ destroyed }) => !destroyed).length).to.equal(0);
    });
  }

  it("serves precompressed assets with an immutable cache header", async () => {
    const { body, headers } = await web.inject({
      url: "/assets/main-1.js",
      headers: { "accept-encoding": "br, gzip" },
    });
    expect([body, headers["content-encoding"]]).to.deep.equal(["small", "br"]);
    expect(headers["cache-control"]).to.equal("public, max-age=31536000, immutable");
    expect((await web.inject({ url: "/assets/main-1.js" })).body).to.equal("play()");
  });

  it("forwards /rollup requests to the sequencer with the client's real IP address, and blocks path traversal", async () => {
    const asked = await web.inject({ url: "/rollup/sessions?owner=0x01", remoteAddress: "203.0.113.7" });
    expect(asked.json()).to.include({ url: "/rollup/sessions?owner=0x01", from: "203.0.113.7" });
    const spoofed = await web.inject({
      url: "/rollup",
      remoteAddress: "203.0.113.7",
      headers: { "x-forwarded-for": "198.51.100.1" },
    });
    expect(spoofed.json()).to.include({ from: "203.0.113.7" });
    for (const url of [
      "/rollup/../metrics",
      "/rollup/%2e%2e/metrics",
      "/rollup/..%2fmetrics",
      "/rollupx",
      "/sponsor/../metrics",
    ]) {
      expect((await web.inject({ url })).statusCode, url).to.be.within(400, 404);
    }
  });

  it("responds with 413 to JSON with too many values, but accepts long strings and a full JSON-RPC batch", async () => {
    const post = (url: string, payload: string) =>
      web.inject({ method: "POST", url, payload, headers: { "content-type": "application/json" } });
    for (const url of ["/rpc", "/rpc/5611", "/nowhere"]) {
      for (const payload of [
        "[".repeat(9_000) + "]".repeat(9_000),
        `[${"{},".repeat(900)}{}]`,
        `[${"0,".repeat(9_000)}0]`,
      ]) {
        expect((await post(url, payload)).statusCode, url).to.equal(413);
      }
    }
    const call = (id: number, data: string) => ({
      jsonrpc: "2.0",
      id,
      method: "eth_call",
      params: [{ data }, "latest"],
    });
    const batch = Array.from({ length: 50 }, (_, id) => call(id, "0x"));
    for (const body of [batch, call(0, `0x${"0".repeat(20_000)}`)]) {
      expect((await post("/rpc", JSON.stringify(body))).statusCode).not.to.equal(413);
    }
  });

  it("forwards a client token only to the site's own services that need it, and never to another site's sequencer [WEB-7]", async () => {
    const tokenSecretFile = join(temporaryFolder("secret-"), "token-secret");
    const token = new Tokens(loadTokenSecret(tokenSecretFile)).issue("client:1", 60);
    const seenBy = async (ownsSequencer: boolean, paths: readonly string[]) => {
      const site = await webWith({ tokenSecretFile, ownsSequencer, keeper: config.indexer });
      const requests = paths.flatMap((url) => [
        { url, headers: { authorization: `Bearer ${token}` } },
        { url, headers: { cookie: `${TOKEN_COOKIE}=${token}` } },
        { url: `${url}?token=${token}&a=1` },
      ]);
      const responses = await Promise.all(requests.map((request) => site.inject(request)));
      await site.close();
      expect(responses.map(({ statusCode }) => statusCode).join()).to.match(/^(200,?)+$/);
      return [...new Set(responses.map(({ body }) => body.split(token).length - 1))];
    };
    expect(await seenBy(true, ["/rollup/games", "/api/seen", "/sponsor/names"])).to.deep.equal([1]);
    expect(await seenBy(false, ["/rollup/games", "/keeper/polls"])).to.deep.equal([0]);
  });

  it("responds with 404 NO_SEAT_LANE to POST /rollup/seats, because it offers no priority connection for players in a game", async () => {
    const response = await web.inject({ method: "POST", url: "/rollup/seats", payload: {} });
    expect([response.statusCode, response.json<{ error: string }>().error]).to.deep.equal([404, "NO_SEAT_LANE"]);
  });

  it("adds sandbox and nosniff headers to forwarded responses", async () => {
    const { headers } = await web.inject({ url: "/rollup" });
    expect(headers["content-security-policy"]).to.match(/^sandbox;/);
    expect(headers["x-content-type-options"]).to.equal("nosniff");
    const missing = await web.inject({ url: "/nowhere", headers: PAGE });
    expect(missing.headers["content-security-policy"]).to.contain("script-src 'self'");
  });

  it("trusts X-Forwarded-For only from the configured proxy IP ranges, and rejects invalid or catch-all ranges", async () => {
    const proxies = trustedProxies.parse(["172.16.0.0/12", "fd00::/8"]);
    const behind = await webWith({ proxies });
    const headers = { "x-forwarded-for": "198.51.100.1" };
    const from = async (remoteAddress: string) =>
      (await behind.inject({ url: "/rollup", remoteAddress, headers })).json<{ from: string }>().from;
    expect([await from("172.31.0.9"), await from("fd00::2"), await from("172.32.0.9")]).to.deep.equal([
      "198.51.100.1",
      "198.51.100.1",
      "172.32.0.9",
    ]);
    await behind.close();
    for (const range of ["0.0.0.0/0", "::/0", "10.0.0.0/33", "haproxy"]) {
      expect(trustedProxies.safeParse([range]).success, range).to.equal(false);
    }
  });

  it("keeps serving requests while 200 other connections leave their requests unfinished", async () => {
    await web.listen({ host: "127.0.0.1", port: 0 });
    const { port } = web.server.address() as AddressInfo;
    const head =
      "POST /rollup/transactions HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: 1000\r\n\r\n{";
    const strangers = await Promise.all(
      Array.from({ length: 200 }, async () => {
        const socket = connect(port, "127.0.0.1");
        socket.on("error", () => undefined);
        await once(socket, "connect");
        socket.write(head);
        return socket;
      }),
    );
    const respond = await fetch(`http://127.0.0.1:${port}/rollup`);
    expect(await respond.json()).to.include({ url: "/rollup" });
    for (const socket of strangers) socket.destroy();
  });

  it("responds with 502 if the sequencer or the RPC endpoint is unavailable", async () => {
    const alone = await webWith({ sequencer: NOWHERE, rpcUrl: NOWHERE });
    const { statusCode, body } = await alone.inject({ url: "/rollup" });
    expect([statusCode, (JSON.parse(body) as { error: string }).error]).to.deep.equal([502, "UPSTREAM_UNAVAILABLE"]);
    const call = { jsonrpc: "2.0", id: 1, method: "eth_gasPrice" };
    const chain = await alone.inject({ method: "POST", url: "/rpc", payload: call });
    expect([chain.statusCode, chain.json<{ error: string }>().error]).to.deep.equal([502, "RPC_UNAVAILABLE"]);
    await alone.close();
  });

  it("redacts the RPC provider's API key if it appears in a response [WEB-3]", async () => {
    const key = "d41d8cd98f00b204";
    const echo = await startCannedEndpoint({ eth_gasPrice: `the limit of ${key} is reached` });
    const behind = await webWith({ rpcUrl: `${echo.url}/v3/${key}` });
    const payload = { jsonrpc: "2.0", id: 1, method: "eth_gasPrice" };
    const { body } = await behind.inject({ method: "POST", url: "/rpc", payload });
    expect(JSON.parse(body)).to.deep.equal({ jsonrpc: "2.0", id: 1, result: "the limit of … is reached" });
    await behind.close();
    await echo.stop();
  });

  it("responds with 502 RPC_UNAVAILABLE if an L1 RPC response is too large for its method", async () => {
    const endless = await startCannedEndpoint({ eth_gasPrice: "0".repeat(1_000_000) });
    const behind = await webWith({ rpcUrl: endless.url });
    const payload = { jsonrpc: "2.0", id: 1, method: "eth_gasPrice" };
    const respond = await behind.inject({ method: "POST", url: "/rpc", payload });
    expect([respond.statusCode, respond.json<{ error: string }>().error]).to.deep.equal([502, "RPC_UNAVAILABLE"]);
    await behind.close();
    await endless.stop();
  });

  it("rate-limits IPv6 clients by their /56 prefix", async () => {
    const from = (host: string) => ({ method: "POST", remoteAddress: `2001:db8:0:${host}` }) as const;
    const payload = { jsonrpc: "2.0", id: 1, method: "eth_gasPrice" };
    const asked: number[] = [];
    while (asked.at(-1) !== 429 && asked.length < 1_000) {
      asked.push((await web.inject({ ...from(`${asked.length % 100}::1`), url: "/rpc", payload })).statusCode);
    }
    expect(asked.at(-1)).to.equal(429);
    expect((await web.inject({ ...from("100::1"), url: "/rpc", payload })).statusCode).to.equal(200);
  });

  it("allows cross-origin requests to the network, lobby and sponsor routes, but not to the web app itself", async () => {
    const allowed = async (method: "GET" | "OPTIONS", url: string) =>
      (await web.inject({ method, url })).headers["access-control-allow-origin"];
    for (const url of ["/network", "/lobby", "/sponsor/fast-withdrawals"]) {
      expect(await allowed("GET", url), url).to.equal("*");
    }
    expect([await allowed("OPTIONS", "/sponsor/fund"), await allowed("GET", "/")]).to.deep.equal(["*", undefined]);
  });

  it("proxies only the JSON-RPC methods that the web app needs, and rejects others and state overrides with 400 [WEB-3]", async () => {
    const call = (method: string, params: readonly unknown[] = []) =>
      web.inject({ method: "POST", url: "/rpc", payload: { jsonrpc: "2.0", id: 1, method, params } });
    expect((await call("eth_gasPrice")).json()).to.have.property("result", "eth_gasPrice");
    for (const method of ["eth_getLogs", "evm_increaseTime", "eth_sendTransaction", "debug_traceBlock"]) {
      expect((await call(method)).statusCode, method).to.equal(400);
    }
    expect((await call("eth_call", [{}, "latest", {}])).statusCode).to.equal(400);
    expect((await call("eth_getStorageAt", ["0x", "0x", "latest"])).statusCode).to.equal(200);
  });

  it("validates each call of a JSON-RPC batch, and counts it against one rate limit for all chains", async () => {
    const post = (url: string, methods: readonly string[]) =>
      web.inject({ method: "POST", url, payload: methods.map((method, id) => ({ jsonrpc: "2.0", id, method })) });
    const calls = (count: number): string[] => Array<string>(count).fill("eth_gasPrice");
    expect((await post("/rpc", [...calls(1), "evm_mine"])).statusCode).to.equal(400);
    expect((await post("/rpc", calls(51))).statusCode).to.equal(400);
    expect((await post("/rpc/56", calls(1))).statusCode).to.equal(404);
    expect((await post("/rpc/5611", calls(50))).json()).to.have.length(50);
    expect((await post("/rpc", calls(11))).statusCode).to.equal(429);
    expect((await post("/rpc", calls(10))).statusCode).to.equal(200);
  });

  it("serves an account's airdrop entries, and refuses to start if an airdrop file has been tampered with", async () => {
    const airdrops = temporaryFolder("airdrops-");
    const account = `0x${"ab".repeat(20)}`;
    const file = treeFileOf([{ account, amount: 5n }]);
    const { root } = airdropTree([{ account, amount: 5n }]);
    const build = (text: string | Buffer) => {
      writeFileSync(join(airdrops, "round.json"), text);
      return webWith({ airdrops });
    };
    const serving = await build(Buffer.from(`\ufeff${file}`, "utf16le"));
    expect((await serving.inject({ url: `/airdrops/0x${"AB".repeat(20)}` })).json()).to.deep.equal([
      { index: 0, account: getAddress(account), amount: "5", proof: [], root },
    ]);
    expect((await serving.inject({ url: `/airdrops/0x${"cd".repeat(20)}` })).json()).to.deep.equal([]);
    await serving.close();
    expect(await build(file.replace('"5"', '"6"')).catch((error: Error) => error)).to.have.property(
      "code",
      "CONFIG_INVALID",
    );
  });
});
