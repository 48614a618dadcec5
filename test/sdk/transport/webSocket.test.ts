import { once } from "node:events";
import { mock } from "node:test";
import { expect } from "chai";
import { WebSocket } from "ws";
import { connectPeer, servePeers, type PeerServer } from "../../../sdk/transport/webSocketServer";
import type { SocketLike } from "../../../sdk/transport/reconnectingSocket";
import { WebSocketTransport, keepConnected } from "../../../sdk/transport/webSocketTransport";
import type { Transport } from "../../../sdk/transport/transport";
import { until } from "../../support/until";

/** A text longer than the limit of a frame. */
const OVERSIZED = "x".repeat(100_000);
const TEXTS = Array.from({ length: 50 }, (_, index) => `text ${index}`);
/** Close codes: connection lost, and frame too long. */
const CLOSE = { abnormal: 1006, tooBig: 1009 } as const;

/** Records received texts, and lets tests wait for them. */
class Ear {
  readonly texts: string[] = [];
  opened = 0;

  constructor(transport: Transport) {
    transport.onText((text) => void this.texts.push(text));
    transport.onOpen(() => {
      this.opened += 1;
    });
  }

  async untilOpened(count: number): Promise<void> {
    await until(`connection ${count} is open`, () => this.opened >= count);
  }

  async untilReceived(count: number): Promise<void> {
    await until(`text ${count} arrives`, () => this.texts.length >= count);
  }
}

/** A socket controlled by the test. */
class FakeSocket implements SocketLike {
  readonly readyState = 0;
  private readonly listeners: { readonly type: string; readonly listener: (event: { data: unknown }) => void }[] = [];

  send(): void {}

  close(): void {}

  addEventListener(type: string, listener: (event: { readonly data: unknown }) => void): void {
    this.listeners.push({ type, listener });
  }

  fire(type: string): void {
    for (const each of this.listeners) if (each.type === type) each.listener({ data: "text" });
  }
}

