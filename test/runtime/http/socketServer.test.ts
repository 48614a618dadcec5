import { expect } from "chai";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { mock } from "node:test";
import { WebSocket } from "ws";
import { SocketServer } from "../../../runtime/http/socketServer";

const PATH = "/echo";
const PING_MS = 30_000;

describe("SocketServer", () => {
  let server: Server;
  let sockets: SocketServer;

  beforeEach(async () => {
    server = createServer().listen(0, "127.0.0.1");
    await once(server, "listening");
    mock.timers.enable({ apis: ["setInterval"] });
    sockets = new SocketServer(
      server,
      { path: PATH, maxBytes: 100, proxies: [] },
      { received: async (connection, _client, text) => sockets.send([connection], text), closed: () => undefined },
    );
  });

  afterEach(async () => {
    sockets.close();
    server.close();
    await once(server, "close");
    mock.timers.reset();
  });

  async function connect(autoPong = true) {
    const socket = new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}${PATH}`, { autoPong });
    let pings = 0;
    socket.on("ping", () => {
      pings += 1;
    });
    await once(socket, "open");
    const countPings = async (): Promise<number> => {
      // The echo arrives after every ping that the server has sent so far.
      socket.send("hello");
      await once(socket, "message");
      return pings;
    };
    return { socket, countPings };
  }

  it("pings each connection on its own schedule, so that the pings of many clients are spread out", async () => {
    const first = await connect();
    mock.timers.tick(PING_MS / 2);
    const second = await connect();
    mock.timers.tick(PING_MS / 2);
    expect([await first.countPings(), await second.countPings()]).to.deep.equal([1, 0]);
    mock.timers.tick(PING_MS / 2);
    expect([await first.countPings(), await second.countPings()]).to.deep.equal([1, 1]);
  });

  it("closes a connection that has not answered the last ping, and keeps one that has", async () => {
    const silent = await connect(false);
    const answering = await connect();
    mock.timers.tick(PING_MS);
    await answering.countPings();
    // The pong was sent during the first round trip, so it has arrived after the second.
    await answering.countPings();
    mock.timers.tick(PING_MS);
    await once(silent.socket, "close");
    expect(await answering.countPings()).to.equal(2);
  });
});
