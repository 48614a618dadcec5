import { once } from "node:events";
import { connect } from "node:http2";
import type { Socket } from "node:net";
import { expect } from "chai";
import { startWorker } from "../../../runtime/threads/startWorker";
import { ThreadLink } from "../../../runtime/threads/threadLink";
import { CONNECTION_LIFETIME_MS } from "../../../sdk/transport/connectionLifetime";
import { ABORTABLE_CLIENTS, CLIENTS, SOCKETS, clientCalls, type ClientCalls } from "../../support/http/clients";
import { startHttp2Server, type Http2Server } from "../../support/http/http2Server";
import { until } from "../../support/until";

const { signal: never } = new AbortController();
const namesOf = <Name extends string>(named: Record<Name, unknown>) => Object.keys(named) as Name[];

/** The clients of one thread. `end` releases the thread. */
type Clients = Omit<ClientCalls, "close"> & { readonly end: () => Promise<unknown> };

function inMainThread(): Clients {
  const calls = clientCalls();
  return { ...calls, end: calls.close };
}

function inWorkerThread(env = process.env): Clients {
  const worker = startWorker(require.resolve("../../support/http/clientThread"), { env });
  const link = new ThreadLink<ClientCalls>(worker, {});
  worker.on("error", (error) => void link.end(error));
  return {
    open: (name, target) => link.ask("open", name, target),
    send: (signal) => link.ask("send", signal),
    skip: (milliseconds) => link.ask("skip", milliseconds),
    connect: (name, target) => link.ask("connect", name, target),
    echo: (message) => link.ask("echo", message),
    end: () => worker.terminate(),
  };
}

describe("limitConnectionReuse with a server that offers HTTP/2", () => {
  let server: Http2Server;
  let clients: Clients;

  beforeEach(async () => {
    server = await startHttp2Server();
  });
  afterEach(() => server.stop());

  /** Sends a request that the server holds. `finish` responds to it, and returns "ok" or the client's error. */
  async function start(signal = never) {
    const held = server.hold();
    const outcome = clients.send(signal).then(
      () => "ok",
      (error: unknown) => error,
    );
    const failure = outcome.then((cause) => Promise.reject(new Error("the request did not arrive", { cause })));
    const { connection, respond } = await Promise.race([held, failure]);
    const finish = (status = 200): Promise<unknown> => {
      respond(status);
      return outcome;
    };
    return { connection, outcome, finish };
  }

  /** Sends requests so that one is always in flight, and returns their connections. All of them must succeed. */
  async function keepBusy(): Promise<readonly Socket[]> {
    const before = server.used.length;
    let current = await start();
    for (let count = 0; count < 5; count++) {
      const next = await start();
      expect(await current.finish()).to.equal("ok");
      current = next;
    }
    expect(await current.finish()).to.equal("ok");
    return server.used.slice(before);
  }

  /** Ends a request badly while another is in flight, and checks that only the first one's connection is retired. */
  async function expectIsolated(signal: AbortSignal, fail: (request: Awaited<ReturnType<typeof start>>) => unknown) {
    await clients.send(never);
    const healthy = await start();
    const failing = await start(signal);
    await fail(failing);
    await failing.outcome;
    expect((await keepBusy()).includes(failing.connection)).to.equal(false);
    expect(await healthy.finish()).to.equal("ok");
    await until("the failed connection is closed", () => failing.connection.destroyed);
  }

  const expectOutageIsolated = () => expectIsolated(never, ({ finish }) => finish(503));

  it("would get HTTP/2 if a client asked for it", async () => {
    const session = connect(server.target.url, { ca: server.target.cert });
    await once(session, "connect");
    expect(session.alpnProtocol).to.equal("h2");
    session.destroy();
  });

  for (const [thread, startClients] of [
    ["the main thread", inMainThread],
    ["a worker thread", inWorkerThread],
  ] as const) {
    describe(`in ${thread}`, () => {
      before(() => {
        clients = startClients();
      });
      after(() => clients.end());

      for (const name of namesOf(CLIENTS)) {
        it(`retires a connection of ${name} after status 503, and fails no other request`, async () => {
          await clients.open(name, server.target);
          await expectOutageIsolated();
        });

        it(`retires the busy connections of ${name} after their lifetime, and fails no request`, async () => {
          await clients.open(name, server.target);
          const old = new Set(await keepBusy());
          const slow = await start();
          await clients.skip(CONNECTION_LIFETIME_MS);
          const reused = (await keepBusy()).filter((connection) => old.has(connection));
          expect(reused).to.have.length(new Set(reused).size);
          expect(await slow.finish()).to.equal("ok");
          expect((await keepBusy()).includes(slow.connection)).to.equal(false);
        });
      }

      for (const name of namesOf(ABORTABLE_CLIENTS)) {
        it(`retires a connection of ${name} after an aborted request, and fails no other request`, async () => {
          await clients.open(name, server.target);
          const timeout = new AbortController();
          await expectIsolated(timeout.signal, () => timeout.abort());
        });
      }

      for (const name of namesOf(SOCKETS)) {
        it(`keeps ${name} open after status 503 and beyond the lifetime`, async () => {
          await clients.open("fetch", server.target);
          await clients.send(never);
          await clients.connect(name, server.target);
          await expectOutageIsolated();
          await clients.skip(CONNECTION_LIFETIME_MS);
          await keepBusy();
          expect(await clients.echo("hello")).to.equal("hello");
        });
      }
    });
  }

  it("leaves a connection open if a library's own dispatcher shares it between requests", async () => {
    clients = inMainThread();
    try {
      await clients.open("fetch", server.target);
      const { constructor: Agent } = Reflect.get(globalThis, Symbol.for("undici.globalDispatcher.2")) as object;
      const dispatcher = Reflect.construct(Agent, [{ allowH2: true }]) as NonNullable<RequestInit["dispatcher"]>;
      const send = async () => void (await (await fetch(server.target.url, { dispatcher })).text());
      clients = { ...clients, send };
      await (await start()).finish(503);
      await send();
      expect(new Set(server.used).size).to.equal(1);
    } finally {
      await clients.end();
    }
  });

  it("keeps the proxy of fetch if NODE_USE_ENV_PROXY is set", async () => {
    clients = inWorkerThread({ NODE_USE_ENV_PROXY: "1", https_proxy: server.target.proxy });
    try {
      await clients.open("fetch", server.target);
      await expectOutageIsolated();
      expect(server.tunnels.length).to.be.at.least(new Set(server.used).size);
    } finally {
      await clients.end();
    }
  });
});
