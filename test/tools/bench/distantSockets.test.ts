import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { expect } from "chai";
import { WebSocket, WebSocketServer } from "ws";
import { DistantSockets } from "../../../tools/bench/live/distantSockets";
import { until } from "../../support/until";

describe("the live benchmark's distant sockets", () => {
  let server: WebSocketServer;

  beforeEach(async () => {
    server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
    await once(server, "listening");
  });

  afterEach(() => server.close());

  /** Connects to the server, and records the events that arrive after the simulated delay. */
  function connect() {
    const socket = new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`);
    const distant = new DistantSockets().wrap(socket, { delayMs: 1, jitterMs: 0 });
    const events: string[] = [];
    distant.addEventListener("message", () => events.push("message"));
    distant.addEventListener("close", () => events.push("close"));
    return { socket, distant, events };
  }

  it("loses a message that is on its way when the connection breaks", async () => {
    server.on("connection", (peer) => peer.send("frame"));
    const { socket, distant, events } = connect();
    socket.once("message", () => distant.terminate());

    await until("the socket reports that it has closed", () => events.includes("close"));
    expect(events).to.deep.equal(["close"]);
  });

  it("reports the close if the connection breaks after the server has closed it", async () => {
    server.on("connection", (peer) => peer.close());
    const { socket, distant, events } = connect();
    socket.once("close", () => distant.terminate());

    await until("the socket reports that it has closed", () => events.includes("close"));
    expect(events).to.deep.equal(["close"]);
  });
});
