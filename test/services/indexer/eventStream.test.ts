import { expect } from "chai";
import fastify from "fastify";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import { addEventStream } from "../../../services/indexer/api/eventStream";
import { buildIndexerApi } from "../../../services/indexer/api/indexerServer";
import { Changes } from "../../../services/indexer/changes";
import { LAYER2, eventKey } from "../../../services/indexer/entities";
import type { IndexerConfig } from "../../../services/indexer/indexerConfig";
import { IndexerStore } from "../../../services/indexer/indexerStore";
import { crypto } from "../../support/layer2/ledger";

describe("Indexer: event stream", () => {
  it("charges streamed bytes to the client's rate limit, and pauses its stream while the limit is exceeded", async () => {
    const store = await IndexerStore.open({ sqlite: ":memory:" }, "", () => undefined);
    const changes = new Changes();
    // The first 200 cost 60 requests, twice what a client may use at once.
    for (let at = 0; at < 201; at++) {
      changes.rows.events.push([eventKey(1, 255, 1, at), LAYER2, "Transfer", "0x", `"${"x".repeat(15_000)}"`]);
    }
    await store.write((inner) => changes.write(inner));
    let elapsedMs = 0;
    const settings: Partial<IndexerConfig> = { chains: [], proxies: ["127.0.0.1"], requestsPerSecond: 1, pollMs: 10 };
    const clock = { ...systemClock, monotonic: () => elapsedMs };
    const indexer = {
      config: settings as IndexerConfig,
      store,
      chains: [],
      home: undefined,
      abis: [],
      clock,
      crypto,
      seen: () => [],
      disk: { paused: undefined },
    };
    const app = buildIndexerApi(indexer, createLog({ operator: "indexer", level: "warn" }, process.stderr));
    const url = await app.listen({ host: "127.0.0.1", port: 0 });
    const get = (path: string, client: string) =>
      fetch(`${url}/api${path}`, { headers: { "x-forwarded-for": client, "last-event-id": "0" } });
    async function listen(client: string) {
      const reader = (await get("/stream", client)).body!.getReader();
      let text = "";
      return async (events: number): Promise<number> => {
        const count = (): number => text.split('"\n\n').length - 1;
        while (count() < events) text += Buffer.from((await reader.read()).value as Uint8Array).toString();
        return count();
      };
    }
    try {
      const first = await listen("10.0.0.1");
      await first(200);
      expect((await get("/seen", "10.0.0.1")).status).to.equal(429);
      let hasAll = false;
      const rest = first(201).then(() => {
        hasAll = true;
      });
      // Each of these is served in a later round, after the first listener's turn.
      for (const client of ["10.0.0.2", "10.0.0.3"]) await (await listen(client))(200);
      expect(hasAll).to.equal(false);
      elapsedMs = 60_000;
      await rest;
    } finally {
      await app.close();
      await store.close();
    }
  });

  it("pushes an event that the same process has stored without waiting for the next poll", async () => {
    const store = await IndexerStore.open({ sqlite: ":memory:" }, "", () => undefined);
    const app = fastify();
    const config = { chains: [{ chainId: 1 }], pollMs: 3_600_000 };
    const unlimited = { allows: () => true, charge: () => undefined };
    addEventStream(
      app,
      { store, config, clock: systemClock },
      unlimited,
      createLog({ operator: "indexer", level: "warn" }, process.stderr),
    );
    try {
      const reader = (await fetch(`${await app.listen({ host: "127.0.0.1", port: 0 })}/api/stream`)).body!.getReader();
      await store.write((inner) => inner.insert("events", [[eventKey(1, 0, 1, 0), 1, "Transfer", "0x", "7"]]));
      for (let text = ""; !text.includes("data: 7");) text += Buffer.from((await reader.read()).value).toString();
      await reader.cancel();
    } finally {
      await app.close();
      await store.close();
    }
  });
});
