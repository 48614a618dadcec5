import { once } from "node:events";
import type { RequestListener, ServerResponse } from "node:http";
import { Socket, connect } from "node:net";
import { text } from "node:stream/consumers";
import { expect } from "chai";
import { pino } from "pino";
import { EndpointPool } from "../../../runtime/chain/endpoints/endpointPool";
import { RpcClient } from "../../../runtime/chain/endpoints/rpc";
import { closeWhenMoved } from "../../../runtime/http/closeWhenMoved";
import { serviceFetch } from "../../../runtime/http/fetchFor";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { httpRequest } from "../../../runtime/http/httpRequest";
import { CONNECTION_LIFETIME_MS } from "../../../sdk/transport/connectionLifetime";
import { isReusable, limitConnectionReuse } from "../../../sdk/transport/connectionReuse";
import { s3Bucket } from "../../../services/files/store/s3Bucket";
import { forward } from "../../../services/web/forward";
import { listen, type Listening } from "../../support/endpoints/loopback";
import { etagOf } from "../../support/store/s3";

const { signal } = new AbortController();
const log = pino({ level: "silent" });

describe("HTTP connections", () => {
  let server: Listening | undefined;
  /** The connection of each request so far. */
  let connections: Socket[];

  async function serve(listener: RequestListener): Promise<string> {
    connections = [];
    server = await listen((request, response) => {
      connections.push(request.socket);
      listener(request, response.setHeader("content-type", "application/json"));
    });
    return server.url;
  }

  /** Serves JSON-RPC with status 200. */
  const serveRpc = (outcome: object) =>
    serve(async (request, response) => {
      const { id } = JSON.parse(await text(request)) as { id: number };
      response.end(JSON.stringify({ jsonrpc: "2.0", id, ...outcome }));
    });

  /** Sends six requests in turn, and returns the number of connections that they have used. */
  async function connectionsUsedBy(send: () => Promise<unknown>): Promise<number> {
    for (let count = 0; count < 6; count++) await send().catch(() => undefined);
    expect(connections).to.have.length(6);
    return new Set(connections).size;
  }

  afterEach(async () => {
    await server?.stop();
    server = undefined;
  });

  const CLIENTS: Record<string, (url: string) => Promise<() => Promise<unknown>>> = {
    httpRequest: async (url) => async () => text((await httpRequest(new URL(url), signal)).body),
    serviceFetch: async (url) => () => serviceFetch(url, { method: "GET", headers: {}, signal }),
    fetch: async (url) => {
      limitConnectionReuse();
      return async () => (await fetch(url)).text();
    },
    "the web server's proxy": async (url) => {
      const app = createHttpApi([], log);
      await forward(app, "/api", url, { clock: { monotonic: () => 0 }, log });
      return () => app.inject("/api/games");
    },
  };
  for (const [name, open] of Object.entries(CLIENTS)) {
    for (const status of [502, 503, 408]) {
      it(`of ${name} are not used again after status ${status}`, async () => {
        const url = await serve((_, response) => response.writeHead(status).end("{}"));
        expect(await connectionsUsedBy(await open(url))).to.equal(6);
      });
    }

    it(`of ${name} stay in use after status 404`, async () => {
      const url = await serve((_, response) => response.writeHead(404).end("{}"));
      // undici opens a second connection if a request follows a response within the same turn of the event loop.
      expect(await connectionsUsedBy(await open(url))).to.be.at.most(2);
    });
  }

  it("to an object store are replaced between the attempts of one request", async () => {
    const url = await serve((_, response) =>
      response.writeHead(connections.length < 4 ? 503 : 200, { etag: etagOf("found") }).end("found"),
    );
    const bucket = s3Bucket({ url, region: "here", accessKeyId: "id", secretAccessKey: "key" }, log);
    expect(`${await bucket.get("object")}`).to.equal("found");
    expect(new Set(connections).size).to.equal(4);
  });

  for (const [response, outcome, count] of [
    ["a node's own error", { error: { code: -32_000, message: "the node is syncing" } }, 6],
    ["a response without a result", {}, 6],
    ["a revert", { error: { code: 3, message: "execution reverted" } }, 1],
    ["an unknown method", { error: { code: -32_601, message: "method not found" } }, 1],
  ] as const) {
    it(`to an RPC endpoint ${count === 1 ? "stay in use" : "are not used again"} after ${response}`, async () => {
      const client = new RpcClient(await serveRpc(outcome), 60_000);
      expect(await connectionsUsedBy(() => client.request("eth_call", [{}], signal))).to.equal(count);
    });
  }

  it("to an RPC endpoint are not used again after a well-formed response for another chain", async () => {
    const pool = new EndpointPool({ chainId: 56n, endpoints: [await serveRpc({ result: "0x1" })], timeoutMs: 60_000 });
    const ask = () => pool.first((endpoint) => endpoint.ask("eth_blockNumber", [], signal), signal);
    expect(await connectionsUsedBy(ask)).to.equal(6);
  });

  it("that are discarded while another response is being read are closed after that response", async () => {
    const responses: ServerResponse[] = [];
    const url = new URL(
      await serve((_, response) => {
        responses.push(response);
        if (responses.length === 2) response.write("{");
        else response.end("{}");
      }),
    );
    const first = await httpRequest(url, signal);
    await text(first.body);
    const second = await httpRequest(url, signal);
    first.discardConnection?.();
    responses[1]?.end("}");
    expect(await text(second.body)).to.equal("{}");
    await text((await httpRequest(url, signal)).body);
    expect(connections.map((connection) => connection === connections[0])).to.deep.equal([true, true, false]);
  });

  it("are closed after the first response beyond their lifetime", () => {
    const socket = new Socket();
    const times = [0, CONNECTION_LIFETIME_MS - 1, CONNECTION_LIFETIME_MS];
    expect(times.map((now) => isReusable(socket, 200, now))).to.deep.equal([true, true, false]);
  });

  it("of a subscription are closed only once their host name has other addresses", async () => {
    const socket = connect(Number(new URL(await serve(() => undefined)).port), "127.0.0.1");
    await once(socket, "connect");
    const lookups = [["192.0.2.1", "127.0.0.1"], undefined, ["192.0.2.1"], ["127.0.0.1"]];
    const resolve = async () => lookups.shift() ?? Promise.reject(new Error("the lookup failed"));
    await closeWhenMoved(socket, "sequencer.example", { sleep: async () => undefined }, resolve);
    expect(socket.destroyed).to.equal(true);
    expect(lookups).to.have.length(1);
  });
});
