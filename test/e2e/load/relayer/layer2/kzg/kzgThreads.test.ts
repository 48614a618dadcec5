import { expect } from "chai";
import { BLOB_BYTES, encodeBlobs, openBlobSegment } from "../../../../../../protocol/layer2/batches/blobs";
import { createKzg, type BlobKzg } from "../../../../../../relayer/layer2/kzg/kzg";
import { KzgThreads } from "../../../../../../relayer/layer2/kzg/kzgThreads";

const outcomeOf = (asked: Promise<unknown>): Promise<unknown> => asked.catch((error: Error) => error.name);

describe("KzgThreads", () => {
  const threads = new KzgThreads(1);
  const [blob] = encodeBlobs([{ body: Uint8Array.of(1, 2, 3), claimed: new Uint8Array(32).fill(4) }]) as [Uint8Array];
  let kzg: BlobKzg;

  before(() => {
    kzg = createKzg();
  });
  after(() => threads.close());

  it("rejects an invalid blob and still commits to a valid one afterward", async () => {
    const noElements = new Uint8Array(BLOB_BYTES).fill(255);
    expect(await outcomeOf(threads.commit(noElements))).to.be.a("string");
    expect(await threads.commit(blob)).to.deep.equal(kzg.blobToKzgCommitment(blob));
  });

  it("returns the same KZG proof for a rollup segment in a blob as the single-threaded code", async () => {
    expect(await threads.open([blob], 0)).to.deep.equal(openBlobSegment(kzg, [blob], 0));
  });
});
