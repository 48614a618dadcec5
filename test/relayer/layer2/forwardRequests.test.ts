import { expect } from "chai";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import type { FastifyInstance } from "fastify";
import { WebSocket, WebSocketServer } from "ws";
import { addressBehind } from "../../../relayer/base/clientAddress";
import { createHttpApi } from "../../../relayer/base/httpApi";
import { LOOPBACK, forwardRequests } from "../../../relayer/layer2/forwardRequests";

const BODY_LIMIT = 300_000;
const CLIENT = "203.0.113.9";
const log = { error: () => undefined };

describe("Requests for layer 2's thread", () => {
  let thread: FastifyInstance;
  let front: FastifyInstance;
  let port: number | undefined;

  const listen = async (api: FastifyInstance): Promise<number> => {
    await api.listen({ host: LOOPBACK, port: 0 });
    return (api.server.address() as AddressInfo).port;
  };

  /** Starts both servers. @returns Host and port of the one that clients reach. */
  async function start(proxies: readonly string[]): Promise<string> {
    thread = createHttpApi([LOOPBACK], log);
    thread.get("/rollup", async ({ ip, query }) => ({ ip, query }));
    thread.post("/rollup/echo", { bodyLimit: BODY_LIMIT }, async ({ body }) => body);
    thread.get("/rollup/crash", async ({ socket }) => void socket.destroy());
    new WebSocketServer({ server: thread.server }).on("connection", (socket, request) => {
      socket.on("message", (text) => {
        if (String(text) === "end") socket.close(1_013, "too many");
        else socket.send(`${addressBehind([LOOPBACK], request)} ${String(text)}`);
      });
    });
    port = await listen(thread);
    front = createHttpApi(proxies, log);
    front.get("/rollup/entries", async () => "own");
    forwardRequests(front, () => port, proxies);
    return `${LOOPBACK}:${await listen(front)}`;
  }

  afterEach(async () => {
    await front.close();
    await thread.close();
  });

  for (const [proxies, seen] of [
    [[], LOOPBACK],
    [[LOOPBACK], CLIENT],
  ] as const) {
    it(`name their client as ${seen} behind ${proxies.length} trusted proxies, by HTTP and WebSocket`, async () => {
      const host = await start(proxies);
      const headers = { "x-forwarded-for": `198.51.100.1, ${CLIENT}` };
      const answer = await fetch(`http://${host}/rollup?a=1`, { headers });
      expect(await answer.json()).to.deep.equal({ ip: seen, query: { a: "1" } });
      const socket = new WebSocket(`ws://${host}/rollup/ws`, { headers });
      await once(socket, "open");
      socket.send("hello");
      expect(String((await once(socket, "message"))[0])).to.equal(`${seen} hello`);
      socket.send("end");
      expect((await once(socket, "close"))[0]).to.equal(1_013);
    });
  }

  it("have the thread's limits and errors, and leave the routes of peers to the main thread", async () => {
    const host = await start([]);
    const post = (body: string): Promise<Response> => fetch(`http://${host}/rollup/echo`, { method: "POST", body });
    expect(await (await post("a".repeat(BODY_LIMIT))).text()).to.have.length(BODY_LIMIT);
    expect((await post("a".repeat(BODY_LIMIT + 1))).status).to.equal(413);
    expect((await fetch(`http://${host}/rollup/unknown`)).status).to.equal(404);
    expect(await (await fetch(`http://${host}/rollup/entries`)).text()).to.equal("own");
  });

  it("are answered with BUSY, also to browsers, if the thread ends or is being replaced", async () => {
    const host = await start([]);
    const crashed = await fetch(`http://${host}/rollup/crash`);
    port = undefined;
    for (const answer of [crashed, await fetch(`http://${host}/rollup/echo`, { method: "POST", body: "a" })]) {
      expect([answer.status, answer.headers.get("access-control-allow-origin")]).to.deep.equal([503, "*"]);
      expect(await answer.json()).to.include({ error: "BUSY" });
    }
    const [error] = (await once(new WebSocket(`ws://${host}/rollup/ws`), "error")) as [NodeJS.ErrnoException];
    expect(error.code).to.equal("ECONNRESET");
  });
});
