import { expect } from "chai";
import { Router, type ForwardedRequest } from "../../../../../relayer/layer2/sequencer/api/router";
import { anonymousClient } from "../../../../../runtime/http/client";
import { HttpError } from "../../../../../runtime/http/httpError";

describe("Sequencer API: Router", () => {
  const MAX_BYTES = 16;
  let logged: unknown[];
  let router: Router;

  beforeEach(() => {
    logged = [];
    router = new Router({ error: ({ error }) => logged.push(error) });
    router.get("/leaves/:index", ({ params, query }) => ({ params, query }));
    router.post("/echo", MAX_BYTES, ({ body }) => (body instanceof Uint8Array ? { bytes: [...body] } : { body }));
    router.get("/late", () => Promise.reject(new HttpError(400, "WRONG_TIME", "Too late.", { now: 7 })));
    router.get("/broken", () => Promise.reject(new Error("a secret")));
  });

  async function ask(method: ForwardedRequest["method"], url: string, contentType?: string, text?: string) {
    const body = text === undefined ? undefined : Buffer.from(text);
    const response = await router.respond({ method, url, sender: anonymousClient("127.0.0.1"), contentType, body });
    return { status: response.status, ...(JSON.parse(response.body) as object) };
  }

  it("passes the path's parameters and the query to a route, for GET and HEAD requests", async () => {
    for (const method of ["GET", "HEAD"] as const) {
      const response = await ask(method, "/leaves/5?after=2");
      expect(response).to.deep.equal({ status: 200, params: { index: "5" }, query: { after: "2" } });
    }
  });

  it("parses JSON that is sent as JSON or as plain text, and passes binary bodies on", async () => {
    for (const type of ["application/json", "Application/JSON; charset=utf-8", "text/plain;charset=UTF-8"]) {
      expect(await ask("POST", "/echo", type, "[1]")).to.deep.equal({ status: 200, body: [1] });
    }
    expect(await ask("POST", "/echo", "application/octet-stream", "a")).to.deep.equal({ status: 200, bytes: [97] });
  });

  it("rejects a body that is too large, malformed or of another type", async () => {
    const text = JSON.stringify("a".repeat(MAX_BYTES - 1));
    expect(await ask("POST", "/echo", "application/json", text)).to.include({ status: 413, error: "BAD_REQUEST" });
    expect(await ask("POST", "/echo", "application/json", "{")).to.include({ status: 400, error: "BAD_REQUEST" });
    expect(await ask("POST", "/echo", "text/html", "1")).to.include({ status: 415, error: "BAD_REQUEST" });
  });

  it("responds with 404 to an unknown path, a wrong method or a malformed URL", async () => {
    for (const url of ["/unknown", "/echo", "/leaves/%zz", `/leaves/${"1".repeat(200)}`]) {
      expect(await ask("GET", url)).to.include({ status: 404, error: "NOT_FOUND" });
    }
  });

  it("returns the details of an HttpError, but only logs those of any other error and responds with 500", async () => {
    expect(await ask("GET", "/late")).to.deep.equal({ status: 400, error: "WRONG_TIME", message: "Too late.", now: 7 });
    const response = await ask("GET", "/broken");
    expect(response).to.include({ status: 500, error: "INTERNAL" });
    expect(JSON.stringify(response)).to.not.contain("secret");
    expect(logged).to.have.length(1);
  });
});
