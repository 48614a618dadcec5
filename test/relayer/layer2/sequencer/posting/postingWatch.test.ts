import { expect } from "chai";
import { PostingWatch } from "../../../../../relayer/layer2/sequencer/posting/postingWatch";
import { RelayerError } from "../../../../../runtime/errors";

describe("PostingWatch", () => {
  type Batcher = { posted: bigint; unposted: number; waitsForRateLimit: boolean };

  /** Runs a step of two seconds ten times, with a batch waiting throughout. Returns the failing time. */
  async function failingMsAfter(step: (batcher: Batcher) => unknown): Promise<number | undefined> {
    let now = 0;
    const batcher = { posted: 5n, unposted: 1, waitsForRateLimit: false };
    const posting = new PostingWatch(batcher, { monotonic: () => now });
    for (let count = 0; count < 10; count++) {
      const watched = posting.watch(async () => {
        now += 2_000;
        await step(batcher);
      });
      await watched.catch(() => undefined);
    }
    return posting.failingMs();
  }

  it("reports no failure while batches get on chain, even if there is always another one", async () => {
    expect(await failingMsAfter((batcher) => batcher.posted++)).to.equal(undefined);
  });

  it("reports a failure if steps succeed but the chain never shows the batch", async () => {
    expect(await failingMsAfter(() => undefined)).to.equal(20_000);
  });

  it("does not count it as progress if an endpoint alternates between two old batches", async () => {
    const alternate = (batcher: Batcher): void => {
      batcher.posted = 9n - batcher.posted;
    };
    expect(await failingMsAfter(alternate)).to.equal(20_000);
  });

  it("reports errors as a failure, except for those about the blob fee and the account's balance", async () => {
    const codes = ["SENDING_ELSEWHERE", "BLOB_FEE_TOO_HIGH", "INSUFFICIENT_BALANCE"] as const;
    const results = codes.map((code) => failingMsAfter(() => Promise.reject(new RelayerError(code, "failed"))));
    expect(await Promise.all(results)).to.deep.equal([20_000, undefined, undefined]);
  });
});
