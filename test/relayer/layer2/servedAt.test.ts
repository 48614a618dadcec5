import { expect } from "chai";
import { servedAt } from "../../../relayer/layer2/contract/servedAt";

describe("the time from which a rollup is unserved", () => {
  const head = { number: 3n, postedAt: 1_000n, queue: 5n, queueLength: 6n };
  const delayed = (delay: bigint) => ({ l1QueueEntryOf: async () => ({ queuedAt: 700n }), delayOf: async () => delay });

  it("counts an entry's age from the time at which the queue's clock reached it", async () => {
    expect(await servedAt(head, delayed(100n))).to.equal(800n);
    expect(await servedAt(head, delayed(400n))).to.equal(1_000n);
    expect(await servedAt({ ...head, queue: 6n }, delayed(0n))).to.equal(1_000n);
  });

  it("does not exist before the launch, but does after a rollback of the first batch that leaves entries", async () => {
    expect(await servedAt({ ...head, number: 0n, queue: 0n, queueLength: 0n }, delayed(0n))).to.equal(undefined);
    expect(await servedAt({ ...head, number: 0n, queue: 0n }, delayed(0n))).to.equal(700n);
  });
});
