import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { expect } from "chai";
import { serviceFetch, commandFetch, streamingFetcherOf } from "../../../runtime/http/fetchFor";
import { requestOnce } from "../../../runtime/http/httpRequest";
import { listen, type Listening } from "../../support/endpoints/loopback";

describe("serviceFetch", () => {
  /** Resolves to the body of the response, or to the error. */
  async function resultOf(listener: RequestListener, signal = new AbortController().signal): Promise<unknown> {
    const server = createServer(listener).listen(0, "127.0.0.1");
    await once(server, "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    return serviceFetch(url, { method: "GET", headers: {}, signal })
      .then((response) => response.text())
      .catch((error: unknown) => error)
      .finally(() => server.close().closeAllConnections());
  }

  it("decodes a character that is split between two chunks", async () => {
    const bytes = Buffer.from("棋");
    const split: RequestListener = (_, response) =>
      response.write(bytes.subarray(0, 1), () => response.end(bytes.subarray(1)));
    expect(await resultOf(split)).to.equal("棋");
  });

  it("rejects if the connection ends before the body does", async () => {
    expect(await resultOf((_, response) => response.write("a", () => response.destroy()))).to.be.instanceOf(Error);
  });

  it("rejects if the signal aborts before the request, or while the body is incomplete", async () => {
    expect(await resultOf((_, response) => response.end(), AbortSignal.abort())).to.be.instanceOf(Error);
    const late = new AbortController();
    const stalled: RequestListener = (_, response) => response.write("a", () => late.abort());
    expect(await resultOf(stalled, late.signal)).to.be.instanceOf(Error);
  });
});

describe("streamingFetcherOf", () => {
  it("rejects an invalid status, and closes the connection", async () => {
    const closed = Promise.withResolvers<void>();
    const server = await listen((_, response) => {
      response.once("close", closed.resolve);
      response.writeHead(600).write("a");
    });
    const { signal } = new AbortController();
    const request = streamingFetcherOf(requestOnce)(server.url, { method: "GET", headers: {}, signal });
    expect(await request.catch((error: unknown) => error)).to.be.instanceOf(Error);
    await closed.promise;
    await server.stop();
  });
});

describe("Fetchers and redirects", () => {
  const { signal } = new AbortController();
  const post = { method: "POST", headers: { authorization: "token" }, body: "sent", signal };
  let target: Listening;
  let redirecting: Listening;

  before(async () => {
    target = await listen(async (request, response) =>
      response.end(`${request.method} ${await text(request)} ${request.headers.authorization}`),
    );
    // The path is the status to respond with.
    redirecting = await listen(({ url = "" }, response) =>
      response.writeHead(Number(url.slice(1)), { location: url === "/308" ? url : target.url }).end(),
    );
  });
  after(() => Promise.all([target.stop(), redirecting.stop()]));

  it("serviceFetch and a streaming fetcher follow no redirect", async () => {
    for (const fetcher of [serviceFetch, streamingFetcherOf(requestOnce)]) {
      const response = await fetcher(`${redirecting.url}/307`, post);
      expect([response.status, await response.text()]).to.deep.equal([307, ""]);
    }
  });

  it("commandFetch follows a redirect, and gives another origin no authorization", async () => {
    expect(await (await commandFetch(`${redirecting.url}/307`, post)).text()).to.equal("POST sent undefined");
    expect(await (await commandFetch(`${redirecting.url}/303`, post)).text()).to.equal("GET  undefined");
  });

  it("commandFetch rejects an endless redirect", async () => {
    expect(await commandFetch(`${redirecting.url}/308`, post).catch((error: unknown) => error)).to.be.instanceOf(Error);
  });

  it("a streaming fetcher returns a response without a body for status 204", async () => {
    expect((await streamingFetcherOf(requestOnce)(`${redirecting.url}/204`, post)).body).to.equal(null);
  });
});
