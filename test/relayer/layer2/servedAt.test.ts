import { expect } from "chai";
import { servedAt } from "../../../relayer/layer2/contract/servedAt";

describe("servedAt: the time from which a rollup counts as stalled", () => {
  const head = { number: 3n, postedAt: 1_000n, queue: 5n, queueLength: 6n };
  const delayed = (delay: bigint) => ({ l1QueueEntryOf: async () => ({ queuedAt: 700n }), delayOf: async () => delay });

  it("returns the time when the latest batch was posted or when the oldest pending L1 queue entry became due, whichever is earlier", async () => {
    expect(await servedAt(head, delayed(100n))).to.equal(800n);
    expect(await servedAt(head, delayed(400n))).to.equal(1_000n);
    expect(await servedAt({ ...head, queue: 6n }, delayed(0n))).to.equal(1_000n);
  });

  it("returns undefined if no batch exists and the L1 queue is empty, but a time if entries are waiting", async () => {
    expect(await servedAt({ ...head, number: 0n, queue: 0n, queueLength: 0n }, delayed(0n))).to.equal(undefined);
    expect(await servedAt({ ...head, number: 0n, queue: 0n }, delayed(0n))).to.equal(700n);
  });
});
