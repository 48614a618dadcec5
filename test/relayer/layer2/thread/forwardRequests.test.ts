import { expect } from "chai";
import { connect, type AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { FastifyInstance } from "fastify";
import { createHttpApi } from "../../../../runtime/http/httpApi";
import { forwardRequests } from "../../../../relayer/layer2/thread/forwardRequests";
import { Router, type ForwardedRequest } from "../../../../relayer/layer2/sequencer/api/router";
import { MAX_REQUEST_BYTES } from "../../../../relayer/layer2/sequencer/api/requestMessages";
import { until } from "../../../support/until";

const LOOPBACK = "127.0.0.1";
const CLIENT = "203.0.113.9";
const log = { error: () => undefined };

describe("forwardRequests: passing HTTP requests to the L2 worker thread", () => {
  let front: FastifyInstance;
  let port: number;
  let asked: ForwardedRequest[];
  /** The thread answers nothing before this resolves, and has ended if it rejects. */
  let thread: () => Promise<void>;

  async function start(proxies: readonly string[]): Promise<void> {
    const routes = new Router(log);
    routes.get("/rollup", async ({ sender, query }) => ({ ip: sender.ip, query }));
    routes.post("/rollup/echo", MAX_REQUEST_BYTES, async ({ body }) => body);
    asked = [];
    thread = async () => undefined;
    front = createHttpApi(proxies, log);
    front.get("/rollup/entries", async () => "own");
    forwardRequests(front, async (request) => {
      asked.push(request);
      await thread();
      return routes.respond(structuredClone(request));
    });
    await front.listen({ host: LOOPBACK, port: 0 });
    ({ port } = front.server.address() as AddressInfo);
  }

  const get = (path: string, client = CLIENT): Promise<Response> =>
    fetch(`http://${LOOPBACK}:${port}${path}`, { headers: { "x-forwarded-for": `198.51.100.1, ${client}` } });
  const post = (body: string): Promise<Response> =>
    fetch(`http://${LOOPBACK}:${port}/rollup/echo`, { method: "POST", body });

  afterEach(() => front.close());

  for (const [source, proxies, seen] of [
    ["the socket if no proxy is trusted", [], LOOPBACK],
    ["X-Forwarded-For if the request comes from a trusted proxy", [LOOPBACK], CLIENT],
  ] as const) {
    it(`reads the client's IP address from ${source} [THREAD-4]`, async () => {
      await start(proxies);
      expect(await (await get("/rollup?a=1")).json()).to.deep.equal({ ip: seen, query: { a: "1" } });
    });
  }

  it("enforces the body size limit, passes on the thread's errors, and serves peer routes in the main thread", async () => {
    await start([]);
    expect(await (await post(JSON.stringify("a".repeat(MAX_REQUEST_BYTES - 2)))).text()).to.have.length(
      MAX_REQUEST_BYTES,
    );
    expect((await post("a".repeat(MAX_REQUEST_BYTES + 1))).status).to.equal(413);
    expect(await (await get("/rollup/unknown")).json()).to.include({ error: "NOT_FOUND" });
    expect(await (await get("/rollup/entries")).text()).to.equal("own");
  });

  it("does not let a request with over 1,000 headers smuggle a second request in its body", async () => {
    await start([]);
    const inner = `GET /rollup?inner HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: ${CLIENT}\r\n\r\n`;
    const headers = `Host: a\r\nConnection: close\r\nTrailer: x\r\n${"a:b\r\n".repeat(1_100)}`;
    const socket = connect(port, LOOPBACK);
    socket.write(`GET /rollup HTTP/1.1\r\n${headers}Content-Length: ${inner.length}\r\n\r\n${inner}`);
    expect(await text(socket)).to.match(/^HTTP\/1.1 200/);
    expect(asked.map(({ url, sender }) => [url, sender.ip])).to.deep.equal([["/rollup", LOOPBACK]]);
  });

  it("uses the client IP address that the proxy appends, even after 1,100 other headers", async () => {
    await start([LOOPBACK]);
    const chosen = `X-Forwarded-For: 198.51.100.1\r\n${"a:b\r\n".repeat(1_100)}`;
    const socket = connect(port, LOOPBACK);
    socket.write(`GET /rollup HTTP/1.1\r\nHost: a\r\nConnection: close\r\n${chosen}X-Forwarded-For: ${CLIENT}\r\n\r\n`);
    expect(await text(socket)).to.contain(`"ip":"${CLIENT}"`);
  });

  it("responds with 429 once an IP address has 1,024 pending requests, including those of a disconnected client", async () => {
    await start([LOOPBACK]);
    const { promise: busy, resolve: release } = Promise.withResolvers<void>();
    thread = () => busy;
    const socket = connect(port, LOOPBACK).resume();
    socket.write(`GET /rollup HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: ${CLIENT}\r\n\r\n`.repeat(1_100));
    await until("1,024 requests are forwarded", () => asked.length >= 1_024, {
      details: () => `${asked.length} requests`,
    });
    socket.destroy();
    expect((await get("/rollup")).status).to.equal(429);
    expect(asked).to.have.length(1_024);
    const other = get("/rollup", "203.0.113.10");
    release();
    expect((await other).status).to.equal(200);
    await until("the address is served again", async () => (await get("/rollup")).ok);
  });

  it("responds with 503 BUSY and CORS headers if the worker thread has exited", async () => {
    await start([]);
    thread = () => Promise.reject(new Error("the thread has ended"));
    const response = await post("a");
    expect([response.status, response.headers.get("access-control-allow-origin")]).to.deep.equal([503, "*"]);
    expect(await response.json()).to.include({ error: "BUSY" });
  });
});
