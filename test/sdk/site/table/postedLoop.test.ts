import { expect } from "chai";
import type { PostedTable } from "../../../../sdk/site/postedApi";
import { Inbox } from "../../../../sdk/site/table/inbox";
import { PostedLoop } from "../../../../sdk/site/table/postedLoop";
import { INITIAL_STATE } from "../../../../sdk/site/table/tableState";
import { until } from "../../../support/until";

type Read = () => Promise<PostedTable | undefined>;

const tableAt = (progress: bigint) =>
  ({ progress, state: "0x00", moveSeconds: 7_200, isCertified: async () => true }) as PostedTable;

describe("PostedLoop: reading a table's state as posted on L1, from the sponsor service or the indexer", () => {
  let indexer: Read;
  let witness: Read;
  let inbox: Inbox;
  let loop: PostedLoop;

  /** Starts a round, and returns the progress of the posted table that it goes by. */
  function progress(): bigint | undefined {
    inbox.startRound(false);
    return inbox.state.posted?.progress;
  }

  /** Makes the indexer slow, and returns the functions that respond to its requests. */
  function slowIndexer(): ((table: PostedTable) => void)[] {
    const responses: ((table: PostedTable) => void)[] = [];
    indexer = () => new Promise((resolve) => responses.push(resolve));
    return responses;
  }

  beforeEach(async () => {
    indexer = async () => tableAt(2n);
    inbox = new Inbox(INITIAL_STATE);
    const sources = { posted: () => indexer(), witness: () => witness() };
    loop = new PostedLoop(sources, inbox, { intervalMs: () => Infinity, isReported: () => true });
    loop.start();
    await loop.catchUp();
  });

  afterEach(() => loop.stop());

  it("queries the sponsor service again if it did not know the table at first, and then uses the state that it returns", async () => {
    witness = async () => undefined;
    await loop.callWitness();
    expect(progress()).to.equal(undefined);
    witness = async () => tableAt(2n);
    await until("the sponsor's table is used", () => progress() === 2n);
  });

  it("falls back to the indexer while the sponsor service is unavailable, and can switch back", async () => {
    witness = async () => tableAt(1n);
    await loop.callWitness();
    witness = () => Promise.reject(new Error("silent"));
    loop.announce();
    await until("the indexer's table is used", () => progress() === 2n);
    witness = async () => tableAt(3n);
    await loop.callWitness();
    expect(progress()).to.equal(3n);
  });

  it("stops waiting for a slow read, and uses its result later without a second request", async () => {
    const responses = slowIndexer();
    await loop.catchUp();
    expect(progress()).to.equal(2n);
    const caughtUp = loop.catchUp();
    responses[0]?.(tableAt(3n));
    await caughtUp;
    expect([inbox.state.posted?.progress, responses.length]).to.deep.equal([3n, 1]);
  });

  it("reads once more if batches are announced during a read", async () => {
    const responses = slowIndexer();
    for (let count = 0; count < 3; count++) loop.announce();
    for (const at of [0, 1]) {
      responses[at]?.(tableAt(3n + BigInt(at)));
      await loop.reading;
    }
    expect([progress(), responses.length]).to.deep.equal([4n, 2]);
  });

  it("does not wait for a slow indexer's word on a certificate, and uses it once it has arrived", async () => {
    witness = async () => tableAt(3n);
    await loop.callWitness();
    const responses = slowIndexer();
    expect(await loop.isCertified(tableAt(3n))).to.equal(false);
    responses[0]?.(tableAt(3n));
    expect([await loop.isCertified(tableAt(3n)), await loop.isCertified(tableAt(4n))]).to.deep.equal([true, false]);
  });

  it("reads nothing more once the table is known to be fast", async () => {
    indexer = async () => ({ ...tableAt(2n), moveSeconds: 60 });
    await loop.catchUp();
    const responses = slowIndexer();
    expect([loop.announce(), responses.length]).to.deep.equal([false, 0]);
  });

  it("keeps the last table if a source throws instead of rejecting", async () => {
    indexer = () => {
      throw new Error("no client");
    };
    await loop.catchUp();
    expect(progress()).to.equal(2n);
  });
});
