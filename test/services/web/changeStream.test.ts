import { on, once } from "node:events";
import { createServer, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { expect } from "chai";
import fastify, { type FastifyInstance } from "fastify";
import { WebSocket, WebSocketServer } from "ws";
import { CHANGES_PATH, MAX_TOPICS } from "../../../protocol/api/siteNetwork";
import { addChangeStream } from "../../../services/web/changeStream";

const [ADA, BOB] = ["a", "b"].map((digit) => `0x${digit.repeat(40)}`) as [string, string];
const SOCKETS = 3;

describe("Web server: change notifications over WebSocket", () => {
  /** Index and sequencer in one. */
  let upstream: Server;
  let sequencer: WebSocketServer;
  let web: FastifyInstance;

  beforeEach(async () => {
    upstream = createServer().listen(0, "127.0.0.1");
    sequencer = new WebSocketServer({ server: upstream });
    await once(upstream, "listening");
    const url = `http://127.0.0.1:${(upstream.address() as AddressInfo).port}`;
    web = fastify();
    addChangeStream(web, { indexer: url, sequencer: url, proxies: [], sockets: SOCKETS });
    await web.listen({ host: "127.0.0.1", port: 0 });
  });
  afterEach(async () => {
    await web.close();
    upstream.close().closeAllConnections();
  });

  async function page(topics: readonly string[]) {
    const socket = new WebSocket(`${web.listeningOrigin.replace("http", "ws")}${CHANGES_PATH}`);
    const messages = on(socket, "message");
    await once(socket, "open");
    socket.send(JSON.stringify(topics));
    return { socket, next: async () => JSON.parse(String((await messages.next()).value?.[0])) as string[] };
  }

  it("notifies a client when an address that it subscribed to appears in the indexer's stream, even split across two chunks", async () => {
    const asked = once(upstream, "request");
    const ada = await page([ADA]);
    const bob = await page([BOB, "indexer"]);
    const [, stream] = (await asked) as [unknown, ServerResponse];
    stream.write(`data: {"hash":"${BOB}${"0".repeat(24)}","to":"${ADA.slice(0, 20)}`);
    expect(await bob.next()).to.deep.equal(["indexer"]);
    stream.write(`${ADA.slice(20)}"}\n\n`);
    expect(await ada.next()).to.deep.equal([ADA]);
    stream.write("data: {}\n\n");
    expect(await bob.next()).to.deep.equal(["indexer"]);
  });

  it("shares one sequencer subscription among clients, forwards its events, and unsubscribes when all clients leave", async () => {
    const connected = once(sequencer, "connection");
    const pages = [await page([ADA]), await page([ADA])];
    const [socket] = (await connected) as [WebSocket];
    const response = async (): Promise<unknown> => {
      const [text] = (await once(socket, "message")) as [Buffer];
      socket.send(JSON.stringify({ id: 0, subscribed: 1 }));
      return JSON.parse(String(text));
    };
    expect(await response()).to.deep.include({ subscribe: { sessions: [], owners: [ADA] } });
    socket.send(JSON.stringify({ event: "owner", owner: ADA, leaves: [1] }));
    for (const each of pages) expect(await each.next()).to.deep.equal([ADA]);
    for (const each of pages) each.socket.close();
    expect(await response()).to.deep.include({ unsubscribe: { sessions: [], owners: [ADA] } });
  });

  it("resubscribes after a sequencer failover, and prompts all clients to refetch, including those that connected during it", async () => {
    const confirm = (socket: WebSocket) => socket.on("message", () => socket.send('{"id":0,"subscribed":1}'));
    const connected = once(sequencer, "connection");
    const ada = await page([ADA]);
    const [leader] = (await connected) as [WebSocket];
    await once(confirm(leader), "message");
    // Until the takeover, a standby closes each connection at its first message.
    sequencer.on("connection", (standby) => standby.once("message", () => standby.close(1_012)));
    leader.close(1_012);
    const bob = await page([BOB]);
    await once((await once(sequencer, "connection"))[0] as WebSocket, "close");
    sequencer.removeAllListeners("connection").on("connection", confirm);
    expect([await ada.next(), await bob.next()]).to.deep.equal([[ADA], [BOB]]);
  });

  it("closes new connections with code 1013 once the web.sockets limit is reached", async () => {
    for (let count = 0; count < SOCKETS; count++) await page([ADA]);
    const refused = new WebSocket(`${web.listeningOrigin.replace("http", "ws")}${CHANGES_PATH}`);
    expect((await once(refused, "close"))[0]).to.equal(1_013);
  });

  it("repeatedly prompts a client to refetch its table while the sequencer has not confirmed the subscription", async () => {
    const table = await page(["table:7"]);
    expect([await table.next(), await table.next()]).to.deep.equal([["table:7"], ["table:7"]]);
  });

  it("disconnects a client that subscribes to too many topics or to an unknown topic", async () => {
    for (const topics of [Array<string>(MAX_TOPICS + 1).fill("indexer"), ["all"]]) {
      await once((await page(topics)).socket, "close");
    }
  });
});
