import { expect } from "chai";
import { untilIndexed } from "../../../web/src/chain/untilIndexed";

const HOME = 56;
const REMOTE = 204;
const UNKNOWN = 10;
const NEVER = new AbortController().signal;

/** Returns a site with a transaction in block 10 of each given chain, whose indexer responds with `respond`. */
function siteWith(chainIds: readonly number[], respond: () => Promise<Response>) {
  return {
    server: { origin: "https://site.example", fetcher: respond },
    unindexedBlocks: new Map(chainIds.map((chainId) => [chainId, 10])),
  };
}

/** Returns the indexer's progress: the last block that it has read on each chain. */
const progress = (home: number | undefined, remote: number | undefined): Response =>
  Response.json([
    { chainId: REMOTE, read: { block: remote } },
    { chainId: HOME, read: { block: home } },
  ]);

describe("Web app: waiting for the indexer after a payment [WEBAPP-25]", () => {
  it("waits until the indexer has read the transaction's block, and only once for each transaction", async () => {
    const blocks = [9, 10, 11];
    const site = siteWith([HOME], async () => progress(blocks.shift(), 1_000));
    expect(await untilIndexed(site, NEVER)).to.equal(true);
    expect(await untilIndexed(site, NEVER)).to.equal(false);
    expect(blocks).to.deep.equal([11]);
  });

  it("waits for the slower chain if an action has sent transactions on two", async () => {
    const blocks = [9, 10, 11];
    const site = siteWith([HOME, REMOTE], async () => progress(1_000, blocks.shift()));
    expect(await untilIndexed(site, NEVER)).to.equal(true);
    expect(blocks).to.deep.equal([11]);
  });

  it("does not wait for a chain that the indexer does not follow", async () => {
    const site = siteWith([UNKNOWN], async () => progress(9, 9));
    expect(await untilIndexed(site, NEVER)).to.equal(false);
  });

  it("reports a transaction that the indexer has read, even if it gives up on another chain", async () => {
    const controller = new AbortController();
    const responses = [progress(10, 9)];
    const site = siteWith([HOME, REMOTE], async () => {
      if (responses.length === 0) controller.abort();
      return responses.shift() ?? progress(10, 9);
    });
    expect(await untilIndexed(site, controller.signal)).to.equal(true);
  });

  it("does not wait for an indexer that is unavailable", async () => {
    const site = siteWith([HOME], () => Promise.reject(new Error("The connection was refused.")));
    expect(await untilIndexed(site, NEVER)).to.equal(false);
  });

  it("gives up on an indexer that never responds", async () => {
    const site = siteWith([HOME], () => new Promise(() => undefined));
    const controller = new AbortController();
    const waiting = untilIndexed(site, controller.signal);
    controller.abort();
    expect(await waiting).to.equal(false);
  });
});
