import { expect } from "chai";
import { statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { filesOfShard } from "../../tools/testShards";
import { temporaryFolder } from "../support/temporaryFolder";

describe("filesOfShard (test sharding)", () => {
  const folder = temporaryFolder("shards-");
  const files = [10, 60, 0, 20, 30, 10, 50].map((bytes, index) => {
    const file = join(folder, `${index}.test.ts`);
    writeFileSync(file, "x".repeat(bytes));
    return file;
  });
  const shardsOf = (count: number): string[][] =>
    Array.from({ length: count }, (_, at) => filesOfShard(files, { index: at + 1, count }));

  it("assigns every file to exactly one shard and preserves the order, for any number of shards", () => {
    for (let count = 1; count <= files.length + 2; count++) {
      const shards = shardsOf(count);
      expect(shards.flat().sort()).to.deep.equal(files);
      for (const shard of shards) expect(shard).to.deep.equal(shard.toSorted());
    }
  });

  it("balances the shards by total file size", () => {
    const bytes = shardsOf(3).map((shard) => shard.reduce((sum, file) => sum + statSync(file).size, 0));
    expect(bytes).to.deep.equal([60, 60, 60]);
  });
});
