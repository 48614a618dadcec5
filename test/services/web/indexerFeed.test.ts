import { once } from "node:events";
import { createServer, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { expect } from "chai";
import { IndexerFeed } from "../../../services/web/indexerFeed";
import { until } from "../../support/until";

const ADA = `0x${"a".repeat(40)}`;
const BOB = `0x${"b".repeat(40)}`;
const RESULT = "result:7-1a";

describe("IndexerFeed", () => {
  let indexer: Server;
  let stream: ServerResponse;
  let feed: IndexerFeed;
  let told: (readonly [string, string | undefined])[];
  const named = () => told.filter(([topic]) => topic !== "indexer");

  beforeEach(async () => {
    told = [];
    indexer = createServer().listen(0, "127.0.0.1");
    await once(indexer, "listening");
    const url = `http://127.0.0.1:${(indexer.address() as AddressInfo).port}`;
    const wanted = new Map([ADA, BOB, RESULT, "table:7"].map((topic) => [topic, true]));
    feed = new IndexerFeed(url, wanted, (topic, state) => told.push([topic, state]));
    feed.connect();
    [, stream] = (await once(indexer, "request")) as [unknown, ServerResponse];
  });

  afterEach(() => {
    feed.close();
    indexer.close().closeAllConnections();
  });

  it("reports a result whatever the order and spacing of its keys", async () => {
    stream.write('id: 1\ndata: { "args": { "finished": { "state": "0x01", "more": 1, "table": "7-1a" } } }\n\n');
    await until("the result is reported", () => named().length > 0);
    expect(named()).to.deep.equal([[RESULT, "0x01"]]);
  });

  it("reports an event once, wherever it is split between two chunks", async () => {
    const event = Buffer.from(`data: {"name":"é","args":{"finished":{"table":"7-1a","state":"0x01"}}}\n\n`);
    for (let at = 1; at < event.length - 1; at++) {
      told = [];
      // The report of the first event shows that the chunk has been read.
      stream.write(Buffer.concat([Buffer.from(`data: {"to":"${ADA}"}\n\n`), event.subarray(0, at)]));
      await until("the first chunk is read", () => named().length === 1);
      stream.write(event.subarray(at));
      await until("the second chunk is read", () => named().length > 1);
      expect(named().slice(1)).to.deep.equal([[RESULT, "0x01"]]);
    }
  });

  it("reports nested addresses, but no address or topic inside a text or a comment", async () => {
    const args = { text: `"${BOB}"`, name: "table:7", finished: true, players: [{ owner: ADA }, null] };
    stream.write(`: "${BOB}"\n\ndata: ${JSON.stringify({ args })}\n\n`);
    await until("the address is reported", () => named().length > 0);
    expect(named()).to.deep.equal([[ADA, undefined]]);
  });
});
