import type { AddressInfo } from "node:net";
import { expect } from "chai";
import fastify, { type FastifyInstance, type FastifyRequest } from "fastify";
import { OutageMonitor, type SequencerHealth } from "../../../../relayer/layer2/probe/outageMonitor";
import { newProbeKey, ping, PING_PATH, pingResponse } from "../../../../relayer/layer2/probe/ping";
import { TimedOut } from "../../../../runtime/async/abort";
import { Tokens } from "../../../../runtime/http/tokens";
import { createLog } from "../../../../runtime/log/log";
import { Metrics } from "../../../../runtime/metrics/metrics";

describe("Sequencer reachability probe (ping)", () => {
  const key = newProbeKey();
  const tokens = new Tokens("secret");
  const { signal } = new AbortController();
  let app: FastifyInstance;

  beforeEach(() => {
    app = fastify();
  });
  afterEach(() => app.close());

  const servePing = (own: string) => app.get(PING_PATH, async ({ query }) => pingResponse(query, own));

  /** Starts the server on IPv4 only, and returns a function that resolves to true if a probe succeeds. */
  async function serve(): Promise<() => Promise<boolean>> {
    app.get("/health", async () => ({}));
    await app.listen({ host: "127.0.0.1", port: 0 });
    const origin = `http://localhost:${(app.server.address() as AddressInfo).port}`;
    return () =>
      ping({ origin, key, tokens }, signal).then(
        () => true,
        () => false,
      );
  }

  it("opens a new connection for each probe, and fails once the server stops listening", async () => {
    const subjects = [] as unknown[];
    const sockets = new Set<unknown>();
    app.addHook("onRequest", async ({ headers, socket }) => {
      subjects.push(tokens.subjectOf(headers.authorization?.replace("Bearer ", "") ?? ""));
      sockets.add(socket);
    });
    servePing(key);
    const succeeds = await serve();
    expect([await succeeds(), await succeeds(), sockets.size]).to.deep.equal([true, true, 2]);
    expect(subjects).to.deep.equal(["seat:probe", undefined, undefined, "seat:probe", undefined, undefined]);
    await app.close();
    expect(await succeeds()).to.equal(false);
  });

  it("fails if a proxy replays a cached response", async () => {
    let cached: unknown;
    app.addHook("onSend", async ({ headers }, _reply, body) => {
      if (!headers.authorization) return body;
      cached ??= body;
      return cached;
    });
    servePing(key);
    const succeeds = await serve();
    expect([await succeeds(), await succeeds()]).to.deep.equal([true, false]);
  });

  for (const [name, isBlocked] of Object.entries<(request: FastifyRequest) => boolean>({
    "the sequencer's reserved queue for seated players": ({ headers }) => headers.authorization !== undefined,
    "the sequencer's public queue": ({ headers, url }) => headers.authorization === undefined && url !== "/health",
    "the web server's /health route": ({ url }) => url === "/health",
  })) {
    it(`fails if only ${name} is blocked [SEQ-8]`, async () => {
      app.addHook("onRequest", async (request, reply) => (isBlocked(request) ? reply.status(503).send() : undefined));
      servePing(key);
      expect(await (await serve())()).to.equal(false);
    });
  }

  for (const [name, route] of Object.entries<() => unknown>({
    "a response from another sequencer": () => servePing(newProbeKey()),
    "a maintenance page with status 200": () => app.get("/*", async () => "<h1>Down for maintenance</h1>"),
    "an error page with status 503": () => app.get("/*", (_request, reply) => reply.status(503).send("down")),
    "an echo of its request": () => app.get("/*", async ({ query }) => query),
    "no response because the connection is closed": () => app.get("/*", ({ socket }) => void socket.destroy()),
  })) {
    it(`fails if it receives ${name}`, async () => {
      route();
      expect(await (await serve())()).to.equal(false);
    });
  }
});

describe("OutageMonitor", () => {
  it("counts the sequencer's outage seconds by cause and its failures by duty, excluding time as a standby, and logs a long outage once", async () => {
    const metrics = new Metrics();
    const lines = [] as { readonly level: string }[];
    const end = new AbortController();
    let now = 0;
    const sleep = async (milliseconds: number): Promise<void> => {
      now += milliseconds;
      if (now >= 60_000) end.abort();
    };
    const errors = new Set<string | undefined>();
    const monitor: OutageMonitor = new OutageMonitor({
      metrics,
      clock: { now: () => now, monotonic: () => now, sleep },
      log: createLog({ operator: "test", level: "info" }, { write: (line) => lines.push(JSON.parse(line)) }),
      probe: {
        origin: "https://play.example",
        send: async () => (now >= 10_000 && now < 40_000 ? Promise.reject(new Error("refused")) : undefined),
      },
      report: async (hasSucceeded): Promise<SequencerHealth> => {
        errors.add(monitor.status.probeError);
        if (now < 2_000) throw new Error("the thread is being restarted");
        if (now >= 50_000 && now < 53_000) throw new TimedOut(2_000);
        if (now >= 40_000 && now < 50_000) return { outage: "standby", failing: ["sign"] };
        if (now >= 55_000) return { outage: undefined, failing: ["post"] };
        return hasSucceeded ? { outage: undefined, failing: [] } : { outage: "unreachable", failing: ["reach"] };
      },
    });
    await monitor.run(end.signal);
    const { values } = await metrics.l2TimeoutsSuspended.get();
    const seconds = Object.fromEntries(values.map(({ labels, value }) => [labels.cause, value]));
    expect(seconds).to.deep.equal({ recovering: 2, unreachable: 30, stalled: 3, layer1: 0, full: 0, lease: 0 });
    const failing = (await metrics.l2DutyFailing.get()).values.filter(({ value }) => value > 0);
    const byDuty = Object.fromEntries(failing.map(({ labels, value }) => [labels.duty, value]));
    expect(byDuty).to.deep.equal({ reach: 30, execute: 3, post: 5 });
    expect(lines.map(({ level }) => level)).to.deep.equal(["warn", "info"]);
    expect([...errors]).to.deep.equal([undefined, "refused"]);
  });
});
