import { EventEmitter, once } from "node:events";
import { request } from "node:http";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect } from "chai";
import fastify from "fastify";
import { RelayerError } from "../../../runtime/errors";
import { registerErrorHandlers } from "../../../runtime/http/httpError";

describe("registerErrorHandlers", () => {
  it("responds with 400, and logs nothing, if a JSON body is nested too deeply", async () => {
    const app = fastify();
    const entries = [] as unknown[];
    registerErrorHandlers(app, { error: (entry) => entries.push(entry) });
    app.post("/", async ({ body }) => JSON.stringify(body));
    const post = async (open: string, close: string, depth: number) => {
      const payload = `${open.repeat(depth)}1${close.repeat(depth)}`;
      return (await app.inject({ method: "POST", url: "/", headers: { "content-type": "application/json" }, payload }))
        .statusCode;
    };
    const statuses = [await post("[", "]", 32), await post("[", "]", 100_000), await post('{"a":', "}", 100_000)];
    expect([statuses, entries]).to.deep.equal([[200, 400, 400], []]);
  });

  it("responds with 503 RPC_UNAVAILABLE during an RPC outage, and logs the details instead of exposing them", async () => {
    const app = fastify();
    const entries = [] as unknown[];
    registerErrorHandlers(app, { error: (entry) => entries.push(entry) });
    app.get("/", () => Promise.reject(new RelayerError("ENDPOINT_UNAVAILABLE", "rpc.example timed out")));
    const response = await app.inject("/");
    expect([response.statusCode, response.json().error, entries.length]).to.deep.equal([503, "RPC_UNAVAILABLE", 1]);
    expect(response.body).not.to.contain("rpc.example");
  });

  for (const [name, leaves, logged] of [
    ["AbortError", true, 0],
    ["AbortError", false, 1],
    ["TypeError", true, 1],
  ] as const) {
    it(`${logged === 0 ? "does not log" : "logs"} a route's ${name} if the client ${leaves ? "has disconnected" : "is still connected"}`, async () => {
      const app = fastify();
      const route = new EventEmitter();
      const entries = [] as unknown[];
      registerErrorHandlers(app, { error: (entry) => entries.push(entry) });
      app.get("/", async (_request, reply) => {
        if (leaves) await Promise.all([once(reply.raw, "close"), caller.destroy()]);
        route.emit("fails");
        throw Object.assign(new Error(), { name });
      });
      const caller = request(await app.listen({ host: "127.0.0.1", port: 0 })).on("error", () => undefined);
      caller.end();
      await once(route, "fails");
      await nextTurn();
      caller.destroy();
      await app.close();
      expect(entries).to.have.length(logged);
    });
  }
});
