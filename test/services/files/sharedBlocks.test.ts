import { expect } from "chai";
import { SharedBlocks } from "../../../services/files/store/sharedBlocks";

describe("SharedBlocks", () => {
  it("reads a block once for concurrent downloads, and drops it from memory when the last one stops", async () => {
    const block = Buffer.alloc(200_000);
    const reads = [] as string[];
    const blocks = new SharedBlocks({
      block: async (cid) => {
        reads.push(cid);
        return block;
      },
    });
    const leaves = ["a", "b"].map((cid) => ({ cid, size: block.length }));
    const start = async () => {
      const download = blocks.read(leaves, 0, Infinity);
      expect(((await download.next()).value as Buffer).buffer === block.buffer).to.equal(false);
      return download;
    };
    const [first, second] = await Promise.all([start(), start()]);
    await first.return(undefined);
    const third = await start();
    expect(reads).to.deep.equal(["a"]);
    for (const download of [second, third]) await download.return(undefined);
    await start();
    expect(reads).to.deep.equal(["a", "a"]);
  });
});
