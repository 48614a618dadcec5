import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { expect } from "chai";
import { WebSocketServer } from "ws";
import { SequencerFeed } from "../../../services/web/sequencerFeed";
import { until } from "../../support/until";

describe("SequencerFeed", () => {
  it("spreads 9,000 table subscriptions over several connections, with at most 4,000 on each", async () => {
    const sequencer = new WebSocketServer({ host: "127.0.0.1", port: 0 });
    const subscribed: number[][] = [];
    sequencer.on("connection", (socket) => {
      const own: number[] = [];
      subscribed.push(own);
      socket.on("message", (data) => {
        own.push(...(JSON.parse(String(data)) as { subscribe: { sessions: number[] } }).subscribe.sessions);
        socket.send(JSON.stringify({ id: 0, subscribed: own.length }));
      });
    });
    await once(sequencer, "listening");
    const wanted = new Map(Array.from({ length: 9_000 }, (_, at) => [`table:${at + 1}`, true]));
    const feed = new SequencerFeed(
      `http://127.0.0.1:${(sequencer.address() as AddressInfo).port}`,
      wanted,
      () => undefined,
    );
    try {
      await until("all tables are followed", () => {
        feed.connect();
        feed.subscribe();
        return feed.unfollowedTables().length === 0;
      });
      expect(subscribed.map(({ length }) => length)).to.deep.equal([4_000, 4_000, 1_000]);
    } finally {
      feed.close();
      sequencer.close();
    }
  });
});
