import { randomUUID } from "node:crypto";
import { expect } from "chai";
import { blocksOf } from "../../../protocol/files/blocks";
import type { Bucket } from "../../../services/files/store/bucket";
import { diskBucket } from "../../../services/files/store/diskBucket";
import { FileStore } from "../../../services/files/store/fileStore";
import { s3Bucket } from "../../../services/files/store/s3Bucket";
import type { S3Settings } from "../../../services/files/store/s3Store";
import { PAGE_OBJECTS, withBuckets } from "../../support/store/s3";
import { temporaryFolder } from "../../support/temporaryFolder";

/** One more than a page of a list. */
const MANY = PAGE_OBJECTS + 1;
const LOG = { error: () => undefined };

describe("Bucket and FileStore: disk and S3 storage", () => {
  const newBucket = withBuckets();
  let settings: S3Settings;
  const s3 = (changed = {}): Bucket => s3Bucket({ ...settings, ...changed }, LOG);

  beforeEach(() => {
    settings = newBucket();
  });

  for (const [name, open] of Object.entries({ disk: () => diskBucket(temporaryFolder("bucket-")), S3: s3 })) {
    it(`writes, reads, lists and deletes objects in ${name} storage`, async () => {
      const bucket = open();
      const folder = randomUUID();
      const read = async (path: string) => [await bucket.sizeOf(path), (await bucket.get(path))?.toString()];
      expect(await bucket.list(folder)).to.deep.equal([]);
      const names = Array.from({ length: MANY }, (_, at) => `${at}`);
      for (const each of names) await bucket.put(`${folder}/${each}`, Buffer.from("one"));
      await bucket.put(`${folder}2/other`, Buffer.from("one"));
      await bucket.put(`${folder}/0`, Buffer.from("other"));
      const found = await bucket.list(folder);
      expect(found.map((each) => each.name)).to.have.members(names);
      expect(found.reduce((sum, { size }) => sum + size, 0)).to.equal(3 * MANY + 2);
      expect(found.filter(({ writtenAt }) => !(writtenAt > 0))).to.deep.equal([]);
      expect(await read(`${folder}/0`)).to.deep.equal([5, "other"]);
      for (const each of ["0", "0"]) await bucket.delete(`${folder}/${each}`);
      expect(await read(`${folder}/0`)).to.deep.equal([undefined, undefined]);
    });
  }

  it("throws STORE_UNAVAILABLE for wrong S3 credentials or a missing bucket, instead of listing it as empty", async () => {
    for (const changed of [
      { accessKeyId: "stranger" },
      { secretAccessKey: "wrong" },
      { url: new URL("/missing", settings.url).href },
    ]) {
      const error = await s3(changed)
        .list("blocks")
        .catch((thrown: unknown) => thrown);
      expect(error).to.include({ code: "STORE_UNAVAILABLE" });
    }
  });

  it("shares files, their total size and deletions between two sites that use the same S3 bucket", async () => {
    const [one, other] = [s3(), s3()].map((bucket) => new FileStore(bucket));
    await other!.relist();
    const before = other!.used;
    const blocks = blocksOf(Buffer.alloc(1_500_000, randomUUID()));
    const [leaf, , root] = blocks.map(({ cid }) => cid);
    await one!.put(blocks);
    await other!.relist();
    expect(other!.used).to.equal(before + 1_500_000 + 4_096);
    expect(await other!.leavesOf(root!)).to.have.lengthOf(2);
    await one!.relist();
    await one!.delete([...one!.sizes.keys()]);
    expect([await other!.block(leaf!), await other!.leavesOf(leaf!)]).to.deep.equal([undefined, undefined]);
  });

  it("deletes a block whose stored bytes do not match its CID, instead of serving it [FILES-10]", async () => {
    const store = new FileStore(s3());
    const blocks = blocksOf(Buffer.from("a listed board"));
    const { cid } = blocks[0]!;
    await store.put(blocks);
    await store.bucket.put(`blocks/${cid}`, Buffer.from("a losing board"));
    expect([await store.block(cid), await store.sizeOf(cid)]).to.deep.equal([undefined, undefined]);
  });
});
