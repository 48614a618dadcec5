import { once } from "node:events";
import { expect } from "chai";
import { WebSocket } from "ws";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { SocketServer } from "../../../runtime/http/socketServer";
import { serveMetrics } from "../../../runtime/metrics/httpMetrics";
import { LiveMetrics } from "../../../services/live/liveMetrics";
import { findingsOfLimits } from "../../../services/supervisor/doctor/limitFindings";
import { mergeMetrics } from "../../../services/supervisor/siteMetrics";
import { until } from "../../support/until";

describe("findingsOfLimits (connection limit checks)", () => {
  it("warns and suggests raising web.sockets once 80% of the allowed WebSockets have been open at the same time", async () => {
    const app = createHttpApi([], { error: () => undefined });
    serveMetrics(app);
    const settings = { maxBytes: 100, proxies: [], maxConnections: 5 };
    const handler = { received: async () => undefined, closed: () => undefined };
    const servers = [
      new SocketServer(app.server, { path: "/lobby", setting: "web.sockets", ...settings }, handler),
      new SocketServer(app.server, { path: "/changes", setting: "web.sockets", ...settings }, handler),
      new SocketServer(app.server, { path: "/fixed", ...settings }, handler),
    ];
    const origin = await app.listen({ host: "127.0.0.1", port: 0 });
    const metrics = async () => mergeMetrics([["web", await (await fetch(`${origin}/metrics`)).text()]]);
    const sockets: WebSocket[] = [];
    const connect = async (): Promise<void> => {
      const socket = new WebSocket(`${origin.replace("http", "ws")}/lobby`);
      sockets.push(socket);
      await once(socket, "open");
    };
    try {
      while (sockets.length < 3) await connect();
      expect(findingsOfLimits(await metrics()).map(({ remedy }) => remedy)).to.deep.equal([undefined]);
      await connect();
      for (const socket of sockets) socket.close();
      const closed = 'websocket_connections{service="web",path="/lobby",setting="web.sockets"} 0';
      await until("all sockets are closed", async () => (await metrics()).includes(closed));
      const [finding] = findingsOfLimits(await metrics());
      expect(finding).to.include({ subject: "web", ok: true, isWarning: true });
      expect(finding?.detail).to.contain("4 of the 5");
      expect(finding?.remedy).to.contain("raise web.sockets");
    } finally {
      for (const server of servers) server.close();
      await app.close();
    }
  });

  it("suggests raising live.maxRooms once 80% of the referee's rooms have been in use at the same time", async () => {
    const { registry, roomsPeak, roomsLimit } = new LiveMetrics();
    roomsPeak.set(120);
    roomsLimit.set(150);
    const [finding] = findingsOfLimits(mergeMetrics([["live", await registry.metrics()]]));
    expect(finding?.remedy).to.contain("raise live.maxRooms");
  });

  it("warns only about the HAProxy connection limit that is closest to full among those that proxy.connections sets", () => {
    const sample = (proxy: string, peak: number, limit: number): string =>
      `haproxy_server_max_sessions{proxy="${proxy}",server="a"} ${peak}\n` +
      `haproxy_server_limit_sessions{proxy="${proxy}",server="a"} ${limit}\n`;
    const metrics = sample("seat_sockets", 2_000, 2_500) + sample("web", 10, 2_500) + sample("sequencer", 12, 12);
    const [finding, ...others] = findingsOfLimits(metrics);
    expect(others).to.deep.equal([]);
    expect(finding?.detail).to.contain("2000 of the 2500");
    expect(finding?.remedy).to.contain("raise proxy.connections");
  });
});
