import { expect } from "chai";
import type { Rules } from "../../../sdk/rules/rules";
import type { PostedTable } from "../../../sdk/site/postedApi";
import { PostedWatch } from "../../../sdk/site/postedWatch";

const tableAt = (progress: bigint) => ({ progress, state: "0x00", moveSeconds: 7_200 }) as PostedTable;

describe("PostedWatch: reading a table's state as posted on L1, from the sponsor service or the indexer", () => {
  let witness: () => Promise<PostedTable | undefined>;
  let watch: PostedWatch;

  beforeEach(async () => {
    watch = new PostedWatch({} as Rules, { posted: async () => tableAt(2n), witness: () => witness() }, () => 0);
    await watch.read(false, false);
  });

  it("queries the sponsor service again if it did not know the table at first, and then uses the state that it returns", async () => {
    witness = async () => undefined;
    await watch.callWitness();
    witness = async () => tableAt(2n);
    await watch.read(false, false);
    expect(watch.table?.progress).to.equal(2n);
  });

  it("falls back to the indexer while the sponsor service is unavailable, and can switch back", async () => {
    witness = async () => tableAt(1n);
    await watch.callWitness();
    witness = () => Promise.reject(new Error("silent"));
    await watch.read(true, true);
    await watch.read(false, true);
    expect(watch.table?.progress).to.equal(2n);
    witness = async () => tableAt(3n);
    await watch.callWitness();
    expect(watch.table?.progress).to.equal(3n);
  });
});
