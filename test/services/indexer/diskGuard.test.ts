import { randomBytes } from "node:crypto";
import { expect } from "chai";
import { eventsOf } from "../../../services/indexer/api/queries/events";
import { Changes } from "../../../services/indexer/changes";
import { LAYER2, LAYER2_POSITION, eventKey } from "../../../services/indexer/entities";
import { IndexerStore } from "../../../services/indexer/indexerStore";
import { DiskGuard } from "../../../services/indexer/layer2/diskGuard";
import { HistoryWriter } from "../../../services/indexer/layer2/history";

const BATCHES = [1, 2, 3];
const EVENTS_PER_BATCH = 1_000;
const QUIET = { info: () => undefined, warn: () => undefined };

describe("Indexer: DiskGuard [INDEXER-11]", () => {
  let store: IndexerStore;
  /** The free space as a multiple of the reserve. */
  let level: number;

  const guardWith = (reusableBytes: number) => new DiskGuard({ level: async () => level }, store, QUIET, reusableBytes);
  async function settle(guard: DiskGuard): Promise<unknown> {
    while (await guard.step());
    return guard.paused;
  }
  async function keptBatches(): Promise<number[]> {
    const pages = await Promise.all(
      BATCHES.map((batch) => eventsOf(store, { subject: `batch:${batch}` }, { limit: 1 })),
    );
    return pages.flatMap(({ rows }) => rows.map(({ block }) => block));
  }

  beforeEach(async () => {
    store = await IndexerStore.open({ sqlite: ":memory:" }, "", () => undefined);
    const changes = new Changes();
    for (const block of BATCHES) {
      const writer = new HistoryWriter(changes, block);
      for (let index = 0; index < EVENTS_PER_BATCH; index++) {
        const key = eventKey(block, LAYER2_POSITION, block, index);
        const place = { key, chainId: LAYER2, block, time: block, transaction: `0x${randomBytes(32).toString("hex")}` };
        writer.add({ ...place, contract: "Layer2", emitter: "0x", name: "Transfer", args: {} }, [`batch:${block}`]);
      }
      writer.finish();
    }
    changes.rows.leaves.push([1, "ada", "{}"]);
    await store.write((inner) => changes.write(inner));
  });
  afterEach(() => store.close());

  it("deletes nothing above the reserve, and below it only the oldest transactions that new ones need", async () => {
    const guard = guardWith(20_000);
    level = 1;
    expect([await settle(guard), await keptBatches()]).to.deep.equal(["nothing", BATCHES]);
    level = 0.9;
    expect(await settle(guard)).to.equal("nothing");
    expect(await keptBatches())
      .to.include(3)
      .and.not.include(1);
  });

  it("pauses layer 2 once no transaction is left, then the chains, and continues when there is room again", async () => {
    const guard = guardWith(1e9);
    const states: unknown[] = [];
    for (level of [0.9, 0.4, 0.9, 1]) states.push(await settle(guard));
    expect(states).to.deep.equal(["layer 2", "everything", "layer 2", "nothing"]);
    expect(await keptBatches()).to.deep.equal([]);
    expect(await store.query("select leaf from indexer_leaves")).to.have.length(1);
  });
});
