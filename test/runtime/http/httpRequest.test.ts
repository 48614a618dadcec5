import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer, type RequestListener, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { mock } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { inspect, promisify } from "node:util";
import { gzipSync } from "node:zlib";
import { expect } from "chai";
import {
  ResponseTooLargeError,
  readResponseText,
  httpRequest,
  requestOnce,
  siteRequest,
  type SendRequest,
} from "../../../runtime/http/httpRequest";
import { ConnectionPool } from "../../../runtime/http/outbound/connectionPool";

const MAX_BYTES = 10_000;
const GZIP = { "content-encoding": "gzip" };

describe("httpRequest", () => {
  let server: Server;
  let end: AbortController;
  const environment = process.env;
  // Without the proxy that this machine may have.
  before(() => {
    process.env = {};
  });
  after(() => {
    process.env = environment;
  });
  afterEach(() => server.close().closeAllConnections());

  async function serve(listener: RequestListener, host = "127.0.0.1"): Promise<URL> {
    end = new AbortController();
    server = createServer({ keepAliveTimeout: 0 }, listener).listen(0, "127.0.0.1");
    await once(server, "listening");
    return new URL(`http://${host}:${(server.address() as AddressInfo).port}`);
  }
  const ask = async (listener: RequestListener, host?: string) => httpRequest(await serve(listener, host), end.signal);
  const outcome = (listener: RequestListener): Promise<unknown> =>
    ask(listener)
      .then((response) => readResponseText(response, MAX_BYTES))
      .catch((error: unknown) => error);

  describe("if the server closes a reused connection instead of responding", () => {
    afterEach(() => mock.restoreAll());

    /** Makes a second request after `idleMs`, and returns the number of the request that the server has responded to. */
    async function secondAfter(idleMs: number, send: SendRequest = httpRequest): Promise<unknown> {
      let requests = 0;
      const url = await serve(({ socket }, reply) => (++requests === 2 ? socket.destroy() : reply.end(`${requests}`)));
      await readResponseText(await send(url, end.signal), MAX_BYTES);
      await nextTurn();
      const later = performance.now() + idleMs;
      mock.method(performance, "now", () => later);
      return send(url, end.signal, "{}").then(
        (response) => readResponseText(response, MAX_BYTES),
        (error: NodeJS.ErrnoException) => error.code,
      );
    }

    it("repeats the request if the connection had been idle for five seconds", async () => {
      expect(await secondAfter(5_000)).to.equal("3");
    });

    for (const [name, send] of Object.entries({ requestOnce, siteRequest })) {
      it(`does not repeat a request of ${name}`, async () => {
        expect(await secondAfter(5_000, send)).to.equal("UND_ERR_SOCKET");
      });
    }

    it("fails if the connection had just been used", async () => {
      expect(await secondAfter(0)).to.equal("UND_ERR_SOCKET");
    });
  });

  it("reuses a connection that has been idle for 25 seconds", async () => {
    const url = await serve(({ socket }, reply) => reply.end(`${socket.remotePort}`));
    const portUsed = async () => readResponseText(await httpRequest(url, end.signal), MAX_BYTES);
    const first = await portUsed();
    await nextTurn();
    const later = performance.now() + 25_000;
    const clock = mock.method(performance, "now", () => later);
    expect(await portUsed().finally(() => clock.mock.restore())).to.equal(first);
  });

  it("sends the credentials in a URL as basic authentication, and leaves the URL out of an error", async () => {
    const url = await serve(({ url, headers, socket }, reply) =>
      url === "/" ? reply.end(headers.authorization) : socket.destroy(),
    );
    url.username = "user";
    url.password = "secret%40";
    expect(await readResponseText(await httpRequest(url, end.signal), MAX_BYTES)).to.equal(
      `Basic ${btoa("user:secret@")}`,
    );
    const error = await httpRequest(new URL("/secret?secret", url), end.signal).catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(Error);
    expect(inspect(error, { depth: null })).not.to.include("secret");
  });

  it("installs no global dispatcher, which fetch and Hardhat would use", async () => {
    const url = await serve((_, reply) => reply.end());
    const program = `
      const dispatchers = () => [1, 2].map((version) => globalThis[Symbol.for("undici.globalDispatcher." + version)]);
      const { undici } = require("./runtime/http/outbound/undici.ts");
      const before = dispatchers();
      const { Client, request } = undici();
      request.call(new Client("${url.origin}"), { method: "GET", path: "/" }).then(() => {
        console.log(dispatchers().every((dispatcher, at) => dispatcher === before[at]));
      });`;
    const { stdout } = await promisify(execFile)(process.execPath, ["--require", "tsx/cjs", "--eval", program]);
    expect(stdout).to.equal("true\n");
  });

  it("closes a stalled connection in the middle of a response if its pool limits that", async () => {
    const url = await serve((_, reply) => reply.write("first"));
    const pool = new ConnectionPool({ stalledMs: 50 });
    const reading = pool.send(url, { method: "GET", path: "/", signal: end.signal }).then(({ body }) => body.toArray());
    expect(await reading.catch((error: unknown) => error)).to.be.instanceOf(Error);
  });

  it("drops a byte order mark", async () => {
    expect(await outcome((_, reply) => reply.end("\uFEFF{}"))).to.equal("{}");
  });

  it("decompresses a gzip response", async () => {
    expect(await outcome((_, reply) => reply.writeHead(200, GZIP).end(gzipSync("größer")))).to.equal("größer");
  });

  it("requests gzip compression, except from a loopback address", async () => {
    const echo: RequestListener = ({ headers }, reply) => reply.end(headers["accept-encoding"]);
    expect(await outcome(echo)).to.equal("");
    server.close().closeAllConnections();
    // Another name of the same server.
    expect(await readResponseText(await ask(echo, "0.0.0.0"), MAX_BYTES)).to.equal("gzip");
  });

  it("does not decompress the response to a siteRequest, whose callers have no size limit", async () => {
    const compressed = gzipSync(Buffer.alloc(MAX_BYTES));
    const url = await serve((_, reply) => reply.writeHead(200, GZIP).end(compressed));
    const { body } = await siteRequest(url, end.signal);
    expect(Buffer.concat(await body.toArray()).length).to.equal(compressed.length);
  });

  it("decompresses a large response (six blobs) into at most 12 chunks, even if it arrives in small chunks", async () => {
    const text = randomBytes(6 * 131_072).toString("hex");
    const compressed = gzipSync(text);
    const { body } = await ask((_, reply) => {
      reply.writeHead(200, GZIP);
      for (let at = 0; at < compressed.length; at += 4_096) reply.write(compressed.subarray(at, at + 4_096));
      reply.end();
    });
    const pieces: Buffer[] = [];
    await once(
      body.on("data", (piece: Buffer) => pieces.push(piece)),
      "end",
    );
    expect(Buffer.concat(pieces).equals(Buffer.from(text))).to.equal(true);
    expect(pieces.length).to.be.at.most(12);
  });

  it("streams a gzip response that arrives byte by byte and never ends, instead of buffering it", async () => {
    const text = randomBytes(2_000);
    // The chunks are framed by hand, because Node's HTTP server merges consecutive writes.
    const { body } = await ask(({ socket }) => {
      socket.write("HTTP/1.1 200 OK\r\ncontent-encoding: gzip\r\ntransfer-encoding: chunked\r\n\r\n");
      for (const byte of gzipSync(text)) socket.write(`1\r\n${String.fromCharCode(byte)}\r\n`, "latin1");
    });
    const [piece] = (await once(body, "data")) as [Buffer];
    body.destroy();
    expect(piece).to.deep.equal(text.subarray(0, piece.length));
  });

  it("throws ResponseTooLargeError if the decompressed response exceeds the size limit", async () => {
    const bomb = gzipSync(Buffer.alloc(100 * MAX_BYTES));
    expect(await outcome((_, reply) => reply.writeHead(200, GZIP).end(bomb))).to.be.instanceOf(ResponseTooLargeError);
  });

  it("throws ResponseTooLargeError for a huge gzip response that decompresses to nothing", async () => {
    const empty = Buffer.concat(Array<Buffer>(300_000).fill(gzipSync("")));
    expect(await outcome((_, reply) => reply.writeHead(200, GZIP).end(empty))).to.be.instanceOf(ResponseTooLargeError);
  });

  it("does not follow redirects", async () => {
    const { status } = await ask(({ url }, reply) =>
      reply.writeHead(url === "/" ? 302 : 200, { location: "/a" }).end(),
    );
    expect(status).to.equal(302);
  });

  for (const [fault, text] of [
    ["is shorter than its content-length header", "200 OK\r\ncontent-length: 9\r\n\r\nhalf"],
    [
      "has a gzip content-encoding header but an uncompressed body",
      "200 OK\r\ncontent-encoding: gzip\r\ncontent-length: 5\r\n\r\nplain",
    ],
    ["switches protocols", "101 Switching Protocols\r\nconnection: upgrade\r\nupgrade: other\r\n\r\n"],
  ]) {
    it(`throws for a response that ${fault}`, async () => {
      expect(await outcome(({ socket }) => socket.end(`HTTP/1.1 ${text}`))).to.be.instanceOf(Error);
    });
  }

  it("stops reading a body that never ends when its signal aborts", async () => {
    const reading = readResponseText(await ask((_, reply) => reply.write("first")), MAX_BYTES);
    end.abort();
    expect(await reading.catch((error: unknown) => error)).to.be.instanceOf(Error);
  });
});
