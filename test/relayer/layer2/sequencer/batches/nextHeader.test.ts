import { expect } from "chai";
import { FRESH_MS, NextHeader, type Parent } from "../../../../../relayer/layer2/sequencer/batches/nextHeader";
import { MemoryChain, fund } from "../../../../support/layer2/sequencer";

const PARENT: Parent = { number: 4n, time: 1_000n, queue: 1n };
const MAX = 128;

describe("NextHeader: the sequencer's prefetched batch header", () => {
  let next: NextHeader;
  let monotonic: number;

  beforeEach(async () => {
    const chain = new MemoryChain();
    fund(chain, 3);
    monotonic = 0;
    next = new NextHeader(chain, { now: () => Date.now(), monotonic: () => monotonic });
    await next.read(PARENT, MAX, new AbortController().signal);
  });

  it("includes the L1 queue entries that the parent batch has not consumed", () => {
    expect(next.known(PARENT, MAX)).to.nested.include({ number: 5n, "entries.length": 2 });
  });

  it("is discarded if the parent batch's number, timestamp or L1 queue position differs from the one it was prefetched for", () => {
    for (const other of [{ number: 5n }, { time: 1_001n }, { queue: 2n }]) {
      expect(next.known({ ...PARENT, ...other }, MAX)).to.equal(undefined);
    }
  });

  it("is not used if it has more L1 queue entries than the batch rate limit currently allows", () => {
    expect([2, 1].map((max) => next.known(PARENT, max)?.number)).to.deep.equal([5n, undefined]);
  });

  it("expires after three seconds", () => {
    monotonic = FRESH_MS - 1;
    expect(next.known(PARENT, MAX)?.number).to.equal(5n);
    monotonic = FRESH_MS;
    expect(next.known(PARENT, MAX)).to.equal(undefined);
  });
});
