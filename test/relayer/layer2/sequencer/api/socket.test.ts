import { expect } from "chai";
import { on, once } from "node:events";
import { createServer, type Server } from "node:http";
import { connect, type AddressInfo, type Socket } from "node:net";
import { hexlify, randomBytes, toBeHex } from "ethers";
import { WebSocket } from "ws";
import { SubmissionRate } from "../../../../../relayer/layer2/sequencer/api/submissionRate";
import { Layer2Socket, type SocketDeps } from "../../../../../relayer/layer2/sequencer/api/layer2Socket";
import { SOCKET } from "../../../../../relayer/layer2/sequencer/api/requestMessages";
import type { SequencerNotification } from "../../../../../relayer/layer2/sequencer/sequencerOptions";
import { SocketServer } from "../../../../../runtime/http/socketServer";
import { Progress, type Receipt } from "../../../../../relayer/layer2/sequencer/execution/receipts";

type Served = SocketDeps["sequencer"];

/** Transactions that an address may send. */
const BURST = 50_000;

describe("Sequencer API: WebSocket", () => {
  let server: Server;
  let sockets: SocketServer;
  let handler: Layer2Socket;
  let rate: SubmissionRate;
  let port: number;
  let progress: Progress;
  let tell: (notification: SequencerNotification) => void;

  /** The handler takes no message before this resolves. */
  let taken: Promise<void>;
  let passed: number;

  beforeEach(async () => {
    taken = Promise.resolve();
    passed = 0;
    server = createServer();
    progress = new Progress();
    /** A sequencer that accepts nothing, and reports what a test sets. */
    const sequencer: Served = {
      intake: { submit: async () => [] } as unknown as Served["intake"],
      state: {} as Served["state"],
      progress,
      onNotification: (listener) => {
        tell = listener;
        return () => undefined;
      },
    };
    rate = new SubmissionRate(1, BURST, { monotonic: () => 0 });
    handler = new Layer2Socket({ sequencer, rate, send: (clients, text) => sockets.send(clients, text) });
    sockets = new SocketServer(
      server,
      { ...SOCKET, proxies: ["127.0.0.1"] },
      {
        received: (...given) => {
          passed += 1;
          return taken.then(() => handler.received(...given));
        },
        closed: (client) => handler.closed(client),
      },
    );
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
    ({ port } = server.address() as AddressInfo);
  });

  afterEach(async () => {
    sockets.close();
    server.close();
    await once(server, "close");
  });

  /** Requests an upgrade at any `target`; resolves when the connection is closed. */
  async function upgradeAt(target: string): Promise<void> {
    const socket = connect(port, "127.0.0.1");
    socket.resume();
    socket.write(`GET ${target} HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n`);
    await once(socket, "close");
  }

  async function open(target: string, headers = {}): Promise<WebSocket> {
    const socket = new WebSocket(`ws://127.0.0.1:${port}${target}`, { headers });
    await once(socket, "open");
    return socket;
  }

  async function ask(socket: WebSocket, message: unknown): Promise<unknown> {
    socket.send(JSON.stringify(message));
    const [response] = (await once(socket, "message")) as [Buffer];
    return JSON.parse(String(response));
  }

  it("stops reading from a client while the handler is busy, and loses none of the client's messages", async () => {
    let take = (): void => undefined;
    taken = new Promise((resolve) => {
      take = resolve;
    });
    const accepted = once(server, "connection") as Promise<[Socket]>;
    const socket = await open(SOCKET.path);
    const [served] = await accepted;
    const ids = Array.from({ length: 40 }, (_, id) => id);
    const responses = on(socket, "message");
    for (const id of ids) socket.send(JSON.stringify({ id, subscribe: {} }).padEnd(200_000));
    await once(served, "pause");
    expect(served.bytesRead).to.be.below(400_000);
    take();
    for (const id of ids) {
      const [response] = (await responses.next()).value as [Buffer];
      expect(JSON.parse(String(response))).to.deep.equal({ id, subscribed: 0 });
    }
  });

  it("handles one message per client at a time, and does not buffer pongs for a client that is not reading", async () => {
    let take = (): void => undefined;
    taken = new Promise((resolve) => {
      take = resolve;
    });
    const accepted = once(server, "connection") as Promise<[Socket]>;
    const socket = await open(SOCKET.path);
    const [served] = await accepted;
    socket.ping();
    await once(socket, "pong");
    // As if the network took nothing more.
    served.cork();
    for (let count = 0; count < 2_000; count++) socket.ping("a".repeat(125));
    for (let count = 0; count < 100; count++) socket.send("");
    await once(served, "pause");
    await new Promise(setImmediate);
    expect(served.writableLength).to.be.below(5_000);
    expect(passed).to.equal(1);
    served.uncork();
    take();
    for await (const _ of on(socket, "message")) if (passed === 100) break;
  });

  it("charges each message against the rate limit by its length before parsing it, even an empty one", async () => {
    const socket = await open(SOCKET.path, { "x-forwarded-for": "192.0.2.1" });
    const errorOf = async (text: string): Promise<unknown> => {
      socket.send(text);
      return (JSON.parse(String((await once(socket, "message"))[0])) as { error?: string }).error;
    };
    rate.require({ id: "192.0.2.1", address: "192.0.2.1" }, BURST - 12);
    const errors = [];
    for (const text of ["[".repeat(2_001), "", "[", '{"id":1,"subscribe":{}}']) errors.push(await errorOf(text));
    expect(errors).to.deep.equal(["BAD_REQUEST", "BAD_REQUEST", "RATE_LIMITED", "RATE_LIMITED"]);
    socket.terminate();
  });

  it("closes connections with code 1012 (service restart) if the handler's thread has exited", async () => {
    const [idle, sending] = await Promise.all([open(SOCKET.path), open(SOCKET.path)]);
    taken = Promise.reject(new Error("the thread has ended"));
    taken.catch(() => undefined);
    sending.send("{}");
    expect((await once(sending, "close"))[0]).to.equal(1_012);
    sockets.disconnect();
    expect((await once(idle, "close"))[0]).to.equal(1_012);
  });

  it("closes an upgrade request to a wrong or malformed path, and keeps serving other clients", async () => {
    for (const target of ["//", "//[", "/rollup", "*"]) await upgradeAt(target);
    const socket = await open(`${SOCKET.path}?a=b`);
    expect(await ask(socket, { id: 1, subscribe: { batches: true } })).to.deep.equal({ id: 1, subscribed: 0 });
    socket.terminate();
  });

  it("sends one event with the highest batch number for each batch status, and a rolledBack event after a rollback", async () => {
    const socket = await open(SOCKET.path);
    await ask(socket, { id: 1, subscribe: { batches: true } });
    /** Messages that arrive before the answer to a later request. */
    const tellOf = async (now: Partial<Progress>): Promise<readonly unknown[]> => {
      const heard: object[] = [];
      const responded = new Promise<void>((resolve) => {
        socket.on("message", (data) => {
          const message = JSON.parse(String(data)) as object;
          if ("id" in message) resolve();
          else heard.push(message);
        });
      });
      Object.assign(progress, now);
      tell({ receipts: [], changes: [] });
      socket.send(JSON.stringify({ id: 2, subscribe: {} }));
      await responded;
      socket.removeAllListeners("message");
      return heard;
    };
    const batch = (number: string, status: string) => ({ event: "batch", number, status });
    expect(await tellOf({ sealed: 900n, posted: 800n, certified: 700n, final: 600n })).to.deep.equal([
      batch("900", "included"),
      batch("800", "posted"),
      batch("700", "certified"),
      batch("600", "final"),
    ]);
    expect(await tellOf({ posted: 790n })).to.deep.equal([batch("791", "rolledBack")]);
    socket.terminate();
  });

  it("encodes a receipt once and sends it only to its subscribers", async () => {
    const [first, second, idle] = await Promise.all([open(SOCKET.path), open(SOCKET.path), open(SOCKET.path)]);
    const asked = randomBytes(32);
    const other = randomBytes(32);
    for (const socket of [first, second]) {
      const transactions = [hexlify(asked)];
      expect(await ask(socket, { id: 1, subscribe: { transactions } })).to.deep.equal({ id: 1, subscribed: 1 });
    }
    const encoded: Uint8Array[] = [];
    const receiptOf = (hash: Uint8Array): Receipt => ({
      hash,
      kind: "Transfer",
      place: { batch: 1n, segment: 0, position: 0 },
      nonce: 0n,
      // Read for each JSON of a receipt.
      get leaves() {
        encoded.push(hash);
        return [];
      },
    });
    const heard = Promise.all([first, second].map(async (socket) => String((await once(socket, "message"))[0])));
    idle.on("message", (data) => expect(String(data)).to.include('"id":2'));
    tell({ receipts: [receiptOf(asked), receiptOf(other)], changes: [] });
    for (const text of await heard) expect(JSON.parse(text)).to.have.nested.property("receipt.hash", hexlify(asked));
    expect(encoded).to.deep.equal([asked]);
    expect(await ask(idle, { id: 2, subscribe: {} })).to.deep.equal({ id: 2, subscribed: 0 });
    for (const socket of [first, second, idle]) socket.terminate();
  });

  it("limits an IPv6 /56 to 64 connections, and still serves other clients behind the same proxy", async () => {
    const behind = (client: string) => open(SOCKET.path, { "x-forwarded-for": `192.0.2.1, 2001:db8:0:${client}` });
    const served = await Promise.all(Array.from({ length: 64 }, (_, i) => behind(`${i}::1`)));
    const rejected = await behind("64::1");
    const [code] = (await once(rejected, "close")) as [number];
    expect(code).to.equal(1_013);
    const other = await behind("100::1");
    expect(await ask(other, { id: 1, subscribe: {} })).to.deep.equal({ id: 1, subscribed: 0 });
    for (const socket of [...served, other]) socket.terminate();
  });

  it("keeps running if a client over the connection limit sends an invalid WebSocket frame", async () => {
    const served = await Promise.all(Array.from({ length: 64 }, () => open(SOCKET.path)));
    const rejected = connect(port, "127.0.0.1");
    rejected.write(
      `GET ${SOCKET.path} HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n` +
        "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n",
    );
    await once(rejected, "data");
    const unmasked = Uint8Array.of(0x81, 1, 0x41);
    rejected.end(unmasked);
    rejected.resume();
    await once(rejected, "close");
    expect(await ask(served[0]!, { id: 1, unsubscribe: {} })).to.deep.equal({ id: 1, subscribed: 0 });
    for (const socket of served) socket.terminate();
  });

  it("keeps a client's existing subscriptions when it rejects a request with TOO_MANY_TOPICS", async () => {
    const socket = await open(SOCKET.path);
    for (let id = 0; id < 4; id++) {
      await ask(socket, { id, subscribe: { sessions: Array.from({ length: 1_000 }, (_, i) => 1 + 1_000 * id + i) } });
    }
    expect(await ask(socket, { id: 4, subscribe: { sessions: [1, 5_000] } })).to.include({ error: "TOO_MANY_TOPICS" });
    expect(await ask(socket, { id: 5, subscribe: { sessions: [2], batches: true } })).to.include({ subscribed: 4_000 });
    socket.terminate();
  });

  it("adds none of a request's topics if the request would exceed the topic limit", async () => {
    const socket = await open(SOCKET.path);
    const owners = (from: number, count: number): readonly string[] =>
      Array.from({ length: count }, (_, i) => toBeHex(from + i, 20));
    for (let i = 0; i < 4; i++) {
      const response = await ask(socket, { id: i, subscribe: { owners: owners(1 + 1_000 * i, 1_000) } });
      expect(response).to.deep.equal({ id: i, subscribed: 1_000 * (i + 1) });
    }
    const rejected = (await ask(socket, { id: 5, subscribe: { owners: owners(5_000, 1_000) } })) as { error: string };
    expect(rejected.error).to.equal("TOO_MANY_TOPICS");
    const unknown = [`0x${Buffer.from(randomBytes(32)).toString("hex")}`];
    expect(await ask(socket, { id: 6, unsubscribe: { transactions: unknown } })).to.deep.equal({
      id: 6,
      subscribed: 4_000,
    });
    socket.terminate();
  });
});