describe("WebSocketTransport", () => {
  let server: PeerServer;
  let stopped: AbortController;
  let alice: WebSocketTransport;
  let bob: WebSocketTransport;

  beforeEach(async () => {
    stopped = new AbortController();
    alice = new WebSocketTransport();
    bob = new WebSocketTransport();
    server = await servePeers(peers());
  });

  afterEach(async () => {
    stopped.abort();
    await server.close();
  });

  const peers = (): ReadonlyMap<string, WebSocketTransport> =>
    new Map([
      ["/alice", alice],
      ["/bob", bob],
    ]);
  const url = (path: string): string => `ws://127.0.0.1:${server.port}${path}`;
  const connect = (path: string): WebSocketTransport => connectPeer(url(path), stopped.signal);
  /** Opens a plain socket, without the SDK. */
  const raw = async (path: string): Promise<WebSocket> => {
    const socket = new WebSocket(url(path));
    socket.on("error", () => undefined);
    await once(socket, "open");
    return socket;
  };
  const closeCode = async (socket: WebSocket): Promise<number> => ((await once(socket, "close")) as [number])[0];

  it("delivers messages in both directions, intact and in order", async () => {
    const client = connect("/alice");
    const here = new Ear(client);
    const there = new Ear(alice);
    await Promise.all([here.untilOpened(1), there.untilOpened(1)]);
    for (const text of TEXTS) {
      client.send(text);
      alice.send(`${text} back`);
    }
    await Promise.all([here, there].map((ear) => ear.untilReceived(TEXTS.length)));
    expect(there.texts).to.deep.equal(TEXTS);
    expect(here.texts).to.deep.equal(TEXTS.map((text) => `${text} back`));
  });

  it("routes each peer to its own transport by URL path", async () => {
    const one = new Ear(connect("/alice"));
    const two = new Ear(connect("/bob"));
    await Promise.all([one, two].map((ear) => ear.untilOpened(1)));
    alice.send("for alice");
    bob.send("for bob");
    await Promise.all([one, two].map((ear) => ear.untilReceived(1)));
    expect([one.texts, two.texts]).to.deep.equal([["for alice"], ["for bob"]]);
  });

  it("buffers up to 64 messages that arrive before a listener is added", async () => {
    const client = new Ear(connect("/alice"));
    await client.untilOpened(1);
    const socket = await raw("/bob");
    for (let sent = 0; sent < 100; sent++) socket.send(`${sent}`);
    socket.close();
    await once(socket, "close");
    const heard = new Ear(bob);
    expect(heard.texts).to.deep.equal(Array.from({ length: 64 }, (_, index) => `${index}`));
  });

  it("drops messages that are sent while there is no connection", async () => {
    alice.send("into the void");
    const ear = new Ear(connect("/alice"));
    await ear.untilOpened(1);
    alice.send("heard");
    await ear.untilReceived(1);
    expect(ear.texts).to.deep.equal(["heard"]);
  });

  it("retries until the server is up, and reconnects when the connection ends", async () => {
    const { port } = server;
    await server.close();
    const client = connectPeer(`ws://127.0.0.1:${port}/alice`, stopped.signal);
    const here = new Ear(client);
    const there = new Ear(alice);
    for (const opened of [1, 2]) {
      server = await servePeers(peers(), { port });
      await Promise.all([here, there].map((ear) => ear.untilOpened(opened)));
      client.send(`connection ${opened}`);
      await there.untilReceived(opened);
      await server.close();
    }
    expect(there.texts).to.deep.equal(["connection 1", "connection 2"]);
  });

  it("disconnects a peer that floods it with pings without reading the pongs", async () => {
    const socket = await raw("/alice");
    socket.pause();
    const ping = Buffer.alloc(125);
    // Far more than the buffers of the operating system hold.
    for (let round = 0; round < 400 && socket.readyState === WebSocket.OPEN; round++) {
      for (let count = 0; count < 1_000; count++) socket.ping(ping);
      await new Promise(setImmediate);
    }
    expect(socket.readyState).not.to.equal(WebSocket.OPEN);
  });

  it("reconnects if the client's liveness check declares an open connection dead", async () => {
    const deaths: (() => void)[] = [];
    const client = keepConnected(
      () => new WebSocket(url("/alice")) as unknown as SocketLike,
      stopped.signal,
      undefined,
      (_socket, onDead) => {
        deaths.push(onDead);
        return () => undefined;
      },
    );
    const here = new Ear(client);
    const there = new Ear(alice);
    for (const opened of [1, 2]) {
      await Promise.all([here, there].map((ear) => ear.untilOpened(opened)));
      client.send(`connection ${opened}`);
      await there.untilReceived(opened);
      deaths[opened - 1]?.();
    }
    expect(there.texts).to.deep.equal(["connection 1", "connection 2"]);
  });

  it("drops a connection that the server's liveness check declares dead, after which the client reconnects", async () => {
    await server.close();
    const deaths: (() => void)[] = [];
    const watch = (_socket: unknown, onDead: () => void): (() => void) => {
      deaths.push(onDead);
      return () => undefined;
    };
    server = await servePeers(peers(), { watch });
    // This client hears the server all the time, so only the server can find out that it is not heard itself.
    const client = connect("/alice");
    const here = new Ear(client);
    const there = new Ear(alice);
    for (const opened of [1, 2]) {
      await Promise.all([here, there].map((ear) => ear.untilOpened(opened)));
      client.send(`connection ${opened}`);
      await there.untilReceived(opened);
      deaths[opened - 1]?.();
    }
    expect(there.texts).to.deep.equal(["connection 1", "connection 2"]);
  });

  it("responds to a peer's liveness ping, and hides pings and pongs from listeners", async () => {
    const ear = new Ear(alice);
    const socket = await raw("/alice");
    socket.send("?");
    expect(String(((await once(socket, "message")) as [Buffer])[0])).to.equal("!");
    for (const text of ["!", "text"]) socket.send(text);
    await ear.untilReceived(1);
    expect(ear.texts).to.deep.equal(["text"]);
  });

  it("backs off exponentially if the peer closes every connection, and resets the delay after a message", () => {
    const sockets: FakeSocket[] = [];
    const waits: number[] = [];
    let next = (): void => undefined;
    const connect = (): SocketLike => {
      const socket = new FakeSocket();
      sockets.push(socket);
      return socket;
    };
    keepConnected(connect, stopped.signal, (work, milliseconds) => {
      waits.push(milliseconds);
      next = work;
      return () => undefined;
    });
    const noJitter = mock.method(Math, "random", () => 0);
    for (let attempt = 0; attempt < 9; attempt++) {
      sockets.at(-1)?.fire("open");
      sockets.at(-1)?.fire("close");
      next();
    }
    sockets.at(-1)?.fire("message");
    sockets.at(-1)?.fire("close");
    noJitter.mock.restore();
    expect(waits).to.deep.equal([100, 200, 400, 800, 1_600, 3_200, 6_400, 10_000, 10_000, 100]);
  });

  it("replaces a peer's older connection with its newer one", async () => {
    const first = await raw("/alice");
    const ear = new Ear(alice);
    await ear.untilOpened(1);
    const second = await raw("/alice");
    await closeCode(first);
    second.send("from the newer");
    await ear.untilReceived(1);
    alice.send("to the newer");
    const [data] = (await once(second, "message")) as [Buffer];
    expect(data.toString()).to.equal("to the newer");
    expect(ear.texts).to.deep.equal(["from the newer"]);
  });

  it("responds with 404 to a connection on an unknown path", async () => {
    for (const path of ["/", "/alice/", "/carol", "/alice?x"]) {
      const socket = new WebSocket(url(path));
      const [, { statusCode }] = (await once(socket, "unexpected-response")) as [unknown, { statusCode: number }];
      expect(statusCode, path).to.equal(404);
    }
    expect(new Ear(alice).opened).to.equal(0);
  });

  it("closes a connection that sends an oversized frame, and accepts the peer's next connection", async () => {
    const ear = new Ear(alice);
    const socket = await raw("/alice");
    socket.send(OVERSIZED);
    expect(await closeCode(socket)).to.equal(CLOSE.tooBig);
    (await raw("/alice")).send("short");
    await ear.untilReceived(1);
    expect(ear.texts).to.deep.equal(["short"]);
  });

  it("discards an oversized frame from the server, and reconnects", async () => {
    const ear = new Ear(connect("/alice"));
    await ear.untilOpened(1);
    alice.send(OVERSIZED);
    await ear.untilOpened(2);
    alice.send("short");
    await ear.untilReceived(1);
    expect(ear.texts).to.deep.equal(["short"]);
  });

  it("ignores binary frames", async () => {
    const ear = new Ear(alice);
    const socket = await raw("/alice");
    socket.send(Buffer.from("bytes"));
    socket.send("text");
    await ear.untilReceived(1);
    expect(ear.texts).to.deep.equal(["text"]);
  });

  it("does not reconnect after its signal aborts", async () => {
    const ear = new Ear(connect("/alice"));
    const there = new Ear(alice);
    await Promise.all([ear, there].map((each) => each.untilOpened(1)));
    stopped.abort();
    const socket = await raw("/alice");
    socket.send("after");
    await there.untilReceived(1);
    expect([ear.opened, there.opened]).to.deep.equal([1, 2]);
  });

  it("does not connect if its signal is already aborted", () => {
    let made = 0;
    stopped.abort();
    keepConnected(() => {
      made += 1;
      throw new Error("nobody asked for it");
    }, stopped.signal);
    expect(made).to.equal(0);
  });

  it("neither reconnects nor accepts a new connection after close", async () => {
    let made = 0;
    const client = keepConnected(() => {
      made += 1;
      return new WebSocket(url("/alice")) as unknown as SocketLike;
    }, stopped.signal);
    const here = new Ear(client);
    const there = new Ear(alice);
    await Promise.all([here, there].map((each) => each.untilOpened(1)));
    client.close();
    alice.close();
    const socket = new WebSocket(url("/alice"));
    await closeCode(socket);
    expect([made, here.opened, there.opened]).to.deep.equal([1, 1, 1]);
  });

  it("closes every connection and frees the port when the server is closed", async () => {
    const sockets = await Promise.all([raw("/alice"), raw("/bob")]);
    const codes = Promise.all(sockets.map(closeCode));
    const { port } = server;
    await server.close();
    expect(await codes).to.deep.equal([CLOSE.abnormal, CLOSE.abnormal]);
    server = await servePeers(peers(), { port });
    expect(server.port).to.equal(port);
  });
});
