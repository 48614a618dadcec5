import { expect } from "chai";
import { BLOB_BYTES, encodeBlobs, openBlobSegment } from "../../../protocol/layer2/batches/blobs";
import { JobThread } from "../../../runtime/threads/jobThread";
import { createKzg } from "../../../relayer/layer2/kzg/kzg";
import { KzgThreads } from "../../../relayer/layer2/kzg/kzgThreads";
import type { EndingJobs } from "./endingThread";

const outcomeOf = (asked: Promise<unknown>): Promise<unknown> => asked.catch((error: Error) => error.name);

describe("a thread that does jobs", () => {
  let thread: JobThread<EndingJobs>;

  beforeEach(() => (thread = new JobThread(require.resolve("./endingThread"))));
  afterEach(() => thread.close());

  it("rejects a job that fails, and does those behind it", async () => {
    const asked = [thread.ask("double", 4), thread.ask("fail"), thread.ask("double", 5)];
    expect(await Promise.all(asked.map(outcomeOf))).to.deep.equal([8, "RangeError", 10]);
  });

  it("is replaced where it has ended, and nothing that waited is lost", async () => {
    const calls = new Int32Array(new SharedArrayBuffer(4));
    const asked = [thread.ask("double", 4), thread.ask("endOnce", calls), thread.ask("double", 5)];
    expect(await Promise.all(asked.map(outcomeOf))).to.deep.equal([8, undefined, 10]);
    expect(calls[0]).to.equal(2);
  });

  it("rejects what ends the new one too, and does the next job", async () => {
    const asked = [thread.ask("end"), thread.ask("double", 4)];
    expect(await Promise.all(asked.map(outcomeOf))).to.deep.equal(["Error", "Error"]);
    expect(await thread.ask("double", 5)).to.equal(10);
    await thread.close();
    expect(await outcomeOf(thread.ask("double", 6))).to.equal("Error");
  });
});

describe("KZG in threads", () => {
  const threads = new KzgThreads(1);
  const [blob] = encodeBlobs([{ body: Uint8Array.of(1, 2, 3), claimed: new Uint8Array(32).fill(4) }]) as [Uint8Array];

  after(() => threads.close());

  it("goes on after bytes that are no blob", async () => {
    const kzg = createKzg();
    const noElements = new Uint8Array(BLOB_BYTES).fill(255);
    expect(await outcomeOf(threads.commit(noElements))).to.be.a("string");
    expect(await threads.commit(blob)).to.deep.equal(kzg.blobToKzgCommitment(blob));
  });

  it("shows a segment as it is shown without them", async () => {
    expect(await threads.open([blob], 0)).to.deep.equal(openBlobSegment(createKzg(), [blob], 0));
  });
});
