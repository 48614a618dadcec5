import { expect } from "chai";
import type { Chain } from "../../../web/src/chain/chain";
import { untilIndexed } from "../../../web/src/chain/untilIndexed";

const HOME = 56;
const NEVER = new AbortController().signal;

/** Returns a site with a transaction in block 10, whose indexer responds to each request with `respond`. */
function siteWith(respond: () => Promise<Response>) {
  return {
    server: { origin: "https://site.example", fetcher: respond },
    home: { chainId: HOME } as Chain,
    unindexedBlock: 10 as number | undefined,
  };
}

/** Returns the indexer's progress, which is far ahead on another chain. */
const progress = (block: number | undefined): Response =>
  Response.json([
    { chainId: 1, read: { block: 1_000 } },
    { chainId: HOME, read: { block } },
  ]);

describe("Web app: waiting for the indexer after a payment [WEBAPP-25]", () => {
  it("waits until the indexer has read the transaction's block, and only once for each transaction", async () => {
    const blocks = [9, 10, 11];
    const site = siteWith(async () => progress(blocks.shift()));
    expect(await untilIndexed(site, NEVER)).to.equal(true);
    expect(await untilIndexed(site, NEVER)).to.equal(false);
    expect(blocks).to.deep.equal([11]);
  });

  it("does not wait for an indexer that is unavailable", async () => {
    const site = siteWith(() => Promise.reject(new Error("The connection was refused.")));
    expect(await untilIndexed(site, NEVER)).to.equal(false);
  });

  it("gives up on an indexer that never responds", async () => {
    const site = siteWith(() => new Promise(() => undefined));
    const controller = new AbortController();
    const waiting = untilIndexed(site, controller.signal);
    controller.abort();
    expect(await waiting).to.equal(false);
  });
});
