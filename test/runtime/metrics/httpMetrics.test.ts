import { expect } from "chai";
import type { FastifyInstance } from "fastify";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { serveMetrics } from "../../../runtime/metrics/httpMetrics";

describe("serveMetrics", () => {
  let app: FastifyInstance;
  let origin: string;

  beforeEach(async () => {
    app = createHttpApi([], { error: () => undefined });
    serveMetrics(app);
    app.get("/items/:id", async () => ({}));
    app.get("/broken", () => Promise.reject(new Error("broken")));
    origin = await app.listen({ host: "127.0.0.1", port: 0 });
  });

  afterEach(() => app.close());

  it("reports requests, errors and latency by route pattern, without putting client-supplied paths in labels", async () => {
    for (const path of ["/items/1", "/items/2?token=secret", "/broken", "/unknown-path"]) await fetch(origin + path);
    const text = await (await fetch(`${origin}/metrics`)).text();
    expect(text.split("\n")).to.include.members([
      'http_requests_total{route="/items/:id",status="200"} 2',
      'http_requests_total{route="/broken",status="500"} 1',
      'http_requests_total{route="unmatched",status="404"} 1',
      'http_request_duration_seconds_count{route="/items/:id"} 2',
    ]);
    expect(text).to.contain("process_resident_memory_bytes").and.not.contain("secret").and.not.contain("unknown-path");
  });

  for (const header of ["x-forwarded-for", "forwarded", "x-real-ip"]) {
    it(`responds with 404 to a /metrics request that has the proxy header ${header}`, async () => {
      expect((await fetch(`${origin}/metrics`, { headers: { [header]: "127.0.0.1" } })).status).to.equal(404);
    });
  }

  it("responds with 404 to a /metrics request from a remote IP address", async () => {
    expect((await app.inject({ url: "/metrics", remoteAddress: "203.0.113.1" })).statusCode).to.equal(404);
  });
});
