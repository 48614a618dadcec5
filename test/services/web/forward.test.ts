import { once } from "node:events";
import { get, type RequestListener } from "node:http";
import { text } from "node:stream/consumers";
import { expect } from "chai";
import fastify, { type FastifyInstance } from "fastify";
import { createLog } from "../../../runtime/log/log";
import { forward } from "../../../services/web/forward";
import { listen, type Listening } from "../../support/endpoints/loopback";

const JSON_TYPE = { "content-type": "application/json" };
const SANDBOX = "sandbox; default-src 'none'; frame-ancestors 'none'";

describe("Web server: forwarding to backend services", () => {
  let upstream: Listening;
  let app: FastifyInstance;
  let origin: string;
  let listener: RequestListener;
  let warnings: string[];

  beforeEach(async () => {
    upstream = await listen((request, reply) => listener(request, reply));
    warnings = [];
    const log = createLog({ operator: "test", level: "warn" }, { write: (line) => void warnings.push(line) });
    app = fastify({ forceCloseConnections: true });
    await forward(app, "/api", upstream.url, { clock: { monotonic: () => 0 }, log, passesToken: true });
    origin = await app.listen({ host: "127.0.0.1", port: 0 });
  });
  afterEach(async () => {
    await upstream.stop();
    await app.close();
  });

  /** Returns what a browser gets of an answer, without the headers of the connection. */
  async function passed(status: number, given: Record<string, string | string[]>, path = "/api/events") {
    listener = (_, reply) => reply.writeHead(status, given).end("[]");
    const fetched = await fetch(origin + path, { redirect: "manual" });
    const own = [...fetched.headers].filter(([name]) => !/^(date|connection|keep-alive|transfer-encoding)$/.test(name));
    return { status: fetched.status, headers: Object.fromEntries(own), body: await fetched.text() };
  }

  it("forwards a request body byte for byte, with its content length", async () => {
    listener = (request, reply) =>
      void text(request).then((body) =>
        reply.writeHead(200, JSON_TYPE).end(JSON.stringify([body, request.headers["content-length"]])),
      );
    for (const type of ["application/json", "text/plain", "application/octet-stream"]) {
      for (const body of ['{ "a": 1.0 }', "[".repeat(100_000)]) {
        const fetched = await fetch(`${origin}/api/a`, { method: "POST", body, headers: { "content-type": type } });
        expect(await fetched.json(), type).to.deep.equal([body, `${body.length}`]);
      }
    }
  });

  it("strips unsafe headers from the upstream response, and adds a sandbox content security policy [WEB-1]", async () => {
    const hostile = {
      "content-type": "Application/JSON; charset=utf-16, text/html",
      "clear-site-data": '"storage"',
      "set-cookie": "a=b",
      "service-worker-allowed": "/",
      "content-security-policy": "script-src *",
      "content-disposition": 'attachment; filename="wallet.exe"',
      "cache-control": "max-age=31536000",
      "access-control-allow-origin": "https://thief.example",
      "alt-svc": 'h2="thief.example:443"',
      refresh: "0; url=https://thief.example",
      location: ["/api/a", "/api/b"],
      link: ['<?a>; rel="next"', "</api/a.js>; rel=modulepreload"],
    };
    expect(await passed(200, hostile)).to.deep.equal({
      status: 200,
      body: "[]",
      headers: {
        "content-type": "application/json; charset=utf-8",
        "content-disposition": 'inline; filename="events.json"',
        "content-encoding": "gzip",
        vary: "accept-encoding",
        "content-security-policy": SANDBOX,
        "cache-control": "no-store",
      },
    });
    for (const status of [204, 304]) {
      const { headers } = await passed(status, hostile);
      expect(headers).to.have.all.keys("content-security-policy", "cache-control");
    }
  });

  it("responds with 502 if the backend's content type or status is not allowed, and logs only the first such response", async () => {
    const types = ["text/html", "text/javascript", "image/svg+xml", "application/pdf", "application/json, text/html"];
    const responses = [
      ...types.map((type) => [200, { "content-type": type }] as const),
      [404, {}] as const,
      ...[206, 301, 302, 307, 407, 999].map((status) => [status, { ...JSON_TYPE, location: "/" }] as const),
    ];
    for (const [given, headers] of responses) {
      const { status, body } = await passed(given, headers);
      expect([status, JSON.parse(body).error], `${given} ${Object.values(headers)}`).to.deep.equal([
        502,
        "UPSTREAM_UNAVAILABLE",
      ]);
    }
    expect(warnings.map((line) => JSON.parse(line).type)).to.deep.equal(["text/html"]);
  });

  it("passes on error statuses and the ETag, Retry-After, pagination and CORS headers, and serves CSV as a download", async () => {
    const needed = {
      etag: '"0-3-17.56-9-18"',
      "retry-after": "1",
      link: '<?format=csv&subject=leaf%3A7&before=a1>; rel="next"',
      "access-control-allow-origin": "*",
      "access-control-allow-headers": "content-type",
    };
    expect((await passed(429, { ...JSON_TYPE, ...needed })).status).to.equal(429);
    const csv = { "content-type": "text/csv", ...needed };
    expect((await passed(200, csv, "/api/events?format=csv")).headers).to.include({
      ...needed,
      "cache-control": "no-cache",
      "content-disposition": 'attachment; filename="events.csv"',
    });
    expect((await passed(200, csv, "/api/wallet.exe")).headers["content-disposition"]).to.contain('"response.csv"');
  });

  it("passes on a 401 response without its WWW-Authenticate header, so that browsers show no password prompt", async () => {
    const allowed = { "access-control-allow-headers": "*, authorization" };
    const { status, headers } = await passed(401, { ...JSON_TYPE, ...allowed, "www-authenticate": "Basic" });
    expect(status).to.equal(401);
    expect(headers).to.include(allowed).and.not.to.have.property("www-authenticate");
  });

  it("streams a response, and closes the upstream connection when the client disconnects", async () => {
    const closed = new Promise((resolve) => {
      listener = ({ headers }, reply) =>
        reply
          .on("close", resolve)
          .writeHead(200, { "content-type": "text/event-stream" })
          .write(`${headers["last-event-id"]}`);
    });
    const reader = (await fetch(`${origin}/api/stream`, { headers: { "last-event-id": "7" } })).body!.getReader();
    expect(Buffer.from((await reader.read()).value!).toString()).to.equal("7");
    await reader.cancel();
    await closed;
  });

  it("does not forward the visitor's cookies or Basic credentials", async () => {
    listener = ({ headers }, reply) => reply.writeHead(200, JSON_TYPE).end(JSON.stringify(headers));
    const headers = { ...JSON_TYPE, cookie: "a=b", authorization: "Basic YTpi", "if-none-match": '"1"' };
    expect(await (await fetch(`${origin}/api/rpc`, { method: "POST", headers, body: "{}" })).json()).to.have.all.keys(
      "host",
      "connection",
      "content-type",
      "content-length",
      "if-none-match",
      "x-forwarded-for",
    );
  });

  it("never forwards a path that escapes its prefix, such as /api/../metrics [WEB-2]", async () => {
    const asked: string[] = [];
    listener = ({ url = "" }, reply) => {
      asked.push(url);
      reply.writeHead(200, JSON_TYPE).end("[]");
    };
    for (const way of ["../", "%2e%2e/", ".%2E/", "..\\", "a\\..\\..\\", "/127.0.0.1/"]) {
      await once(get(origin, { path: `/api/${way}metrics` }), "response");
    }
    expect(asked.filter((url) => !url.startsWith("/api/"))).to.deep.equal([]);
  });
});
